/**
 * Builds the URL fragment of a shareable link from a scenario, a position in its run and the view. Its `source`
 * is the id of a built-in scenario, or a packed (compressed) document. Its parameters include `v`, the version;
 * `x`, a packed patch to the built-in scenario; and `c`, a packed second scenario to compare with.
 */
import { type Result, ok } from '#base/result.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { minimalDocument } from '../scenario/print.ts'
import { packedCompared } from './compared.ts'
import { packedEarlier } from './earlier.ts'
import { type RawLink, formatFragment } from './fragment.ts'
import { paramsOf, positionParams, viewParams } from './keys.ts'
import { lessonParams } from './lesson.ts'
import { compactPatch } from './operations.ts'
import { pack } from './pack.ts'
import { type Deflate, LINK_VERSION, type LinkParts, type LinkLimits, type LinkProblem, URL_LIMITS } from './types.ts'

/** The part of a link that names its scenario. */
type EncodedScenario = Result<RawLink, LinkProblem>

/**
 * Returns the fragment with its `#`. Fails only if the scenario or the attached guided lesson is too large for a link.
 * Any implementation of `deflate` will do, because all of them decode to the same content.
 */
export async function encodeLink(
  parts: LinkParts,
  deflate: Deflate,
  limits = URL_LIMITS,
): Promise<Result<string, LinkProblem>> {
  const scenario = await encodeScenarioCached(parts, deflate, limits)
  if (!scenario.ok) return scenario
  const { source, params } = scenario.value
  const comparison = parts.compared ? await packedCompared(parts.document, parts.compared, deflate, limits) : ''
  const earlier = parts.earlier ? await packedEarlier(parts.document, parts.earlier, deflate, limits) : undefined
  const lesson = parts.lesson ? await lessonParams(parts.document, parts.lesson, deflate, limits) : ok({})
  if (!lesson.ok) return lesson
  const { m: markers, ...view } = viewParams(parts.view ?? {})
  // The short, readable parameters come before the packed ones. Markers come early: at the end of a link, a full stop
  // would become part of the last marker's name.
  const allParams = {
    ...paramsOf({ v: LINK_VERSION, seed: params['seed'], m: markers }),
    ...(parts.position ? positionParams(parts.position) : {}),
    ...view,
    ...paramsOf({ x: params['x'], c: comparison || undefined, was: earlier }),
    ...lesson.value,
  }
  return ok(formatFragment({ source, params: allParams }))
}

interface CacheEntry {
  /** The built-in scenario that the document was derived from. */
  readonly base: ScenarioDocument | null
  readonly deflate: Deflate
  readonly limits: LinkLimits
  readonly encoded: Promise<EncodedScenario>
}

/** The page encodes a link for every playback position, mostly with the same document. */
const CACHE = new WeakMap<ScenarioDocument, CacheEntry>()

/** Memoized `encodeScenario`. Documents are never modified. */
function encodeScenarioCached(parts: LinkParts, deflate: Deflate, limits: LinkLimits): Promise<EncodedScenario> {
  const base = parts.base?.document ?? null
  const cached = CACHE.get(parts.document)
  if (cached?.base === base && cached.deflate === deflate && cached.limits === limits) return cached.encoded
  const encoded = encodeScenario(parts, deflate, limits)
  CACHE.set(parts.document, { base, deflate, limits, encoded })
  return encoded
}

/** Picks the shorter encoding of the scenario: a patch against a built-in one, or the whole document. */
async function encodeScenario(
  { document, base }: LinkParts,
  deflate: Deflate,
  limits: LinkLimits,
): Promise<EncodedScenario> {
  const minimal = minimalDocument(document) // Without the values that are defaults.
  const asPatch = base ? await encodeAsPatch(minimal, base, deflate, limits) : null
  const isPatchEmpty = asPatch?.ok && asPatch.value.params['x'] === undefined
  if (isPatchEmpty) return asPatch
  const whole = await encodeWholeDocument(minimal, deflate, limits)
  if (!asPatch?.ok) return whole
  return whole.ok && encodedLength(whole.value) < encodedLength(asPatch.value) ? whole : asPatch
}

/** Encodes a scenario as a built-in id, a `seed` parameter, and a packed patch `x` with all other differences. */
async function encodeAsPatch(
  document: ScenarioDocument,
  base: NonNullable<LinkParts['base']>,
  deflate: Deflate,
  limits: LinkLimits,
): Promise<EncodedScenario> {
  const builtIn = minimalDocument(base.document)
  const seed = document.seed ?? 0
  // Both sides get the same seed, so that the patch leaves it out and it stays readable in the URL.
  const operations = compactPatch({ ...builtIn, seed }, document)
  const packed = operations.length > 0 ? await pack(operations, deflate, limits) : ok(undefined)
  if (!packed.ok) return packed
  const params = paramsOf({ seed: seed === (builtIn.seed ?? 0) ? undefined : seed, x: packed.value })
  return ok({ source: { kind: 'builtIn', id: base.id }, params })
}

async function encodeWholeDocument(
  document: ScenarioDocument,
  deflate: Deflate,
  limits: LinkLimits,
): Promise<EncodedScenario> {
  const packed = await pack(document, deflate, limits)
  return packed.ok ? ok({ source: { kind: 'packed', data: packed.value }, params: {} }) : packed
}

function encodedLength({ source, params }: RawLink): number {
  return (source.kind === 'builtIn' ? source.id : source.data).length + (params['x'] ?? '').length
}
