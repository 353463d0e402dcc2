/**
 * Prints a census, for every status. The count is that of the instances that really serve. Each unusual group has a
 * clause, which must directly follow the sentence with the count:
 *
 *     countText        6 serving instead of 4
 *     countStatement   /web has 6 instances serving, but should have 4
 *     censusClauses    2 of them are on agent-2, which the master cannot reach.
 */
import type { Findings, Why } from '#model/explanation.ts'
import { type CensusGroup, type Headcount, oldServingCount, versionsBeforeRollback } from '#model/headcount.ts'
import { agentsText, censusTranslator } from './factText.ts'
import { frameworkName } from './names.ts'
import type { NamingFormats } from './whyText.ts'

/** Sentences round times to tenths of a second. */
const SAME_TIME_MS = 50

export interface Status extends Headcount {
  /** Null for an app that no scheduler has. */
  readonly framework: string | null
  /** A batch framework has tasks, which run. It does not want a lost task stopped, so it has no surplus. */
  readonly isBatch: boolean
  /** Whether the scheduler has yet to hear that one of the counted instances is running. */
  readonly hasUnreported?: boolean
  /** Whether the old instances differ from the new ones only by a restart. */
  readonly isRestart?: boolean
  /** What an outside scheduler wants and counts is unknown. */
  readonly isOutside?: boolean
}

type Cause = Pick<Findings, 'why' | 'facts'>
type Dated = (count: string) => string

export function statusIn({ instances: { serving, wanted }, census, scheduler }: Findings): Status {
  return withoutForgottenTasks({
    serving,
    wanted,
    groups: census.groups,
    framework: scheduler,
    isBatch: census.isBatch,
    isOutside: census.outside !== undefined,
  })
}

/** A forgotten instance still serves its app's clients, but a forgotten task does not count towards its job. */
export function withoutForgottenTasks<S extends Status>(status: S): S {
  const forgotten = status.isBatch && status.groups.find(({ kind }) => kind === 'forgotten')
  return forgotten ? { ...status, serving: status.serving - forgotten.count } : status
}

/** "2 of 5 running", "3 of 3 serving, 2 old and 1 new". `dated` adds a time. */
export function countText(words: NamingFormats, status: Status, dated: Dated = String): string {
  const { serving, wanted } = status
  const count = censusTranslator(words)(`census.${formOf(status)}`, { serving, wanted })
  return withVersions(words, status, dated(count))
}

function formOf(status: Status) {
  const { serving, wanted, groups, isBatch } = status
  if (status.isOutside) return 'tasks'
  const isOnlyUnreported = status.hasUnreported && (isBatch || groups.every(({ kind }) => kind === 'uncounted'))
  if (isOnlyUnreported && serving <= wanted) return 'started'
  if (isBatch) return serving > wanted ? 'tasks' : 'running'
  if (serving <= wanted) return groups.length > 0 ? 'serving' : 'running'
  if (wanted === 0) return 'unwanted'
  // An upgrade may exceed the wanted number on purpose.
  return isUpgradeSurplus(status) ? 'upgrading' : 'surplus'
}

const isUpgradeSurplus = ({ groups }: Status): boolean => groups.some(({ kind }) => kind === 'old')

/** "/web has 2 of 2 instances serving", without a full stop. `dated` adds a time. */
export function countStatement(words: NamingFormats, status: Status, name: string, dated: Dated = String): string {
  const say = censusTranslator(words)
  const { serving, wanted, isBatch } = status
  const omitsWanted = serving > wanted || status.isOutside
  const key = `census.has${isBatch ? 'Tasks' : ''}${omitsWanted ? '.count' : ''}`
  const count = say(key, { name, serving, wanted, count: omitsWanted ? serving : wanted })
  const all = withVersions(words, status, dated(count))
  const form = formOf(status)
  return form === 'surplus' || form === 'unwanted' ? say(`census.but.${form}`, { all, wanted }) : all
}

function withVersions(words: NamingFormats, status: Status, all: string): string {
  const old = oldServingCount(status)
  if (old === 0 || status.wanted === 0) return all
  const newest = status.serving - old
  const versions = versionsBeforeRollback(status)
  if (versions.length > 0) {
    const params = { all, old, count: versions.length, versions: words.list(versions.map(String)) }
    return censusTranslator(words)(newest === 0 ? 'census.allOnVersion' : 'census.someOnVersion', params)
  }
  const allOld = status.isRestart ? 'census.noneRestarted' : 'census.allOld'
  return censusTranslator(words)(newest === 0 ? allOld : 'census.someOld', { all, old, newest })
}

/** Causes that hold although the scheduler is not trying to launch an instance. */
const NO_LAUNCH: ReadonlySet<Why | null> = new Set([
  null,
  'NotDeployed',
  'SchedulerGone',
  'MasterGone',
  'MasterUnreachable',
  'DeploymentWaits',
  'NotRescheduled',
  'Unreachable',
  'KillUnanswered',
  'OldVersion',
])

/** Whether the scheduler waits for a launch only because it has given up on instances that still serve. */
export function awaitsReplacement(status: Status, { why, facts }: Cause): boolean {
  if (status.isBatch || status.serving < status.wanted || NO_LAUNCH.has(why) || facts.check === 'cutOff') return false
  const [first, ...others] = status.groups.filter(({ kind }) => kind !== 'unready' && kind !== 'stranded')
  return first?.kind === 'cutOff' && !first.old && others.length === 0 && facts.how !== 'unscheduled'
}

/** Whether the sentence of the cause says all that there is to say about a group. */
function isNamedBy({ why, facts }: Cause, { kind, count, old, reach }: CensusGroup): boolean {
  if (count !== (facts.count ?? 1) || old || reach) return false
  if (kind === 'stopping') return why === 'KillUnanswered' && facts.check !== 'ended' && facts.check !== 'cutOff'
  if (kind === 'uncounted' && why === 'Starting') return facts.how === 'started'
  const isAboutCheck = (why === 'Unhealthy' || why === 'NotReady') && facts.check !== 'ended'
  return isAboutCheck && (kind === 'unready' || kind === 'sick' || kind === 'uncounted')
}

/** A sentence for each unusual group, unless the `cause` that follows is about that very group. */
export function censusClauses(words: NamingFormats, status: Status, cause?: Cause): readonly string[] {
  const isReplacing = cause !== undefined && awaitsReplacement(status, cause)
  return withMergedVersions(status.groups)
    .filter((group) => group.kind !== 'old' && !(cause && isNamedBy(cause, group)))
    .filter((group) => !(status.isOutside && group.kind === 'uncounted'))
    .map((group) => clauseOf(words, status, group, isReplacing))
}

/** Old and new instances that serve behind the same cut share a sentence. The count has their versions. */
function withMergedVersions(groups: readonly CensusGroup[]): readonly CensusGroup[] {
  return groups.flatMap((group) => {
    const isPeer = (other: CensusGroup): boolean =>
      other !== group && other.kind === 'cutOff' && other.reach === group.reach
    const peer = group.kind === 'cutOff' && groups.find(isPeer)
    if (!peer) return group
    const agents = [...new Set([...group.agents, ...peer.agents])]
    return group.old ? [] : { ...group, count: group.count + peer.count, agents }
  })
}

function clauseOf(words: NamingFormats, status: Status, group: CensusGroup, isReplacing: boolean): string {
  const say = censusTranslator(words)
  const { kind, count, agents, reach, check, end, fromMs = 0, toMs = 0 } = group
  const params = {
    count,
    agents: agentsText(words, agents),
    framework: status.framework === null ? say('census.scheduler') : frameworkName(status.framework),
    ...(status.isOutside && { framework: say('census.master') }),
    some: say(`census.${servingSubjectOf(status, group)}`, { count }),
    instances: say(`census.${otherSubjectOf(status, group)}`, { count }),
    reach: say(`census.reach.${reach ?? 'cut'}`, { count: agents.length }),
    when: say(toMs - fromMs < SAME_TIME_MS ? 'census.endedAt' : 'census.endedBetween', {
      from: words.number(fromMs / 1000, 1),
      at: words.number(toMs / 1000, 1),
    }),
  }
  if (end) {
    const key = group.unreachable ? 'census.unreachable' : 'census.counted'
    return say(key, { ...params, end: say(`census.end.${end}`, params) })
  }
  if (kind === 'forgotten' && status.isBatch) return say('census.forgottenTasks', params)
  if (kind === 'cutOff' && isReplacing) return say('census.cutOff.replaced', params)
  if (kind !== 'unready' && kind !== 'sick') return say(`census.${kind}`, params)
  const state = say(`census.state.${check ?? 'sick'}`)
  return say(reach ? 'census.notServing.cutOff' : 'census.notServing', { ...params, state })
}

/** For a group that is a part of the count: "Both are", "2 of them are". */
function servingSubjectOf(status: Status, { count, old, versions }: CensusGroup) {
  if (count < status.serving) return old && !versions && oldServingCount(status) < status.serving ? 'someOfOld' : 'some'
  if (count === 1) return status.isBatch ? 'onlyTask' : 'only'
  return count === 2 ? 'both' : 'all'
}

/** For a group that is not: "2 other instances". */
function otherSubjectOf(status: Status, { old, versions, end }: CensusGroup) {
  const isOther = status.serving > 0 && !end
  if (status.isBatch) return isOther ? 'otherTasks' : 'someTasks'
  if (old && !versions) return 'oldInstances'
  if (!old && status.groups.some((group) => group.old)) return 'newInstances'
  return isOther ? 'otherInstances' : 'instances'
}
