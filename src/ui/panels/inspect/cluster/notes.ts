/** The notes on an agent's card: status, offers, downloads, overdue updates, why a waiting instance does not fit. */
import { historyOf } from '#derive/history/history.ts'
import { stepAt } from '#derive/history/steps.ts'
import type { AgentStatus, AgentView } from '#derive/cluster/agents.ts'
import { sumAmounts } from '#derive/cluster/amounts.ts'
import { imageOf } from '#derive/cluster/apps.ts'
import { declinedBy } from '#derive/cluster/declines.ts'
import { downloadOn, taskMarksAt } from '#derive/cluster/tasks.ts'
import { overdueUpdates } from '#derive/cluster/updates.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { type ClusterWords, offerText, ownerName } from './clusterText.ts'
import { fitNote, type Note } from './fitNote.ts'
import type { ClusterModel } from './model.ts'
import type { Label } from './scene.ts'
import { sharedExecutorNote } from './sharedExecutors.ts'

const TROUBLE: ReadonlySet<AgentStatus> = new Set(['ignored', 'cutOff', 'down', 'unreachable', 'gone'])

export const statusTone = (status: AgentStatus): Label['tone'] => (TROUBLE.has(status) ? 'trouble' : undefined)

export function agentCardNotes(words: ClusterWords, model: ClusterModel, agent: AgentView): readonly Note[] {
  const notes = agent.status === 'active' ? activeAgentNotes(words, model, agent) : statusNotes(words, model, agent)
  const count = overdueUpdates(model.moment, agent.id)
  const updates = count > 0 ? { text: words.t('note.updates', { count }) } : null
  return [...notes, updates, sharedExecutorNote(words, model.tasksOf(agent))].filter((note) => note !== null)
}

/** Returns only the most important kind of note that applies. `model.fit` says where a waiting instance fits. */
function activeAgentNotes(words: ClusterWords, model: ClusterModel, agent: AgentView): readonly Note[] {
  const aboutFit = fitNote(words, model.fit, agent)
  const activity = activityNotes(words, model, agent)
  if (aboutFit?.tone === 'trouble') return [aboutFit, ...activity] // The waiting app fits on no agent.
  if (activity.length > 0) return activity
  const headroom = headroomNote(words, agent)
  if (headroom) return [headroom]
  const fitAndDecline = [aboutFit, declineNote(words, model, agent)].filter((note) => note !== null)
  if (fitAndDecline.length > 0) return fitAndDecline
  const roles = agent.reservedFor.map(([role]) => role)
  return roles.length > 0 ? [{ text: words.t('note.reserved', { role: words.list(roles) }) }] : []
}

/** Headroom comes and goes with each offer to its role, so the note is a minor one. */
function headroomNote(words: ClusterWords, { heldBackFor = [] }: AgentView): Note | null {
  if (heldBackFor.length === 0) return null
  const amount = offerText(words, sumAmounts(heldBackFor.map(([, amounts]) => amounts)))
  return { text: words.t('note.headroom', { amount }), isMinor: true, short: [words.t('brief.headroom')] }
}

function downloadNote(words: ClusterWords, model: ClusterModel, agent: AgentView): Note | null {
  const { moment } = model
  const download = downloadOn(moment, agent.id, model.tasksOf(agent))
  if (!download) return null
  const time = words.duration(moment.at - download.sinceMs)
  const name = ownerName(download.owner)
  const image = imageOf(moment, download.owner) ?? words.t('note.imageOf', { name })
  return { text: words.t(`note.${download.kind}`, { name, image, time }), short: [words.t(`brief.${download.kind}`)] }
}

/** What is the matter with an agent, and how many of its tasks are in another state than the master believes. */
function statusNotes({ t }: ClusterWords, { moment, tasksOf }: ClusterModel, agent: AgentView): readonly Note[] {
  const { status } = agent
  if (status === 'active') return []
  const discrepancies = tasksOf(agent).map((task) => taskMarksAt(moment, task).discrepancy)
  const counted = (['cutOff', 'stillRunning', 'dead'] as const).flatMap((discrepancy) => {
    const count = discrepancies.filter((found) => found === discrepancy).length
    return count > 0 ? [{ text: t(`tasks.${discrepancy}`, { count }) }] : []
  })
  const isPoweredOff = stepAt(historyOf(moment).component(agent.id)?.steps ?? [], moment.ordinal)?.down === 'powerOff'
  const tone = statusTone(status)
  const note =
    isPoweredOff && status === 'down'
      ? { text: t('note.poweredOff'), short: [t('brief.poweredOff')], tone }
      : { text: t(`status.${status}.note`), short: [t(`status.${status}`)], tone }
  return [note, ...counted]
}

/** What happens on an agent right now: a download, or else its open offers. */
function activityNotes(words: ClusterWords, model: ClusterModel, agent: AgentView): readonly Note[] {
  const { t } = words
  const download = downloadNote(words, model, agent)
  if (download !== null) return [download]
  return agent.offeredTo.map(([id, amounts]) => {
    const framework = frameworkName(id)
    const short = [...(agent.offeredTo.length === 1 ? [t('bar.offeredTo', { framework })] : []), t('bar.offered')]
    return {
      text: t('note.offered', { amount: offerText(words, amounts), framework }),
      isMinor: true,
      short,
      offeredTo: id,
    }
  })
}

/** Names the framework that has declined the agent, unless the waiting instance fits there. */
function declineNote({ t }: ClusterWords, { fit, moment }: ClusterModel, { id }: AgentView): Note | null {
  const fitsHere = fit?.candidates.some(({ agent, misfits }) => agent === id && misfits.length === 0)
  const framework = fitsHere ? null : declinedBy(moment, id)
  if (framework === null) return null
  const names = { framework: frameworkName(framework) }
  return { text: t('bar.declinedBy', names), isMinor: true, short: [t('bar.declined')] }
}
