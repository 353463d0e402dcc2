/**
 * Encodes a comparison of two variants (branches) of a scenario in a share link. The link already has one branch, so
 * the other is stored as a patch against it: `[ownName, otherName, relation?, ...patchOperations]`.
 */
import { type Result, err, ok } from '#base/result.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { readScenario } from '../scenario/parse.ts'
import { minimalDocument } from '../scenario/print.ts'
import { pack, linkProblem, unpack } from './pack.ts'
import { compactPatch, applyCompactPatch } from './operations.ts'
import { parseRelation } from './relation.ts'
import type { Deflate, Inflate, LinkCompared, LinkLimits, LinkProblem } from './types.ts'

const MAX_NAME_LENGTH = 200
const UNREADABLE = 'the branch that this link compares with cannot be read'

/** Value of the link parameter `c`; empty if it is too long for a link. */
export async function packedCompared(
  document: ScenarioDocument,
  { document: other, names, relation }: LinkCompared,
  deflate: Deflate,
  limits: LinkLimits,
): Promise<string> {
  const operations = compactPatch(document, minimalDocument(other))
  const packed = await pack([...names, ...(relation ? [relation] : []), ...operations], deflate, limits)
  return packed.ok && packed.value.length <= limits.compared ? packed.value : ''
}

function nameIn(value: unknown): string | null {
  return typeof value === 'string' ? value.slice(0, MAX_NAME_LENGTH) : null
}

/** The inverse of `packedCompared`. Validates the patched scenario. */
export async function readCompared(
  document: ScenarioDocument,
  packed: string,
  inflate: Inflate,
  limits: LinkLimits,
): Promise<Result<LinkCompared, LinkProblem>> {
  const fail = (about: string, more: Pick<LinkProblem, 'cause'> = {}): Result<LinkCompared, LinkProblem> =>
    err({ ...linkProblem('compared', about, `${UNREADABLE}: ${about}`), ...more })
  const unpacked = packed.length > limits.compared ? null : await unpack(packed, 'changes', inflate, limits)
  if (!unpacked?.ok) return fail(unpacked?.error.message ?? 'it is too long')
  if (!Array.isArray(unpacked.value)) return fail('it is no list')
  const [ownName, otherName, ...rest] = unpacked.value as readonly unknown[]
  const operations = typeof rest[0] === 'string' ? rest.slice(1) : rest
  const patched = applyCompactPatch(document, operations)
  if (!patched.ok) return fail(patched.error.message, { cause: patched.error.cause })
  const read = readScenario(patched.value)
  if (!read.ok) return fail(read.error.map(({ path, message }) => `${path} ${message}`).join('; '))
  return ok({
    document: read.value.document,
    names: [nameIn(ownName), nameIn(otherName)],
    ...parseRelation(rest[0], ownName, otherName),
  })
}
