/** The labels of Flow's rows and the tags on its hosts. They use the Overview's texts wherever that has one. */
import type { Words } from '#content/locales/words.ts'
import { historyOf } from '../history/history.ts'
import { countStepsUntil } from '../history/steps.ts'
import { findFrameworkTask } from '../history/taskLookup.ts'
import type { Task } from '../history/types.ts'
import type { MomentWords } from '../moment/moment.ts'
import type { RunIndex } from '../records/runIndex.ts'
import { misfitText } from '../text/misfitText.ts'
import { Phrases } from '../text/phrases.ts'
import { LATE_MS } from './messages.ts'
import type { FlowRow, Verdict } from './types.ts'

export function tasksOfRow(run: RunIndex, row: FlowRow, ids: readonly string[] = row.tasks): readonly Task[] {
  const history = historyOf(run)
  return ids.flatMap((id) => findFrameworkTask(history, row.last, row.framework ?? '', id) ?? [])
}

/** The task state of a status row, such as `TASK_RUNNING`, or `hadDied`. */
export const stateOfRow = ({ kind, key }: FlowRow): string => (kind === 'status' ? (key.split(' ')[0] ?? '') : '')

const TROUBLE_STATES = /FAILED|LOST|UNREACHABLE|GONE|DROPPED|ERROR|hadDied/
const TROUBLE_KINDS = /ping|Unreachable|Disconnected|abdicates/

export function isTroubleRow(row: FlowRow): boolean {
  return TROUBLE_KINDS.test(row.kind) || TROUBLE_STATES.test(stateOfRow(row)) || row.arrows.some(({ isLost }) => isLost)
}

/** The values for the placeholders of the Overview's texts about a row. */
export function textParamsOf(run: RunIndex, phrases: Phrases, row: FlowRow) {
  const tasks = tasksOfRow(run, row)
  const isAboutFramework = /^(?:subscribe|framework|abdicates|restarted)/.test(row.kind)
  const scheduler = phrases.framework(row.framework ?? '')
  const components = phrases.namesOrCount(row.lanes, isAboutFramework ? 'frameworks' : 'agents')
  const instances = tasks.length > 0 ? new Set(tasks.map(({ launch }) => launch)).size : 0
  const countsHosts = row.kind === 'pull' || row.kind === 'fetch'
  return {
    scheduler,
    agents: phrases.agentOrCount(row.lanes),
    what: phrases.tasks(tasks),
    name: tasks[0]?.app ?? '',
    who: tasks.length > 0 ? phrases.tasksAsSubject(tasks) : components || scheduler,
    count: (countsHosts ? 0 : instances) || row.lanes.length || row.records.length,
    state: phrases.tOrEmpty(`state.${stateOfRow(row)}`),
    image: tasks[0]?.image ?? '',
  }
}

/** A few words for a decline's cause. With `isShort`, they fit a narrow host on two lines. */
function declineText(
  words: MomentWords,
  { reason }: Verdict & { readonly isAccepted: false },
  isShort: boolean,
): string {
  const { t } = words.with('flow')
  if (!reason) return t('verdict.declined')
  if (reason.kind === 'idle') return t(isShort ? 'verdict.unneeded.short' : 'verdict.unneeded')
  if (words.hidesCauses) return t('verdict.declined')
  if (reason.kind === 'backoff') return new Phrases(words).t('lack.backoff')
  if (reason.needed === 'hostname:UNIQUE') return t(isShort ? 'verdict.hasOne.short' : 'verdict.hasOne')
  return misfitText(words, reason) || t('verdict.declined')
}

function acceptText(words: Words, { reason }: Verdict & { readonly isAccepted: true }, isShort: boolean): string {
  const { t } = words.with('flow')
  if (!reason) return t('verdict.accepted')
  if (reason.kind === 'volume') return t('verdict.volume')
  if (reason.kind !== 'constraint') return t(`verdict.${reason.kind}${isShort ? '.short' : ''}`)
  const { field, operator } = reason
  if (operator === 'UNIQUE' && field.endsWith('hostname')) return t(`verdict.onePerHost${isShort ? '.short' : ''}`)
  return t(['UNIQUE', 'GROUP_BY', 'MAX_PER'].includes(operator) ? 'verdict.spread' : 'verdict.matches', { field })
}

/** `subject`: the app or job that the verdict is about; empty if there is none. */
export function verdictText(run: RunIndex, words: Words, row: FlowRow, verdict: Verdict, isShort = false) {
  if (verdict.isAccepted) {
    const subject = new Phrases(words).tasks(tasksOfRow(run, row, verdict.tasks))
    return { subject, reason: acceptText(words, verdict, isShort) }
  }
  const subject = verdict.reason && verdict.reason.kind !== 'idle' ? verdict.reason.subject : ''
  return { subject, reason: declineText(words, verdict, isShort) }
}

/** A decline without tags gives its reason in its label, if all hosts have the same. */
function declineLabel(words: MomentWords, phrases: Phrases, { verdicts, lanes, isMinor }: FlowRow): string {
  const agents = phrases.agentOrCount(lanes)
  const reasons = verdicts.map(({ reason }) => {
    if (reason?.kind === 'misfit') return words.with('arrows').maybe(reason.reason, {}, '')
    return reason?.kind === 'idle' ? phrases.t('lack.placed') : ''
  })
  const [reason] = reasons
  const hasReason = isMinor && !words.hidesCauses && reason && reasons.every((other) => other === reason)
  return hasReason ? phrases.t('row.decline', { agents, reason }) : words.with('flow').t('label.decline', { agents })
}

function plainLabel(run: RunIndex, words: Words, row: FlowRow, cursor: number): string {
  const { t } = words.with('flow')
  const phrases = new Phrases(words)
  const params = textParamsOf(run, phrases, row)
  switch (row.kind) {
    case 'ping':
      return t('label.ping', { number: row.key, limit: run.scenario.master.maxAgentPingTimeouts })
    case 'repeat':
      return t('label.repeat', {
        count: Math.max(
          1,
          countStepsUntil(
            row.rounds.map((ordinal) => ({ ordinal })),
            cursor,
          ),
        ),
      })
    case 'restarted':
      return t('label.restarted', params)
    case 'decline':
      return declineLabel(words, phrases, row)
    case 'accept':
      return row.tasks.length > 0 ? phrases.t('short.accept', params) : phrases.t('row.reserve', params)
    case 'status':
      if (stateOfRow(row) !== 'hadDied') return phrases.t('row.status', params)
      return phrases.t(params.name ? 'short.hadDied.app' : 'short.hadDied', params)
    default:
      return phrases.tOrEmpty(`short.${row.kind}`, params) || phrases.tOrEmpty(`row.${row.kind}`, params)
  }
}

/** For every row but an action's, which is labelled like the action. */
export function rowLabel(run: RunIndex, words: Words, row: FlowRow, cursor: number): string {
  const { t } = words.with('flow')
  const label = plainLabel(run, words, row, cursor)
  if (row.kind !== 'ping' && row.arrows.some(({ isLost }) => isLost)) return t('label.lost', { label })
  const isLate = row.records.some((i) => run.isSent(i) && (run.trace.due[i] as number) - run.timeOf(i) > LATE_MS)
  return isLate ? t('label.late', { label }) : label
}
