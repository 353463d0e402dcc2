/** The notes on an agent's card: status, offers, downloads, overdue updates, why a waiting instance does not fit. */
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { AgentStatus, AgentView } from '#narration/cluster/agents.ts'
import { sumAmounts } from '#narration/cluster/amounts.ts'
import { imageOf } from '#narration/cluster/apps.ts'
import { downloadOn, taskMarksAt } from '#narration/cluster/tasks.ts'
import { overdueUpdates } from '#narration/cluster/updates.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { type ClusterWords, offerText, ownerName } from './clusterText.ts'
import { appFitsNowhere, declineNote, fitNote, type Note } from './fitNote.ts'
import type { ClusterModel, ClusterView } from './model.ts'
import type { Label } from './scene.ts'
import { sharedExecutorNote } from './sharedExecutors.ts'

const TROUBLE: ReadonlySet<AgentStatus> = new Set(['ignored', 'cutOff', 'down', 'unreachable', 'gone'])

export const statusTone = (status: AgentStatus): Label['tone'] => (TROUBLE.has(status) ? 'trouble' : undefined)

type NoteSource = ClusterModel & Pick<ClusterView, 'declines'>

/** The most important note comes first. */
export function agentCardNotes(words: ClusterWords, model: NoteSource, agent: AgentView): readonly Note[] {
  const count = overdueUpdates(model.moment, agent.id)
  const short = [words.t('brief.updates', { count })]
  const updates = count > 0 ? { text: words.t('note.updates', { count }), short } : null
  const notes =
    agent.status === 'active'
      ? [updates, ...activeAgentNotes(words, model, agent)]
      : [...statusNotes(words, model, agent), updates]
  return [...notes, sharedExecutorNote(words, model.tasksOf(agent))].filter((note) => note !== null)
}

/** Returns only the most important kind of note that applies. `model.fit` says where a waiting instance fits. */
function activeAgentNotes(words: ClusterWords, model: NoteSource, agent: AgentView): readonly Note[] {
  const aboutFit = fitNote(words, model, agent)
  const activity = activityNotes(words, model, agent)
  if (aboutFit && appFitsNowhere(model.fit)) return [aboutFit, ...activity]
  if (activity.length > 0) return activity
  const decliner = model.declines?.get(agent.id)
  const note = decliner === undefined ? (headroomNote(words, agent) ?? aboutFit) : declineNote(words, decliner)
  if (note) return [note]
  if (agent.reservedFor.length === 0) return []
  const text = words.t('note.reserved', { role: words.list(agent.reservedFor.map(([role]) => role)) })
  return [{ text, short: [text, words.t('brief.reserved')], isMinor: true }]
}

/** Headroom comes and goes with each offer to its role, so the note is a minor one. */
function headroomNote(words: ClusterWords, { heldBackFor = [] }: AgentView): Note | null {
  if (heldBackFor.length === 0) return null
  const amount = offerText(words, sumAmounts(heldBackFor.map(([, amounts]) => amounts)))
  const text = words.t('note.headroom', { amount })
  return { text, isMinor: true, short: [text, words.t('brief.headroom')] }
}

function downloadNote(words: ClusterWords, model: ClusterModel, agent: AgentView): Note | null {
  const { moment } = model
  const download = downloadOn(moment, model.tasksOf(agent))
  if (!download) return null
  // The clock runs on while playback waits at a row, so an elapsed time would be out of date.
  const seconds = words.number(download.sinceMs / 1000, 1)
  const name = ownerName(download.owner)
  const image = imageOf(moment, download.owner) ?? words.t('note.imageOf', { name })
  const text = words.t(`note.${download.kind}`, { name, image, seconds })
  return { text, short: [text, words.t(`brief.${download.kind}`)] }
}

/** A status as a sentence and as a label. A host without power is more than an agent that is down. */
export function statusTexts(
  { t }: ClusterWords,
  moment: ClusterModel['moment'],
  agent: string,
  status: Exclude<AgentStatus, 'active'>,
) {
  const isPoweredOff = stepAt(historyOf(moment).component(agent)?.steps ?? [], moment.ordinal)?.down === 'powerOff'
  return isPoweredOff && status === 'down'
    ? { text: t('note.poweredOff'), label: t('brief.poweredOff') }
    : { text: t(`status.${status}.note`), label: t(`status.${status}`) }
}

/** What is the matter with an agent, and how many of its tasks are in another state than the master believes. */
function statusNotes(words: ClusterWords, { moment, tasksOf }: ClusterModel, agent: AgentView): readonly Note[] {
  const { t } = words
  const { status } = agent
  if (status === 'active') return []
  const discrepancies = tasksOf(agent).map((task) => taskMarksAt(moment, task).discrepancy)
  const counted = (['cutOff', 'stillRunning', 'dead'] as const).flatMap((discrepancy) => {
    const count = discrepancies.filter((found) => found === discrepancy).length
    const short = [t(discrepancy === 'dead' ? 'brief.dead' : 'brief.stillRunning', { count })]
    return count > 0 ? [{ text: t(`tasks.${discrepancy}`, { count }), short }] : []
  })
  const { text, label } = statusTexts(words, moment, agent.id, status)
  return [{ text, short: [label], tone: statusTone(status) }, ...counted]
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

/** Stands for the status of an agent that is not active, where no word fits. */
export const statusSign = (status: AgentStatus): string => (status === 'joining' ? '…' : '✕')
