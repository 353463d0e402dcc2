/** The notes on an agent's card: status, offers, downloads, overdue updates, why a waiting instance does not fit. */
import type { AgentStatus, AgentView } from '#derive/cluster/agents.ts'
import { imageOf } from '#derive/cluster/apps.ts'
import { declinedBy } from '#derive/cluster/declines.ts'
import { downloadOn, taskMarksAt } from '#derive/cluster/tasks.ts'
import { overdueUpdates } from '#derive/cluster/updates.ts'
import type { AgentCapacity, Misfit } from '#model/questions.ts'
import { amountText } from '#derive/text/amounts.ts'
import { insufficientResource } from '#model/shortages.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { type ClusterWords, offerText, ownerName } from './clusterText.ts'
import type { ClusterModel, Fit } from './model.ts'

export interface Note {
  readonly text: string
  readonly isTrouble: boolean
}

const TROUBLE: ReadonlySet<AgentStatus> = new Set(['cutOff', 'down', 'unreachable', 'gone'])

export function isAgentInTrouble(status: AgentStatus): boolean {
  return TROUBLE.has(status)
}

function misfitText(words: ClusterWords, name: string, { reason, needed = '' }: Misfit): string {
  const { t } = words
  if (reason === 'InsufficientPorts') {
    const port = needed
      .split(', ')
      .filter((part) => /^\d+$/.test(part))
      .join(', ')
    return port === '' ? t('fit.ports', { name }) : t('fit.port', { name, port })
  }
  if (reason === 'UnfulfilledConstraint') return t('fit.constraint', { name, constraint: needed })
  if (reason === 'UnfulfilledRole') return t('fit.role', { name })
  if (reason === 'DeclinedScarceResources') return t('fit.gpus')
  if (reason === 'Region') return t('fit.region', { name })
  return t('fit.refused', { name, reason: words.maybe(`check.${reason}`, {}, reason) })
}

/** `misfits`: the checks that the waiting instance fails on this agent. `standing`: whether the agent is usable. */
function fitText(words: ClusterWords, name: string, { standing, misfits }: AgentCapacity): string {
  if (standing === 'unlisted' || standing === 'avoided') return words.t(`fit.${standing}`)
  if (standing === 'maintenance') return words.t('fit.maintenance', { name })
  const refusal = misfits.find(({ reason }) => !insufficientResource(reason))
  const shortages = misfits.flatMap(({ reason, needed, offered }) => {
    const resource = insufficientResource(reason)
    return resource ? [amountText(words, resource, Math.round((Number(needed) - Number(offered)) * 1000) / 1000)] : []
  })
  // The allocator's refusals and Marathon's checks of role and constraints come before amounts.
  if (refusal && (refusal === misfits[0] || shortages.length === 0)) return misfitText(words, name, refusal)
  return shortages.length > 0
    ? words.t('fit.short', { amounts: words.list(shortages), name })
    : words.t('fit.room', { name })
}

/**
 * Says whether the waiting instance fits on this agent; red only if an app fits on no agent. A batch framework that
 * fits somewhere gets no note, since it always has more tasks queued.
 */
export function fitNote(words: ClusterWords, fit: Fit | null, agent: AgentView): Note | null {
  const candidate = fit?.candidates.find((one) => one.agent === agent.id)
  if (!fit || !candidate || agent.status !== 'active') return null
  const fitsNowhere = fit.candidates.every(({ standing, misfits }) => standing !== 'active' || misfits.length > 0)
  // An instance that fits on every agent waits for some other reason, so the agents get no note.
  const fitsEverywhere = !fit.filtered?.length && fit.candidates.every(({ misfits }) => misfits.length === 0)
  if (!fitsNowhere && (fit.owner.app === null || fitsEverywhere)) return null
  const name = ownerName(fit.owner)
  if (candidate.standing === 'active' && candidate.misfits.length === 0) {
    if (candidate.heldBy !== undefined) return null // Its resources are on offer, which has its own note.
    if (fit.filtered?.includes(agent.id)) return { text: words.t('fit.filtered', { name }), isTrouble: false }
  }
  return { text: fitText(words, name, candidate), isTrouble: fitsNowhere && fit.owner.app !== null }
}

function downloadText(words: ClusterWords, model: ClusterModel, agent: AgentView): string | null {
  const { moment } = model
  const download = downloadOn(moment, agent.id, model.tasksOf(agent))
  if (!download) return null
  const time = words.duration(moment.at - download.sinceMs)
  const name = ownerName(download.owner)
  if (download.kind === 'fetching') return words.t('note.fetching', { name, time })
  return words.t('note.pulling', { image: imageOf(moment, download.owner) ?? words.t('note.imageOf', { name }), time })
}

/** What is the matter with an agent, and how many of its processes live on without the master. */
function statusNotes({ t }: ClusterWords, { moment, tasksOf }: ClusterModel, agent: AgentView): readonly Note[] {
  const { status } = agent
  if (status === 'active') return []
  const discrepancies = tasksOf(agent).map((task) => taskMarksAt(moment, task).discrepancy)
  const counted = (['cutOff', 'stillRunning', 'dead'] as const).flatMap((discrepancy) => {
    const count = discrepancies.filter((one) => one === discrepancy).length
    return count > 0 ? [{ text: t(`tasks.${discrepancy}`, { count }), isTrouble: false }] : []
  })
  return [{ text: t(`status.${status}.note`), isTrouble: isAgentInTrouble(status) }, ...counted]
}

export function agentCardNotes(words: ClusterWords, model: ClusterModel, agent: AgentView): readonly Note[] {
  const { t } = words
  const count = overdueUpdates(model.moment, agent.id)
  const updates = count > 0 ? [{ text: t('note.updates', { count }), isTrouble: false }] : []
  if (agent.status !== 'active') return [...statusNotes(words, model, agent), ...updates]
  const fit = fitNote(words, model.fit, agent)
  const offers = agent.offeredTo.map(([framework, amounts]) =>
    t('note.offered', { amount: offerText(words, amounts), framework: frameworkName(framework) }),
  )
  const download = downloadText(words, model, agent)
  const fitsHere = model.fit?.candidates.some(
    (candidate) => candidate.agent === agent.id && candidate.misfits.length === 0,
  )
  const hasNoOtherNews = offers.length === 0 && download === null && !fit?.isTrouble && !fitsHere
  const declined = hasNoOtherNews ? declinedBy(model.moment, agent.id) : null
  const reserved = agent.reservedFor.length > 0 ? words.list(agent.reservedFor.map(([role]) => role)) : null
  const texts = [
    ...(download === null ? offers : [download]),
    ...(declined === null ? [] : [t('note.declined', { framework: frameworkName(declined), agent: agent.id })]),
  ]
  if (reserved !== null && texts.length === 0 && !fit) texts.push(t('note.reserved', { role: reserved }))
  // A note about an offer or a download replaces the note about the fit, unless that one is red.
  const isRedundant = fit?.isTrouble === false && (offers.length > 0 || download !== null)
  return [...(fit && !isRedundant ? [fit] : []), ...texts.map((text) => ({ text, isTrouble: false })), ...updates]
}
