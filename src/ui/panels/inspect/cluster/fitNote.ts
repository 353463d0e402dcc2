/**
 * The note on an agent's card that says whether a waiting instance fits there. A `Fit` has the instance's checks on
 * each agent (`candidates`), and the agents that are under its framework's decline filter (`filtered`).
 */
import type { AgentView } from '#derive/cluster/agents.ts'
import { amountText } from '#derive/text/amounts.ts'
import type { AgentCapacity, Misfit } from '#model/explanation.ts'
import { insufficientResource } from '#model/shortages.ts'
import { type ClusterWords, ownerName } from './clusterText.ts'
import type { Fit } from './model.ts'
import type { Label } from './scene.ts'

export interface Note extends Pick<Label, 'text' | 'tone'> {
  /** A note that comes and goes with every round of offers. It is in the card's tip, so that the cards do not jump. */
  readonly isMinor?: boolean
  /** Its short forms for the line of the agent's name, longest first. */
  readonly short?: readonly string[]
  /** The framework whose offer it names. */
  readonly offeredTo?: string
}

/** Says whether the waiting instance fits on this agent; red only if an app fits on no agent. */
export function fitNote(words: ClusterWords, fit: Fit | null, agent: AgentView): Note | null {
  const candidate = fit?.candidates.find((capacity) => capacity.agent === agent.id)
  if (!fit || !candidate || agent.status !== 'active' || !needsFitNotes(fit)) return null
  const name = ownerName(fit.owner)
  const isMinor = fit.owner.app === null // A batch framework's queue is no sign of trouble.
  if (hasRoom(candidate) && candidate.heldBy !== undefined) return null // It is on offer to another framework.
  if (hasRoom(candidate) && fit.filtered?.includes(agent.id))
    return { text: words.t('fit.filtered', { name }), short: [words.t('brief.withheld')], isMinor }
  const appFitsNowhere = fit.owner.app !== null && !fit.candidates.some(hasRoom)
  return { ...fitTexts(words, name, candidate), tone: appFitsNowhere ? 'trouble' : undefined, isMinor }
}

function refusalText(words: ClusterWords, name: string, { reason, needed = '' }: Misfit): string {
  const { t } = words
  if (reason === 'InsufficientPorts') {
    // `needed` is a comma-separated list, in which fixed ports are plain numbers.
    const ports = needed.split(', ').filter((part) => /^\d+$/.test(part))
    return ports.length === 0 ? t('fit.ports', { name }) : t('fit.port', { name, port: ports.join(', ') })
  }
  if (reason === 'UnfulfilledConstraint') return t('fit.constraint', { name, constraint: needed })
  if (reason === 'UnfulfilledRole') return t('fit.role', { name })
  if (reason === 'DeclinedScarceResources') return t('fit.gpus')
  if (reason === 'Region') return t('fit.region', { name })
  return t('fit.refused', { name, reason: words.maybe(`check.${reason}`, {}, reason) })
}

/** `misfits`: the checks that the waiting instance fails on this agent. `standing`: whether Mesos offers the agent. */
function fitTexts(words: ClusterWords, name: string, { standing, misfits }: AgentCapacity): Note {
  const ruledOut = (text: string): Note => ({ text, short: [words.t('brief.ruledOut')] })
  if (standing === 'unlisted') return ruledOut(words.t('fit.unlisted')) // Not on the master's whitelist.
  if (standing === 'avoided') return ruledOut(words.t('fit.avoided')) // The BCS framework avoids a recently lost agent.
  if (standing === 'maintenance') return ruledOut(words.t('fit.maintenance', { name }))
  const refusal = misfits.find(({ reason }) => !insufficientResource(reason))
  const shortages = misfits.flatMap(({ reason, needed, offered }) => {
    const resource = insufficientResource(reason)
    return resource ? [amountText(words, resource, Math.round((Number(needed) - Number(offered)) * 1000) / 1000)] : []
  })
  // A refusal (such as a role or constraint) is named if it is the first failed check, or if no amount is short.
  if (refusal && (refusal === misfits[0] || shortages.length === 0)) return ruledOut(refusalText(words, name, refusal))
  const [amount] = shortages
  if (amount === undefined) return { text: words.t('fit.room', { name }), short: [words.t('brief.room')] }
  const text = words.t('fit.short', { amounts: words.list(shortages), name })
  return { text, short: [words.t('brief.short', { amount })] }
}

const hasRoom = ({ standing, misfits }: AgentCapacity): boolean => standing === 'active' && misfits.length === 0

/** True if the instance fits nowhere. For an app, unlike a framework's plain task, one unusable agent is enough. */
function needsFitNotes({ owner, candidates, filtered = [] }: Fit): boolean {
  if (!candidates.some(hasRoom)) return true
  const isAnyRuledOut = filtered.length > 0 || candidates.some(({ misfits }) => misfits.length > 0)
  return owner.app !== null && isAnyRuledOut
}
