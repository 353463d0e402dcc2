/** An agent can fail several checks at once. Views that name only one choose it here, so that they match the caption. */
import type { Findings, Misfit } from '#model/explanation.ts'
import { insufficientResource } from '#model/shortages.ts'

/** The misfit that the diagnosis of the wait blames, if this agent has it. Otherwise the agent's first misfit. */
export function mainMisfit<T extends Misfit>(
  misfits: readonly T[],
  { why, facts }: Pick<Findings, 'why' | 'facts'>,
): T | undefined {
  // `together` lists the needs that no agent meets, as in `cpus:2;mount:500;ports`.
  const blamed = new Set((facts.together ?? facts.resource ?? '').split(';').map((need) => need.split(':')[0]))
  const isBlamed = ({ reason, disk }: Misfit): boolean =>
    blamed.has(reason === 'InsufficientPorts' ? 'ports' : (disk ?? insufficientResource(reason)))
  return misfits.find(({ reason }) => reason === why) ?? misfits.find(isBlamed) ?? misfits[0]
}
