/** Builds the marks on the timeline's ruler: the actions, the frameworks that start late, and the user's markers. */
import { once } from '#base/once.ts'
import { actsOn, TRAITS } from '#model/actions/traits.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { startsLate } from '#model/scenario/timedEntries.ts'
import { groups } from 'd3'
import { changedFields, isRollback, isUpgrade } from '#facts/history/changes.ts'
import { stepsUntil } from '#facts/history/steps.ts'
import type { UserAction } from '#facts/history/types.ts'
import { aimedAt, hostGroupName } from '#narration/cluster/hostGroups.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { Phrases } from '#narration/text/phrases.ts'
import type { ChapterLog } from '#narration/chapters/scan/types.ts'
import type { ItemText, Mark, SeenRun } from './types.ts'

const MAX_NAMED_FIELDS = 3

/** The chapters of actions, by their records. Only actions at one time can share one, so other runs need no scan. */
function chaptersByAction(run: SeenRun, actions: readonly UserAction[]): ReadonlyMap<number, ChapterLog> {
  if (actions.every(({ atMs }, k) => atMs !== actions[k - 1]?.atMs)) return new Map()
  const { chapters } = scanOf(run.trace, run.scenario)
  const shown = chapters.filter(({ origin, firstOrdinal }) => origin === 'action' && firstOrdinal <= run.ordinal)
  return new Map(shown.flatMap((chapter) => chapter.actionOrdinals.map((ordinal) => [ordinal, chapter])))
}

/** The same action on several hosts has one mark. */
function eventMarks(run: SeenRun): readonly Mark[] {
  const actions = stepsUntil(run.history.actions, run.ordinal)
  const chapters = chaptersByAction(run, actions)
  const ordinalOf = (index: number): number => (actions[index] as UserAction).ordinal
  const events = groups(actions.keys(), (index) => chapters.get(ordinalOf(index))?.firstOrdinal ?? ordinalOf(index))
  return events.map(([ordinal, indexes]): Mark => {
    const first = indexes.find((index) => ordinalOf(index) === ordinal) as number
    const { action, atMs } = actions[first] as UserAction
    return {
      variant: TRAITS[action.do].kind === 'fault' ? 'fault' : 'action',
      fromMs: atMs,
      ordinal,
      text: once(() => actionText(run, first, chapters.get(ordinal)?.subjectsAt(run.ordinal) ?? [])),
      source: { list: 'actions', indexes },
    }
  })
}

export function actionMarks(run: SeenRun): readonly Mark[] {
  const markers = run.markers.map(({ at, ordinal, name }): Mark => ({
    variant: 'marker',
    fromMs: at,
    ordinal,
    text: () => ({ labels: [name], detail: name }),
  }))
  return [...eventMarks(run), ...frameworkMarks(run), ...markers].sort((a, b) => a.fromMs - b.fromMs)
}

function frameworkMarks({ scenario, trace, at, words, names }: SeenRun): readonly Mark[] {
  return scenario.frameworks.flatMap((framework, index): Mark | [] => {
    const { id, startAtMs: fromMs } = framework
    if (!startsLate(framework) || fromMs > at) return []
    const what = words.t('mark.framework', { name: names.component(id) })
    const text = (): ItemText => ({ labels: [what, names.component(id)], detail: what })
    return {
      variant: 'action',
      fromMs,
      ordinal: trace.ordinalAt(fromMs),
      text,
      source: { list: 'frameworks', indexes: [index] },
    }
  })
}

/** `labels` are alternatives, longest first: the timeline draws the first that fits. */
function actionText(run: SeenRun, actionIndex: number, hosts: readonly string[]): ItemText {
  const { action, atMs } = run.history.actions[actionIndex] as UserAction
  const group = hosts.length > 1 && hostGroupName(new Phrases(run.words), { scenario: run.scenario, at: atMs }, hosts)
  const what = run.names.action(group ? aimedAt(action, group.name) : action)
  if (action.impossible !== undefined) {
    const noEffect = run.words.t('mark.noEffect', { what })
    return { labels: [noEffect], detail: noEffect }
  }
  const event = taskEventText(run, run.history.actions[actionIndex] as UserAction)
  if (event) return { labels: [event], detail: event }
  const appId = action.do === 'submitApp' ? action.app['id'] : undefined
  const [job, otherJob] = action.do === 'submitTasks' ? action.tasks : []
  const other = job && !otherJob ? job.id : run.words.t('mark.short.submit')
  // Of an id with groups, the last part tells most.
  const short = typeof appId === 'string' ? `/${appId.split('/').at(-1)}` : other
  const labels = TRAITS[action.do].kind === 'launch' ? [what, short] : [what]
  return versionText(run, actionIndex) ?? { labels, detail: what }
}

/** What happens inside a task is named as in its chapter, "An instance of /api fails"; null for other actions. */
function taskEventText({ history, words }: SeenRun, { action, ordinal }: UserAction): string | null {
  if (!actsOn(action, 'task') || !('task' in action) || action.do === 'crashExecutor') return null
  const phrases = new Phrases(words)
  const id = String(action.task)
  const app = history.tasksWithId(id, ordinal).at(-1)?.app ?? history.workload(canonicalPath(id))?.id
  const task = app ? phrases.t('anInstanceOf', { name: app }) : phrases.t('task', { id, count: 1 })
  const variant = action.do === 'setHealth' && action.healthy ? '.yes' : ''
  return phrases.capitalize(phrases.tOrEmpty(`do.${action.do}${variant}`, { task }))
}

/** The text of an update or rollback, with the version which it made; null for other actions. */
function versionText({ history, words, ordinal: lastSeenOrdinal }: SeenRun, actionIndex: number): ItemText | null {
  const { action, ordinal: actionOrdinal } = history.actions[actionIndex] as UserAction
  if (action.do !== 'updateApp' && action.do !== 'cancelDeployment') return null
  const name = canonicalPath(String(typeof action.app === 'string' ? action.app : action.app['id']))
  const versions = history.workload(name, action.framework)?.versions ?? []
  // We take the first version after the action, unless the next action came before it. Ordinals are record indexes.
  const version = versions.find(({ ordinal }) => ordinal >= actionOrdinal)
  const nextActionOrdinal = history.actions[actionIndex + 1]?.ordinal ?? Infinity
  if (!version || version.ordinal > Math.min(lastSeenOrdinal, nextActionOrdinal)) return null
  const { number } = version
  const cause = isRollback(version) ? 'rollback' : version.cause
  if (cause !== 'update' && cause !== 'rollback') return null
  const kind = cause === 'update' && isUpgrade(version) ? 'upgrade' : cause
  const what = words.t(`mark.${kind}`, { name, n: number })
  const fields = changedFields(version).map((field) => field.name)
  const changes = words.series(fields.slice(0, MAX_NAMED_FIELDS)) + (fields.length > MAX_NAMED_FIELDS ? '…' : '')
  const detail = kind === 'update' && fields.length > 0 ? words.t('mark.changes', { what, changes }) : what
  return { labels: [what, words.t(`mark.short.${kind}`)], detail }
}
