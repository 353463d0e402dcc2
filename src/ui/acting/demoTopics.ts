/**
 * The topics that Try next leads through in “A running cluster”: a lost host, two competing schedulers, a rolling
 * upgrade, and an app that is too big. A topic is skipped if the run has already shown it, or cannot show it now.
 */
import type { Words } from '#content/locales/words.ts'
import { agentOfRunningTask, canDeploy, isStableApp, MAX_EXPERIMENTS } from '#derive/experiments.ts'
import { historyOf } from '#derive/history/history.ts'
import { countStepsUntil, stepAt, stepsUntil } from '#derive/history/steps.ts'
import type { Workload } from '#derive/history/types.ts'
import type { ActionGroup } from '#derive/repairGroups.ts'
import type { UntimedAction } from '#derive/repairs.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { agentsAt, appAt } from '#derive/trace/seriesIndex.ts'
import type { App } from '#store/app.ts'
import { actionMoment } from '#store/playback/selectedRow.ts'
import type { MenuAction } from '../widgets/Menu.tsx'
import { branchNameFromFeatureText } from './branchName.ts'
import type { ExperimentEntry } from './experimentMenu.ts'
import { performGroupAction } from './groupActions.ts'
import { upgradeOf } from './workMenus.ts'

type Actions = () => ActionGroup

/** Slow enough to watch each new instance wait for it. */
const HEALTH_CHECK = { protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 5, intervalSeconds: 5 }
/** One instance at a time. An old one stops first, so that the upgrade also finishes in a full cluster. */
const UPGRADE_STRATEGY = { minimumHealthCapacity: 0.6, maximumOverCapacity: 0 }

function submitApp(id: string, instances: number, mem: number): UntimedAction {
  return { do: 'submitApp', framework: 'marathon', app: { id, cmd: './serve', cpus: 1, mem, instances } }
}

/** Also returns a workload that was destroyed. */
function workloadAt(moment: TraceMoment, id: string): Workload | undefined {
  const workload = historyOf(moment).workload(id)
  return workload && stepAt(workload.counts, moment.ordinal) ? workload : undefined
}

function lostHost(moment: TraceMoment): Actions | null {
  const actions = stepsUntil(historyOf(moment).actions, moment.ordinal)
  const db = workloadAt(moment, '/db')
  if (!db || actions.some(({ action }) => action.do === 'powerOff')) return null
  const agent = agentOfRunningTask([db], moment.ordinal)
  return agent === undefined ? null : () => [{ do: 'powerOff', agent }]
}

function competition(moment: TraceMoment): Actions | null {
  const batch = moment.scenario.frameworks.find(({ id }) => id === 'batch')
  if (batch?.kind !== 'batch' || moment.at < batch.startAtMs || !canDeploy(moment, 'batch')) return null
  if (workloadAt(moment, '/api') || workloadAt(moment, 'train')) return null
  // More tasks than fit at once, so that both schedulers still want offers when the first ones end.
  const count = 4 * agentsAt(moment.trace, moment.ordinal).length
  const tasks = [{ id: 'train', count, cpus: 1, mem: 512, runMs: 12_000 }]
  // With a fourth instance, three hosts would leave no room for the recurring jobs and the upgrade.
  return () => [submitApp('/api', 3, 512), { do: 'submitTasks', framework: 'batch', tasks }]
}

function upgrade(moment: TraceMoment): Actions | null {
  const web = workloadAt(moment, '/web')
  const snapshot = appAt(moment.trace, 'marathon', '/web', moment.ordinal)
  if (!web || !snapshot || !isStableApp(web, moment.ordinal)) return null
  if (stepAt(web.versions, moment.ordinal)?.cause === 'update') return null
  return () => {
    const update = upgradeOf(snapshot, countStepsUntil(web.versions, moment.ordinal) + 1)
    if (update.do !== 'updateApp') return [update]
    return [{ ...update, app: { ...update.app, healthChecks: [HEALTH_CHECK], upgradeStrategy: UPGRADE_STRATEGY } }]
  }
}

function tooBig(moment: TraceMoment): Actions | null {
  return workloadAt(moment, '/cache') ? null : () => [submitApp('/cache', 1, 6144)]
}

/** A topic that has not ended after this time is stuck. A lost host takes about 90 s. */
const TOPIC_MS = 100_000

/** The next topic waits for /db, the job and the upgrade, so that two stories are not told at once. */
function isTopicUnderWay(moment: TraceMoment): boolean {
  const lastActionMs = stepAt(historyOf(moment).actions, moment.ordinal)?.atMs ?? 0
  if (moment.at >= lastActionMs + TOPIC_MS) return false
  const countsOf = (id: string) => stepAt(workloadAt(moment, id)?.counts ?? [], moment.ordinal)
  const db = stepAt(workloadAt(moment, '/db')?.service ?? [], moment.ordinal)
  // The last of the scenario's own launches is that of /db.
  return (
    !db ||
    db.instances < db.expected ||
    Boolean(countsOf('train')?.wanted || countsOf('/web')?.deploying || countsOf('/db')?.deploying)
  )
}

const TOPICS = { lostHost, competition, upgrade, tooBig }
export type Topic = keyof typeof TOPICS

/** The first topic that the demo has yet to show. Cheap enough to be called at every frame. */
export function remainingTopic(page: App): Topic | null {
  if (page.store.getState().base !== 'running-cluster' || page.panels.getState().lesson !== null) return null
  const moment = actionMoment(page)
  if (!canDeploy(moment, 'marathon')) return null
  const topics = Object.keys(TOPICS) as Topic[]
  return topics.find((topic) => TOPICS[topic](moment) !== null) ?? null
}

/** The topic that Try next offers now. */
export function nextTopic(page: App): Topic | null {
  const topic = remainingTopic(page)
  return topic && !isTopicUnderWay(actionMoment(page)) ? topic : null
}

export function topicEntry(page: App, words: Words, topic: Topic): MenuAction {
  const key = `topic.${topic}` as const
  const label = words.with('caption').t(key)
  const run = (): void => {
    const actions = TOPICS[topic](actionMoment(page))
    if (actions) performGroupAction(page, words, actions(), label, branchNameFromFeatureText(words, 'caption', key))
  }
  return { label, isAction: true, run }
}

/** Experiments that any result may suggest. A topic takes their place, also while it waits for its turn. */
const GENERAL_EXPERIMENTS: ReadonlySet<string | undefined> = new Set(['crash', 'cutLink', 'brokenVersion'])

/** The entries of Try next that stay before a topic. */
export function entriesBeforeTopic(entries: readonly ExperimentEntry[]): readonly ExperimentEntry[] {
  return entries.filter(({ experiment }) => !GENERAL_EXPERIMENTS.has(experiment?.kind)).slice(0, MAX_EXPERIMENTS - 1)
}
