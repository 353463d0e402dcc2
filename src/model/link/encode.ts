/** Encodes the fragment of a link. */
import { type Result, err, ok } from '#base/result.ts'
import { makePatch } from '../patch.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { minimalDocument } from '../scenario/print.ts'
import { packedCompared } from './compared.ts'
import { type RawLink, formatFragment } from './fragment.ts'
import { positionKeys, unknownKeys, viewKeys } from './keys.ts'
import { lessonKeys } from './lesson.ts'
import { packedOperations } from './operations.ts'
import { pack } from './pack.ts'
import type { Deflate, LinkParts, LinkProblem } from './types.ts'
import { LINK_VERSION } from './upgrade.ts'

interface Source {
  readonly source: RawLink['source']
  readonly params: Readonly<Record<string, string>>
}

/**
 * Encodes a scenario by the id of a built-in one, the seed as a key, and all other differences as packed operations.
 */
async function byBase(
  document: ScenarioDocument,
  base: { readonly id: string; readonly document: ScenarioDocument },
  deflate: Deflate,
): Promise<Result<Source, LinkProblem>> {
  const original = minimalDocument(base.document)
  const seed = document.seed ?? 0
  const seeded = minimalDocument({ ...original, seed })
  const operations = packedOperations(makePatch(seeded, document))
  const packed = operations.length > 0 ? await pack(operations, deflate) : ok('')
  if (!packed.ok) return packed
  return ok({
    source: { kind: 'builtIn', id: base.id },
    params: {
      ...(seed === (original.seed ?? 0) ? {} : { seed: String(seed) }),
      ...(packed.value === '' ? {} : { x: packed.value }),
    },
  })
}

async function byDocument(document: ScenarioDocument, deflate: Deflate): Promise<Result<Source, LinkProblem>> {
  const packed = await pack(document, deflate)
  return packed.ok ? ok({ source: { kind: 'packed', data: packed.value }, params: {} }) : packed
}

function sizeOf({ source, params }: Source): number {
  return (source.kind === 'builtIn' ? source.id : source.data).length + (params['x'] ?? '').length
}

interface Encoded {
  /** The built-in scenario. */
  readonly base: ScenarioDocument | null
  readonly deflate: Deflate
  readonly source: Promise<Result<Source, LinkProblem>>
}

/** The page encodes a link for every position of its cursor, mostly with the same document. */
const ENCODED = new WeakMap<ScenarioDocument, Encoded>()

/** Memoized `encodedSource`. Documents are never modified. */
function sourceOf(parts: LinkParts, deflate: Deflate): Promise<Result<Source, LinkProblem>> {
  const { document } = parts
  const base = parts.base?.document ?? null
  const known = ENCODED.get(document)
  if (known?.base === base && known.deflate === deflate) return known.source
  const source = encodedSource(parts, deflate)
  ENCODED.set(document, { base, deflate, source })
  return source
}

/** The shorter encoding of the scenario: by a built-in one, or as a whole document. */
async function encodedSource({ document, base }: LinkParts, deflate: Deflate): Promise<Result<Source, LinkProblem>> {
  const minimal = minimalDocument(document)
  const own = base ? await byBase(minimal, base, deflate) : null
  if (own?.ok && own.value.params['x'] === undefined) return own
  const whole = await byDocument(minimal, deflate)
  if (!own?.ok) return whole
  return whole.ok && sizeOf(whole.value) < sizeOf(own.value) ? whole : own
}

/**
 * Fragment with its `#`. Fails only if the scenario or the lesson is too large for a link. The content of the link does not depend
 * on the `deflate` implementation, only its length.
 */
export async function encodeLink(parts: LinkParts, deflate: Deflate): Promise<Result<string, LinkProblem>> {
  const found = await sourceOf(parts, deflate)
  if (!found.ok) return err(found.error)
  const { source, params } = found.value
  const { seed, x } = params
  const c = parts.compared ? await packedCompared(parts.document, parts.compared, deflate) : ''
  const lesson = parts.lesson ? await lessonKeys(parts.document, parts.lesson, deflate) : ok({})
  if (!lesson.ok) return lesson
  const all = {
    v: String(LINK_VERSION),
    ...(seed === undefined ? {} : { seed }),
    ...(parts.position ? positionKeys(parts.position) : {}),
    ...viewKeys(parts.view ?? {}),
    ...unknownKeys(parts.more ?? {}),
    ...(x === undefined ? {} : { x }),
    ...(c === '' ? {} : { c }),
    ...lesson.value,
  }
  return ok(formatFragment({ source, params: all }))
}
