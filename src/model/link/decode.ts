/** Decodes a shared URL into a scenario, a position and view settings. Valid parts are returned even if others fail. */
import { type Result, err, ok } from '#base/result.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { readScenario } from '../scenario/parse.ts'
import { readBriefing } from './briefing.ts'
import { readCompared } from './compared.ts'
import { type Params, type RawLink, parseFragment } from './fragment.ts'
import { readPosition, readView } from './keys.ts'
import { readLesson } from './lesson.ts'
import { withPackedChanges } from './operations.ts'
import { linkProblem, unpack } from './pack.ts'
import { type Inflate, LINK_VERSION, type LinkProblem, type DecodedLink } from './types.ts'

/** Returns the document of the built-in scenario with this id, if there is one. */
export type BuiltIn = (id: string) => ScenarioDocument | null | undefined

function failed(code: LinkProblem['code'], about: string, message: string): DecodedLink {
  return { view: {}, problems: [linkProblem(code, about, message)] }
}

/** Decodes a fragment, with or without its `#`, or a whole address. */
export async function decodeLink(link: string, inflate: Inflate, builtIn: BuiltIn): Promise<DecodedLink> {
  if (/^\s*#?\s*$/.test(link)) return failed('empty', '', 'this link names no scenario')
  const found = parseFragment(link)
  if (!found) return failed('shape', '', 'this is not a link of ours: expected #/s/NAME or #/d/DATA')
  const version = found.params['v'] ?? '1'
  if (!/^[1-9]\d{0,5}$/.test(version) || Number(version) > LINK_VERSION) {
    const about = version.slice(0, 20)
    const message = `this link is of version "${about}"; this page reads links up to version ${LINK_VERSION}`
    return failed('version', about, message)
  }
  return decodeParts(found, inflate, builtIn)
}

async function decodeParts(link: RawLink, inflate: Inflate, builtIn: BuiltIn): Promise<DecodedLink> {
  const problems: LinkProblem[] = []
  const view = readView(link.params, problems)
  const position = readPosition(link.params)
  if (position && 'code' in position) problems.push(position)
  const scenario = await scenarioOf(link, inflate, builtIn, problems)
  const branch = link.params['c'] // A second branch of the scenario, to compare with.
  const briefing = readBriefing(link.params) // The author's title, note and question.
  const compared = scenario && branch ? await readCompared(scenario.document, branch, inflate) : null
  if (compared && !compared.ok) problems.push(compared.error)
  const lesson = scenario && (await readLesson(scenario.document, link.params, inflate))
  if (lesson && !lesson.ok) problems.push(lesson.error)
  return {
    ...(scenario ? { scenario } : {}),
    ...(lesson?.ok ? { lesson: lesson.value } : {}),
    ...(compared?.ok ? { compared: compared.value } : {}),
    ...(briefing ? { briefing } : {}),
    ...(position && 'ordinal' in position ? { position } : {}),
    view,
    problems,
  }
}

async function scenarioOf({ source, params }: RawLink, inflate: Inflate, builtIn: BuiltIn, problems: LinkProblem[]) {
  const base = source.kind === 'builtIn' ? source.id : null
  const document =
    source.kind === 'builtIn' ? ofBuiltIn(source.id, builtIn) : await unpack(source.data, 'scenario', inflate)
  if (!document.ok) {
    problems.push(document.error)
    return null
  }
  const changed = base === null ? ok(document.value) : await withChanges(document.value, params, inflate)
  if (!changed.ok) problems.push(changed.error)
  const given = changed.ok ? changed.value : document.value
  const read = readScenario(given)
  if (read.ok) return { ...read.value, base }
  const message = `the scenario in this link has ${read.error.length === 1 ? 'a mistake' : `${read.error.length} mistakes`}`
  problems.push({ ...linkProblem('scenario', String(read.error.length), message), issues: read.error })
  // Fall back to the built-in scenario without the link's changes.
  const unchanged = base === null ? null : readScenario(document.value)
  return unchanged?.ok ? { ...unchanged.value, base } : null
}

function ofBuiltIn(id: string, builtIn: BuiltIn): Result<unknown, LinkProblem> {
  const document = builtIn(id)
  if (document) return ok(document)
  const about = id.slice(0, 60)
  return err(linkProblem('unknownScenario', about, `there is no built-in scenario "${about}"`))
}

/** Applies the parameters `seed` and `x` (a compressed JSON Patch) to the built-in scenario. */
async function withChanges(document: unknown, params: Params, inflate: Inflate): Promise<Result<unknown, LinkProblem>> {
  const { seed, x } = params
  const seeded =
    seed === undefined ? document : { ...(document as object), seed: /^\d{1,10}$/.test(seed) ? Number(seed) : seed }
  if (x === undefined) return ok(seeded)
  const packed = await unpack(x, 'changes', inflate)
  if (!packed.ok) return packed
  const patched = withPackedChanges(seeded as ScenarioDocument, packed.value)
  if (patched.ok) return patched
  const { message: about, cause } = patched.error
  const message = `the changes in this link do not fit the scenario any more: ${about}`
  return err({ ...linkProblem('operations', about, message), cause })
}
