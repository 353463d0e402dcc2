/** The key `was` of a reply: the scenario as its sender had received it, as a patch against the link's own. */
import { type Result, err, ok } from '#base/result.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { readScenario } from '../scenario/parse.ts'
import { minimalDocument } from '../scenario/print.ts'
import { applyCompactPatch, compactPatch } from './operations.ts'
import { linkProblem, pack, unpack } from './pack.ts'
import type { Deflate, Inflate, LinkLimits, LinkProblem } from './types.ts'

const UNREADABLE = linkProblem('earlier', '', 'the earlier version of the scenario in this link cannot be read')

/** Undefined if it is too long for a link. */
export async function packedEarlier(
  document: ScenarioDocument,
  earlier: ScenarioDocument,
  deflate: Deflate,
  limits: LinkLimits,
): Promise<string | undefined> {
  const packed = await pack(compactPatch(document, minimalDocument(earlier)), deflate, limits)
  return packed.ok && packed.value.length <= limits.compared ? packed.value : undefined
}

export async function readEarlier(
  document: ScenarioDocument,
  packed: string,
  inflate: Inflate,
  limits: LinkLimits,
): Promise<Result<ScenarioDocument, LinkProblem>> {
  if (packed.length > limits.compared) return err(UNREADABLE)
  const operations = await unpack(packed, 'changes', inflate, limits)
  if (!operations.ok) return err(UNREADABLE)
  const patched = applyCompactPatch(document, operations.value)
  if (!patched.ok) return err(UNREADABLE)
  const read = readScenario(patched.value)
  return read.ok ? ok(read.value.document) : err(UNREADABLE)
}
