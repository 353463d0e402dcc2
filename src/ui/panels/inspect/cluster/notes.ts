/** The notes on an agent's card: status, offers, downloads, overdue updates, why a waiting instance does not fit. */
import type { AgentStatus, AgentView } from '#derive/cluster/agents.ts'
import { imageOf } from '#derive/cluster/apps.ts'
import { declinedBy } from '#derive/cluster/declines.ts'
import { downloadOn, taskMarksAt } from '#derive/cluster/tasks.ts'
import { overdueUpdates } from '#derive/cluster/updates.ts'
import { amountText } from '#derive/text/amounts.ts'
import type { AgentCapacity, Misfit } from '#model/explanation.ts'
import { insufficientResource } from '#model/shortages.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { type ClusterWords, offerText, ownerName } from './clusterText.ts'
import type { ClusterModel, Fit } from './model.ts'
import type { Label } from './scene.ts'

type Note = Pick<Label, 'text' | 'tone'>

const TROUBLE: ReadonlySet<AgentStatus> = new Set(['cutOff', 'down', 'unreachable', 'gone'])

export const statusTone = (status: AgentStatus): Label['tone'] => (TROUBLE.has(status) ? 'trouble' : undefined)

function misfitText(words: ClusterWords, name: string, { reason, needed = '' }: Misfit): string {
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
function fitText(words: ClusterWords, name: string, { standing, misfits }: AgentCapacity): string {
  if (standing === 'unlisted' || standing === 'avoided') return words.t(`fit.${standing}`)
  if (standing === 'maintenance') return words.t('fit.maintenance', { name })
  const refusal = misfits.find(({ reason }) => !insufficientResource(reason))
  const shortages = misfits.flatMap(({ reason, needed, offered }) => {
    const resource = insufficientResource(reason)
    return resource ? [amountText(words, resource, Math.round((Number(needed) - Number(offered)) * 1000) / 1000)] : []
  })
  // A refusal (such as a role or constraint) is named if it is the first failed check, or if no amount is short.
  if (refusal && (refusal === misfits[0] || shortages.length === 0)) return misfitText(words, name, refusal)
  return shortages.length > 0
    ? words.t('fit.short', { amounts: words.list(shortages), name })
    : words.t('fit.room', { name })
}

const hasRoom = ({ standing, misfits }: AgentCapacity): boolean => standing === 'active' && misfits.length === 0

/**
 * A `Fit` is the waiting instance with its checks on each agent (`candidates`); `filtered` are the agents under its
 * framework's decline filter. No notes are needed if no agent is to blame, or a batch framework (which always has more
 * tasks queued) fits somewhere.
 */
function needsFitNotes({ owner, candidates, filtered = [] }: Fit): boolean {
  if (!candidates.some(hasRoom)) return true
  const isAnyAgentToBlame = filtered.length > 0 || candidates.some(({ misfits }) => misfits.length > 0)
  return owner.app !== null && isAnyAgentToBlame
}

/** Says whether the waiting instance fits on this agent; red only if an app fits on no agent. */
export function fitNote(words: ClusterWords, fit: Fit | null, agent: AgentView): Note | null {
  const candidate = fit?.candidates.find((one) => one.agent === agent.id)
  if (!fit || !candidate || agent.status !== 'active' || !needsFitNotes(fit)) return null
  const name = ownerName(fit.owner)
  if (hasRoom(candidate)) {
    if (candidate.heldBy !== undefined) return null // Its resources are on offer, which has its own note.
    if (fit.filtered?.includes(agent.id)) return { text: words.t('fit.filtered', { name }) }
  }
  const appFitsNowhere = fit.owner.app !== null && !fit.candidates.some(hasRoom)
  return { text: fitText(words, name, candidate), tone: appFitsNowhere ? 'trouble' : undefined }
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

/** What is the matter with an agent, and how many of its tasks are in another state than the master believes. */
function statusNotes({ t }: ClusterWords, { moment, tasksOf }: ClusterModel, agent: AgentView): readonly Note[] {
  const { status } = agent
  if (status === 'active') return []
  const discrepancies = tasksOf(agent).map((task) => taskMarksAt(moment, task).discrepancy)
  const counted = (['cutOff', 'stillRunning', 'dead'] as const).flatMap((discrepancy) => {
    const count = discrepancies.filter((one) => one === discrepancy).length
    return count > 0 ? [{ text: t(`tasks.${discrepancy}`, { count }) }] : []
  })
  return [{ text: t(`status.${status}.note`), tone: statusTone(status) }, ...counted]
}

/** What happens on an agent right now: a download, or else its open offers. */
function activityTexts(words: ClusterWords, model: ClusterModel, agent: AgentView): readonly string[] {
  const download = downloadText(words, model, agent)
  if (download !== null) return [download]
  return agent.offeredTo.map(([framework, amounts]) =>
    words.t('note.offered', { amount: offerText(words, amounts), framework: frameworkName(framework) }),
  )
}

/** Names the framework that has declined the agent, unless the waiting instance fits there. */
function declineNote({ t }: ClusterWords, { fit, moment }: ClusterModel, { id }: AgentView): Note | null {
  const fitsHere = fit?.candidates.some(({ agent, misfits }) => agent === id && misfits.length === 0)
  const framework = fitsHere ? null : declinedBy(moment, id)
  return framework === null ? null : { text: t('note.declined', { framework: frameworkName(framework), agent: id }) }
}

/** The most important notes that apply: an app that fits nowhere, activity, fit and decline, or reservations. */
function activeAgentNotes(words: ClusterWords, model: ClusterModel, agent: AgentView): readonly Note[] {
  const aboutFit = fitNote(words, model.fit, agent)
  const activity = activityTexts(words, model, agent).map((text) => ({ text }))
  if (aboutFit?.tone === 'trouble') return [aboutFit, ...activity]
  if (activity.length > 0) return activity
  const fitAndDecline = [aboutFit, declineNote(words, model, agent)].filter((note) => note !== null)
  if (fitAndDecline.length > 0) return fitAndDecline
  const roles = agent.reservedFor.map(([role]) => role)
  return roles.length > 0 ? [{ text: words.t('note.reserved', { role: words.list(roles) }) }] : []
}

export function agentCardNotes(words: ClusterWords, model: ClusterModel, agent: AgentView): readonly Note[] {
  const notes = agent.status === 'active' ? activeAgentNotes(words, model, agent) : statusNotes(words, model, agent)
  const count = overdueUpdates(model.moment, agent.id)
  return count > 0 ? [...notes, { text: words.t('note.updates', { count }) }] : notes
}
