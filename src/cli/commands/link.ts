/** `link`: prints the URL fragment of a scenario, optionally at a given trace record, or saves it as a web page. */
import { encodeLink } from '#model/link/encode.ts'
import { MAX_INTRO_LENGTH, withIntro } from '#model/link/intro.ts'
import { positionOf } from '#model/link/moment.ts'
import type { LinkIntro, LinkParts, LinkPosition } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withDefaultEnd } from '#model/scenario/edit.ts'
import { simulate } from '#sim/simulate.ts'
import { onlyPositional, integerOption, type Args } from '../args.ts'
import { deflate } from '../deflate.ts'
import type { Command } from '../command.ts'
import { CliError } from '../cliError.ts'
import { loadScenarioArg, parseScenarioOrFail } from '../scenario.ts'
import { writeWebPage } from '../webPage.ts'
import { documentToShare, LINK_REDACTION } from '../secrets.ts'
import { printWarnings } from '../warnings.ts'
import { print, type CliContext } from '../io.ts'

function position(document: ScenarioDocument, ordinal: number): LinkPosition {
  const { trace } = simulate(parseScenarioOrFail(withDefaultEnd(document)))
  if (ordinal >= trace.count) throw new CliError(`--at: the run has only ${trace.count} records`)
  return positionOf(trace, ordinal)
}

function introOption(args: Args): LinkIntro {
  const title = args.options.get('title')
  if (title === undefined) return {}
  const { length } = [...title.trim()]
  if (length === 0 || length > MAX_INTRO_LENGTH)
    throw new CliError(`--title: expected 1 to ${MAX_INTRO_LENGTH} characters, not ${length}`)
  return { title }
}

async function printLink(parts: LinkParts, intro: LinkIntro): Promise<void> {
  const link = await encodeLink(parts, deflate)
  if (!link.ok) throw new CliError(`link: ${link.error.message} with --html FILE`)
  await print(`${withIntro(link.value, intro)}\n`)
}

async function link(args: Args, context: CliContext): Promise<number> {
  const intro = introOption(args)
  const given = await loadScenarioArg(onlyPositional(args, 'SCENARIO', context), context)
  // Unlike the CLI, the page has no default end, so late actions need no warning.
  printWarnings({ ...given.document, untilMs: given.document.untilMs ?? Infinity }, parseScenarioOrFail(given.document))
  const at = integerOption(args, 'at', 0, null)
  const document = documentToShare(given.document, args)
  const parts: LinkParts = { document, base: given.base, position: at === null ? null : position(document, at) }
  const file = args.options.get('html')
  await (file === undefined ? printLink(parts, intro) : writeWebPage(file, parts, intro, context))
  return 0
}

export const LINK: Command = {
  purpose: 'prints the link that opens a scenario in the page',
  values: 'SCENARIO',
  options: {
    at: { value: 'N', about: 'ordinal of the record at which the page opens' },
    title: {
      value: 'TEXT',
      about: `title of the run, at most ${MAX_INTRO_LENGTH} characters; the link then opens a page to read`,
    },
    ...LINK_REDACTION,
    html: { value: 'FILE', about: 'write a web page instead: one file that opens without a server' },
  },
  examples: [
    ['link first-app --at 120', 'the fragment, `#…`, to append to the address of the page'],
    ['link web.json', 'a link without the app’s passwords, for a bug report'],
    ['link web.json --html run.html', 'a file for someone who has installed nothing'],
  ],
  run: link,
}
