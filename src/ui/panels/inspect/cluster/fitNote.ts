/**
 * The note on an agent's card that says whether a waiting instance fits there. A `Fit` has the instance's checks on
 * each agent (`candidates`), and the agents that are under its framework's decline filter (`filtered`).
 */
import type { AgentView } from '#narration/cluster/agents.ts'
import {
  fixedPortsOf,
  isHostField,
  misfitText,
  missingAmountText,
  parseSpreadRule,
} from '#narration/text/misfitText.ts'
import { sitesOfAgents } from '#facts/why/agentSnapshots.ts'
import { mainMisfit } from '#facts/why/mainMisfit.ts'
import type { AgentCapacity, Misfit } from '#model/explanation.ts'
import { fieldAttribute, type Site } from '#model/marathon/constraints.ts'
import { insufficientResource, type ScalarName } from '#model/shortages.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { type ClusterWords, ownerName } from './clusterText.ts'
import type { ClusterModel, Fit } from './model.ts'
import type { Label } from './scene.ts'

/** `text` is the full form, for the card's tooltip and the open card. */
export interface Note extends Pick<Label, 'text' | 'tone'> {
  /** A note that comes and goes with every round of offers. One-line cards and the strip leave it out. */
  readonly isMinor?: boolean
  /** Its forms for the line of the agent's name, longest first. */
  readonly short: readonly string[]
  /** The framework whose offer it names. */
  readonly offeredTo?: string
}

export function declineNote({ t }: ClusterWords, frameworkId: string, isRest = false): Note {
  const text = t(isRest ? 'bar.returnedBy' : 'bar.declinedBy', { framework: frameworkName(frameworkId) })
  return { text, short: [text, t(isRest ? 'bar.returned' : 'bar.declined')] }
}

/** Says whether the waiting instance fits on this agent. */
export function fitNote(words: ClusterWords, { fit, moment }: ClusterModel, agent: AgentView): Note | null {
  const candidate = fit?.candidates.find((capacity) => capacity.agent === agent.id)
  if (!fit || !candidate || agent.status !== 'active' || !needsFitNotes(fit)) return null
  const { owner } = fit
  const isMinor = owner.app === null // A batch framework's queue is no sign of trouble.
  if (hasRoom(candidate) && candidate.heldBy !== undefined) return null // It is on offer to another framework.
  if (hasRoom(candidate) && fit.filtered?.includes(agent.id))
    return {
      ...declineNote(words, owner.framework, fit.accepted?.includes(agent.id)),
      text: words.t('fit.filtered', { name: ownerName(owner) }),
    }
  const main = candidate.standing === 'active' ? mainMisfit(candidate.misfits, fit) : undefined
  const [site] = main?.reason === 'UnfulfilledConstraint' ? sitesOfAgents(moment, [agent.id]) : []
  const spread = main && site && spreadNote(words, ownerName(owner), main, site)
  return { ...(spread ?? fitTexts(words, fit, candidate, agent)), isMinor }
}

export const appFitsNowhere = (fit: Fit | null): boolean => Boolean(fit?.owner.app && !fit.candidates.some(hasRoom))

export interface Shortage {
  readonly measure: ScalarName
  /** What one instance needs. */
  readonly needed: number
}

/** The resources that an agent lacks for an app that fits nowhere, beginning with the one that its note names. */
export function shortagesOn(fit: Fit | null, agent: AgentView): readonly Shortage[] {
  const candidate = fit?.candidates.find((capacity) => capacity.agent === agent.id)
  if (!fit || candidate?.standing !== 'active' || agent.status !== 'active' || !appFitsNowhere(fit)) return []
  const main = mainMisfit(candidate.misfits, fit)
  // More resources would not help on an agent that is ruled out for another reason.
  if (!main || !insufficientResource(main.reason)) return []
  const shortages: Shortage[] = []
  for (const { reason, needed, offered } of new Set([main, ...candidate.misfits])) {
    const measure = insufficientResource(reason)
    if (measure && Number(needed) > Number(offered)) shortages.push({ measure, needed: Number(needed) })
  }
  return shortages
}

/** For a constraint that spreads the instances: the agent is suitable, but it or its rack has enough of them. */
function spreadNote(words: ClusterWords, name: string, misfit: Misfit, site: Site): Note | null {
  const { t } = words
  const parsed = parseSpreadRule(misfit.needed)
  if (!parsed) return null
  const { field, limit } = parsed
  const noteOf = (text: string, ...shorter: string[]): Note => ({
    text,
    short: [text, ...shorter, t('brief.ruledOut')],
  })
  const value = fieldAttribute(field, site)?.value
  if (value === undefined) return noteOf(t('fit.noAttribute', { name, field }), t('brief.noAttribute', { field }))
  const rule = misfitText(words, misfit)
  if (limit === null) return noteOf(name + words.colon + rule, rule)
  if (isHostField(field)) return noteOf(t('fit.hostHasIt', { name, rule }), rule, t('brief.perHost', { limit }))
  return noteOf(t('fit.placeHasIt', { name, rule, field: field.replace(/^@/, ''), value }), rule)
}

function refusalText(words: ClusterWords, name: string, misfit: Misfit): string {
  const { reason, needed = '' } = misfit
  const { t } = words
  if (reason === 'InsufficientPorts') {
    const ports = fixedPortsOf(misfit)
    return ports.length === 0 ? t('fit.ports', { name }) : t('fit.port', { name, port: ports.join(', ') })
  }
  if (reason === 'UnfulfilledConstraint') return t('fit.constraint', { name, constraint: needed })
  if (reason === 'UnfulfilledRole') return t('fit.role', { name })
  if (reason === 'DeclinedScarceResources') return t('fit.gpus')
  if (reason === 'Region') return t('fit.region', { name })
  return t('fit.refused', { name, reason: words.maybe(`check.${reason}`, {}, reason) })
}

/** `misfits`: the checks that the waiting instance fails on this agent. `standing`: whether Mesos offers the agent. */
function fitTexts(words: ClusterWords, fit: Fit, { standing, misfits }: AgentCapacity, agent: AgentView): Note {
  const name = ownerName(fit.owner)
  const ruledOut = (text: string, brief = text): Note => ({ text, short: [text, brief, words.t('brief.ruledOut')] })
  if (standing === 'unlisted') return ruledOut(words.t('fit.unlisted')) // Not on the master's whitelist.
  if (standing === 'avoided') return ruledOut(words.t('fit.avoided')) // The BCS framework avoids a recently lost agent.
  if (standing === 'maintenance') return ruledOut(words.t('fit.maintenance', { name }))
  const main = mainMisfit(misfits, fit)
  if (!main) {
    const text = words.t('fit.room', { name })
    return { text, short: [text, words.t('brief.room')] }
  }
  const brief = misfitText(words, main)
  if (!missingAmountText(words, main)) return ruledOut(refusalText(words, name, main), brief || undefined)
  const amounts = misfits.flatMap((misfit) => missingAmountText(words, misfit) ?? [])
  const text = words.t('fit.short', { amounts: words.list(amounts), name })
  const isFull = main.reason === 'InsufficientCpus' && agent.unused.cpus <= 0
  return { text, short: [isFull ? words.t('brief.noCpu') : brief] }
}

const hasRoom = ({ standing, misfits }: AgentCapacity): boolean => standing === 'active' && misfits.length === 0

/** True if the instance fits nowhere or a filter keeps it waiting. For an app, one unusable agent is enough. */
function needsFitNotes({ owner, candidates, filtered = [] }: Fit): boolean {
  if (filtered.length > 0 || !candidates.some(hasRoom)) return true
  return owner.app !== null && candidates.some(({ misfits }) => misfits.length > 0)
}
