/** The labels of Flow's rows and the tags on its hosts. They use the Overview's texts wherever that has one. */
import { groupBy, unique } from '#base/collections.ts'
import type { Words } from '#content/locales/words.ts'
import type { DeclineReason } from '#narration/refusals/declineReason.ts'
import { rivalsOf } from '#facts/drf/order.ts'
import { instanceCount } from '#facts/history/census.ts'
import { checkResultsUntil } from '#facts/history/checks.ts'
import { historyOf } from '#facts/history/history.ts'
import { ordinalsUntil, stepAt, TRANSIT_MS } from '#facts/history/steps.ts'
import { findFrameworkTask } from '#facts/history/taskLookup.ts'
import type { Task } from '#facts/history/types.ts'
import type { MomentWords } from '../moment/moment.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { instancesAsSubject, partOfApp } from '#narration/text/instanceText.ts'
import { misfitText } from '#narration/text/misfitText.ts'
import { explainOrder, type OrderExplanation } from '#narration/text/orderText.ts'
import { Phrases } from '#narration/text/phrases.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { type Crash, crashesOfVersion, delayAfter } from './crashLoops.ts'
import { filterEndText, filtersOfRow } from './filters.ts'
import { LATE_MS } from './messages.ts'
import { NO_CPUS } from './repeats.ts'
import { comparedShares, shareText } from './shares.ts'
import { firstRecordOf, hasTags } from './sheet.ts'
import type { AcceptReason, CheckKind, FlowRow, Turn, Verdict } from './types.ts'
import { omittedAppCount } from './verdicts.ts'
import { versionLabel } from './versions.ts'
import { causeOfNoOffers } from './waits.ts'

export function tasksOfRow(run: RunIndex, row: FlowRow, ids: readonly string[] = row.tasks): readonly Task[] {
  const history = historyOf(run)
  return ids.flatMap((id) => findFrameworkTask(history, row.last, row.framework ?? '', id) ?? [])
}

/** The task state of a status row, such as `TASK_RUNNING`, or `hadDied`. */
export const stateOfRow = ({ kind, key }: FlowRow): string => (kind === 'status' ? (key.split(' ')[0] ?? '') : '')

const TROUBLE_STATES = /FAILED|LOST|UNREACHABLE|GONE|DROPPED|ERROR/
const TROUBLE_KINDS = /ping|Unreachable|Disconnected|abdicates|unhealthy|crashLoop/

export function isTroubleRow(row: FlowRow): boolean {
  return TROUBLE_KINDS.test(row.kind) || TROUBLE_STATES.test(stateOfRow(row)) || row.arrows.some(({ isLost }) => isLost)
}

/** `/web × 3`, or `/web v2` during an upgrade. With `countsOne`, one instance of several is `/web × 1`. */
export function tasksText(phrases: Phrases, row: FlowRow, tasks: readonly Task[], countsOne = false): string {
  if (!tasks.every(({ app }) => app)) return phrases.tasks(tasks)
  const ordinal = firstRecordOf(row)
  const nameOf = (task: Task): string => `${phrases.appOf(task)} ${versionLabel(task, ordinal)}`.trim()
  const names = [...groupBy(tasks, nameOf)].map(([name, group]) => {
    const count = instanceCount(group)
    const isCounted = count > 1 || (countsOne && (stepAt(group[0].workload.counts, ordinal)?.wanted ?? 0) > 1)
    return isCounted ? `${name} × ${phrases.words.number(count)}` : name
  })
  return phrases.truncatedList(names)
}

/** The check that the tasks of a status row have yet to pass, although they are running. */
export function awaitedCheckOf(run: RunIndex, row: FlowRow): 'healthy' | 'ready' | null {
  if (stateOfRow(row) !== 'TASK_RUNNING') return null
  const results = tasksOfRow(run, row).map((task) => checkResultsUntil(task, row.last))
  return results.every((result) => result?.current === 'unchecked') ? (results[0]?.goal ?? null) : null
}

/** The result of a row's checks. A task with a readiness check passes only when it is `ready`. */
export function checkResultOf(run: RunIndex, row: FlowRow): CheckKind | 'ready' | 'recovered' {
  if (row.kind === 'checkFails' || row.kind === 'unhealthy' || row.kind === 'recovered') return row.kind
  const [task] = tasksOfRow(run, row)
  return (task && checkResultsUntil(task, row.last)?.goal) ?? 'healthy'
}

/** The values for the placeholders of the Overview's texts about a row. */
export function textParamsOf(run: RunIndex, phrases: Phrases, row: FlowRow) {
  const tasks = tasksOfRow(run, row)
  const isAboutFramework = /^(?:subscribe|framework|abdicates|restarted)/.test(row.kind)
  const scheduler = phrases.framework(row.framework ?? '')
  const components = phrases.namesOrCount(row.lanes, isAboutFramework ? 'frameworks' : 'agents')
  const instances = instanceCount(tasks)
  const countsHosts = row.kind === 'pull' || row.kind === 'fetch'
  const moment = momentOfRecord(run, firstRecordOf(row))
  const isEnd = row.kind === 'kill' || (row.kind === 'status' && stateOfRow(row) !== 'TASK_RUNNING')
  const part = isEnd ? partOfApp(phrases, tasks, moment) : null
  const subject = tasks.length > 0 && (part ?? instancesAsSubject(phrases, tasks, moment.ordinal))
  const hasVersion = tasks.some((task) => versionLabel(task, moment.ordinal))
  return {
    scheduler,
    agents: phrases.agentOrCount(row.lanes),
    what: part && !hasVersion ? part : tasksText(phrases, row, tasks, isEnd || row.kind === 'status'),
    name: phrases.appOf(tasks[0]),
    who: subject || components || scheduler,
    count: (countsHosts ? 0 : instances) || row.lanes.length || row.records.length,
    state: phrases.tOrEmpty(`state.${stateOfRow(row)}`),
    image: tasks[0]?.image ?? '',
  }
}

/** A few words for a decline's cause. With `isShort`, they fit a narrow host on two lines. */
function declineText(words: MomentWords, reason: DeclineReason | null, isShort: boolean): string {
  const { t } = words.with('flow')
  if (!reason) return t('verdict.declined')
  if (reason.kind === 'idle') return t(isShort ? 'verdict.unneeded.short' : 'verdict.unneeded')
  if (words.hidesCauses) return t('verdict.declined')
  if (reason.kind === 'backoff') return new Phrases(words).t('lack.backoff')
  if (reason.isOldVersion) {
    const { isOldVersion: _isOldVersion, ...misfit } = reason
    return isShort ? t('verdict.oldVersion.short') : t('verdict.oldVersion', { why: declineText(words, misfit, false) })
  }
  if (isShort && reason.needed === 'hostname:UNIQUE') return t('verdict.hasOne.short')
  if (isShort && reason.reason === 'UnfulfilledConstraint') return t('verdict.constraint')
  return misfitText(words, reason) || t('verdict.declined')
}

function acceptText(words: Words, reason: AcceptReason | null, isShort: boolean): string {
  const { t } = words.with('flow')
  if (!reason) return t('verdict.accepted')
  if (reason.kind === 'volume') return t('verdict.volume')
  if (reason.kind !== 'constraint') return t(`verdict.${reason.kind}${isShort ? '.short' : ''}`)
  const { field, operator } = reason
  if (operator === 'UNIQUE' && field.endsWith('hostname')) return t(`verdict.onePerHost${isShort ? '.short' : ''}`)
  const rule = ['UNIQUE', 'GROUP_BY', 'MAX_PER'].includes(operator) ? 'spread' : 'allowed'
  return t(`verdict.${rule}${isShort ? '.short' : ''}`, { field })
}

/** `subject`: the app or job that the verdict is about; empty if there is none. */
export function verdictText(run: RunIndex, words: Words, row: FlowRow, verdict: Verdict, isShort = false) {
  if (verdict.isAccepted) {
    const subject = tasksText(new Phrases(words, run.scenario), row, tasksOfRow(run, row, verdict.tasks))
    return { subject, reason: acceptText(words, verdict.reason, isShort) }
  }
  const id = verdict.reason && verdict.reason.kind !== 'idle' ? verdict.reason.subject : ''
  const subject = id && new Phrases(words, run.scenario).nameOf({ id, framework: row.framework ?? '' })
  return { subject, reason: declineText(words, verdict.reason, isShort) }
}

/** For several apps that decline an offer for the same cause, but may lack different amounts. */
export function sharedDeclineText(words: MomentWords, verdicts: readonly Verdict[], isShort: boolean): string {
  const reasons = verdicts.map((verdict) => (verdict.isAccepted ? null : verdict.reason))
  const [first = null] = reasons
  const texts = unique(reasons.map((reason) => declineText(words, reason, isShort)))
  if (texts.length === 1 || first?.kind !== 'misfit') return texts[0] ?? ''
  if (first.isOldVersion) return declineText(words, first, true)
  const lack = words.with('arrows').maybe(first.reason, {}, texts[0] ?? '')
  return isShort ? words.with('flow').maybe(`verdict.${first.reason}`, {}, lack) : lack
}

/** The reason for a row of declines that has no tags. Empty unless all its hosts and apps have the same. */
function commonReason(run: RunIndex, words: MomentWords, phrases: Phrases, row: FlowRow): string {
  const reasons = row.verdicts.map(({ reason }) => {
    if (reason?.kind !== 'misfit')
      return reason ? phrases.t(reason.kind === 'idle' ? 'lack.placed' : 'lack.backoff') : ''
    const lack = words.with('arrows').maybe(reason.reason, {}, '')
    return lack && reason.isOldVersion ? phrases.t('lack.oldVersion', { lack }) : lack
  })
  if (hasTags(row) || words.hidesCauses || unique(reasons).length !== 1) return ''
  const onePerOffer = [...new Map(row.verdicts.map((verdict) => [verdict.id, verdict])).values()]
  return onePerOffer.some((verdict) => omittedAppCount(run, row, verdict) > 0) ? '' : (reasons[0] ?? '')
}

export function explainTurn(words: Words, { order }: Turn): OrderExplanation {
  return explainOrder({ phrases: new Phrases(words), shareText: (share) => shareText(words, share) }, order)
}

/** `lower share, 0% < 20%`. Empty if no shares were compared. */
function shareReason(words: Words, { kind }: FlowRow, { order }: Turn, isShort: boolean): string {
  const compared = comparedShares(order)
  if (!compared) return ''
  const { t } = words.with('flow')
  const own = shareText(words, compared.own)
  const other = shareText(words, compared.other)
  if (compared.isTie) return t('turn.tie', { figures: `${own} = ${other}` })
  if (own === other) return t('turn.close')
  const reason = t(compared.isWeighted && !isShort ? 'turn.weighted' : 'turn.share', { figures: `${own} < ${other}` })
  // Neither a row nor a box shows the offers behind the launch of a background job.
  return kind === 'launch' && compared.hasOffers ? t('turn.withOffers', { reason }) : reason
}

/** Why the scheduler got an offer, in a few words. Empty unless schedulers competed for it. */
export function turnReason(words: Words, row: FlowRow, isShort = false): string {
  const { turn } = row
  if (!turn) return ''
  const byShare = shareReason(words, row, turn, isShort)
  if (byShare) return byShare
  const { t, maybe } = words.with('flow')
  const phrases = new Phrases(words)
  const { by, figures } = explainTurn(words, turn)
  const { skipped } = rivalsOf(turn.order)
  const others = phrases.namesOrCount(
    skipped.map(({ framework }) => framework),
    'frameworks',
  )
  const params = { figures, others, who: phrases.framework(turn.order.entries[turn.order.winner]?.framework ?? '') }
  const isFirstToAsk = by === 'alone' && turn.order.entries.some(({ skipReason }) => skipReason === 'Suppressed')
  const general = t(isFirstToAsk ? 'turn.first' : `turn.${by}`, params)
  return by === 'skip' && skipped.length === 1 ? maybe(`turn.skip.${skipped[0]?.skipReason}`, params, general) : general
}

function repeatLabel(run: RunIndex, words: MomentWords, phrases: Phrases, row: FlowRow, cursor: number): string {
  const { t } = words.with('flow')
  const count = Math.max(1, ordinalsUntil(row.rounds, cursor).length)
  if (row.key !== NO_CPUS)
    return phrases.withDetail(t('label.repeat', { count }), commonReason(run, words, phrases, row))
  return t(words.hidesCauses ? 'label.repeat' : 'label.noCpus', { count })
}

function statusLabel(run: RunIndex, words: Words, row: FlowRow, params: ReturnType<typeof textParamsOf>): string {
  const phrases = new Phrases(words)
  if (stateOfRow(row) === 'hadDied') return phrases.t(params.name ? 'short.hadDied.app' : 'short.hadDied', params)
  const awaited = awaitedCheckOf(run, row)
  return awaited ? words.with('flow').t(`label.awaits.${awaited}`, params) : phrases.t('row.status', params)
}

/** For a `filtered` row, whose key is the id of its app or job. */
export function waitingText(run: RunIndex, words: Words, { key: id, framework }: FlowRow): string {
  const name = new Phrases(words, run.scenario).nameOf({ id, framework: framework ?? '' })
  return words.with('flow').t('label.waiting', { name })
}

function filteredLabel(run: RunIndex, words: MomentWords, row: FlowRow): string {
  const label = waitingText(run, words, row)
  const [filter] = words.hidesCauses ? [] : filtersOfRow(run, row)
  return filter ? words.with('flow').t('label.filtered', { label, time: filterEndText(words, filter) }) : label
}

function noOffersLabel(run: RunIndex, words: MomentWords, row: FlowRow): string {
  const { t } = words.with('flow')
  const phrases = new Phrases(words)
  const cause = words.hidesCauses ? null : causeOfNoOffers(run, row)
  if (!cause) return t('label.noOffers')
  const params = { who: phrases.namesOrCount(cause.who, 'frameworks'), count: cause.who.length }
  return phrases.withDetail(t('label.noOffers'), t(`noOffers.${cause.kind}`, params))
}

/** Marathon also relaunches a command that exits with 0, but that is no failure. */
export function crashCountText(words: Words, crashes: readonly Crash[]): string {
  const haveFinished = crashes.every(({ end }) => end.end.cause === 'finished')
  return words.with('flow').t(haveFinished ? 'loop.finishes' : 'loop.failures', { count: crashes.length })
}

/** The two lines of a crash loop's row, with the failures up to the cursor. */
export function crashLoopTexts(run: RunIndex, words: MomentWords, row: FlowRow, cursor: number) {
  const { t } = words.with('flow')
  const phrases = new Phrases(words, run.scenario)
  const [task] = tasksOfRow(run, row) as readonly [Task]
  // The scheduler sets its delay just after it has heard of a failure.
  const endMs = run.timeOf(row.rounds.at(-1) ?? row.last) + TRANSIT_MS
  const ordinal = Math.max(row.stop, Math.min(cursor, run.trace.ordinalAt(endMs)))
  const crashes = crashesOfVersion(run, task, ordinal)
  const delayOf = (crash?: Crash): number => (crash ? delayAfter(run, crash, ordinal) : 0)
  const newest = crashes.findLast((crash) => delayOf(crash) > 0)
  const delays = unique([delayOf(crashes[0]), delayOf(newest)].filter(Boolean).map((ms) => phrases.duration(ms)))
  const name = tasksText(phrases, row, [task])
  const failures = crashCountText(words, crashes)
  return {
    name,
    crashes,
    title: t('loop.title', { scheduler: phrases.framework(task.framework), name }),
    detail:
      delays.length > 0 && !words.hidesCauses ? t('loop.delay', { failures, delays: delays.join(' → ') }) : failures,
  }
}

/** The offer of one host is named after it, and several are counted. */
function offersLabel(words: Words, kind: 'offer' | 'accept' | 'decline', row: FlowRow): string {
  const { t } = words.with('flow')
  const count = unique([...row.offers, ...row.verdicts].map(({ id }) => id)).length
  const agents = new Phrases(words).agents(row.lanes)
  return row.lanes.length === 1 ? t(`label.${kind}`, { agents }) : t(`label.${kind}.several`, { count })
}

function plainLabel(run: RunIndex, words: Words, row: FlowRow, cursor: number): string {
  const { t } = words.with('flow')
  const phrases = new Phrases(words, run.scenario)
  const params = textParamsOf(run, phrases, row)
  switch (row.kind) {
    case 'ping':
      return words
        .with('contents')
        .t('pings.open', { number: row.key, parts: run.scenario.master.maxAgentPingTimeouts })
    case 'repeat':
      return repeatLabel(run, words, phrases, row, cursor)
    case 'checkFails':
    case 'unhealthy':
    case 'healthy':
      return checkResultOf(run, row) === 'ready' ? t('label.ready', params) : phrases.t(`row.${row.kind}`, params)
    case 'filtered':
      return filteredLabel(run, words, row)
    case 'noOffers':
      return noOffersLabel(run, words, row)
    case 'crashLoop': {
      const { title, detail } = crashLoopTexts(run, words, row, cursor)
      return phrases.withDetail(title, detail)
    }
    case 'restarted':
    case 'recovered':
      return t(`label.${row.kind}`, params)
    case 'offer':
      return offersLabel(words, 'offer', row)
    case 'decline':
      return phrases.withDetail(offersLabel(words, 'decline', row), commonReason(run, words, phrases, row))
    case 'accept':
      return row.tasks.length > 0 ? offersLabel(words, 'accept', row) : phrases.t('row.reserve', params)
    case 'status':
      return statusLabel(run, words, row, params)
    default:
      return phrases.tOrEmpty(`short.${row.kind}`, params) || phrases.tOrEmpty(`row.${row.kind}`, params)
  }
}

/** For every row but an action's, which is labelled like the action. */
export function rowLabel(run: RunIndex, words: Words, row: FlowRow, cursor: number): string {
  const { t } = words.with('flow')
  const label = new Phrases(words).withDetail(plainLabel(run, words, row, cursor), turnReason(words, row))
  const count = row.kind === 'ping' ? 0 : row.arrows.filter(({ isLost }) => isLost).length
  if (count > 0) return t(count < row.arrows.length ? 'label.someLost' : 'label.lost', { label, count })
  const isLate = row.records.some((i) => run.isSent(i) && (run.trace.due[i] as number) - run.timeOf(i) > LATE_MS)
  return isLate ? t('label.late', { label }) : label
}
