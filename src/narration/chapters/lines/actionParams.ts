/**
 * Fills the placeholders in the Overview's texts about an action of the scenario, such as "{agent} crashes". The action
 * begins `chapter`, an episode of the run, whose events we read only up to the playback position, `cursor`.
 */
import { actsOn } from '#model/actions/traits.ts'
import { fieldOf } from '#base/json.ts'
import type { Params } from '#content/locales/words.ts'
import { baseComponentOf } from '#model/roles.ts'
import { shortTaskId } from '../../text/names.ts'
import { capacityText } from '../../text/factText.ts'
import { eventsUntil } from '#facts/history/steps.ts'
import type { OverviewContext } from '../context.ts'
import { endpointsOfAction } from '../scan/actionTargets.ts'
import { appOfAction, groupOfAction } from '../scan/requests.ts'
import type { ActionBody } from '#facts/history/types.ts'
import { aimedAt, hostGroupName } from '../../cluster/hostGroups.ts'

/** The action's own fields, such as `agent`, and readable names for what it acts on. A text uses those that apply. */
export function actionTextParams(context: OverviewContext, first: ActionBody): Params {
  const { phrases, scan, chapter, cursor } = context
  const hosts = chapter.subjectsAt(cursor)
  const group = hosts.length > 1 ? hostGroupName(phrases, scan.traceMomentAt(chapter.firstOrdinal), hosts) : null
  const action = group ? aimedAt(first, group.name) : first
  const ownFields = Object.entries(action).filter(
    (entry): entry is [string, string | number] => typeof entry[1] === 'string' || typeof entry[1] === 'number',
  )
  // For an action on a link or a message: its two ends.
  const [one = '', other = ''] = endpointsOfAction(action).map((end) => endpointName(context, end))
  // The app, or group of apps, that the action is about.
  const id = chapter.workload?.id || appOfAction(action, context.scan.scenario) || groupOfAction(action)
  return {
    ...Object.fromEntries(ownFields),
    name: id ? phrases.nameOf({ id, framework: String(action['framework']) }) : phrases.t('anApp'),
    scheduler: phrases.framework(String(action['framework'])),
    count: group?.count ?? Number(action['instances'] ?? action['count'] ?? 1),
    task: targetTaskText(context, action),
    one,
    other,
    ...specificParams(context, action),
  }
}

/** The placeholders that only certain actions have. */
function specificParams(context: OverviewContext, action: ActionBody): Params {
  const { phrases, cursor, chapter } = context
  if (actsOn(action, 'launches')) {
    const scope = [action['app'], action['framework'], action['agent']]
      .filter((part) => typeof part === 'string')
      .join(', ')
    return { step: phrases.tOrEmpty(`step.${String(action['step'])}`), scope: scope || phrases.t('everywhere') }
  }
  switch (action.do) {
    case 'addAgent':
      return { agent: phrases.agents(chapter.subjectsAt(cursor)), count: chapter.subjectsAt(cursor).length }
    case 'crashExecutor':
      // An executor's id ends in `@AGENT`.
      return { agent: String(action['agent'] ?? action['executor']).replace(/^.*@/, '') }
    case 'call':
      // Any other text in place of the type is redacted.
      return { what: /^[A-Z_]+$/.exec(String(fieldOf(action['call'], 'type')))?.[0] ?? phrases.t('message') }
    case 'loseMessage':
    case 'loseNext':
    case 'duplicateNext':
    case 'delayNext':
      return {
        what: String(action['name'] ?? phrases.t('message')),
        time: phrases.duration(Number(action['byMs'] ?? 0)),
      }
    case 'deliverAt':
      return { at: phrases.timestamp(Number(action['deliverMs'])) }
    case 'scheduleMaintenance':
      return { at: phrases.timestamp(Number(action['startMs'] ?? 0)) }
    case 'setLatency':
      return { latency: [action['latencyMs']].flat().join('–') } // A number, or a range [min, max].
    case 'reserve':
    case 'unreserve':
      return { resources: resourceListText(context, action['resources']) }
    case 'setQuota':
      return {
        guarantees: resourceListText(context, action['guarantees']),
        limits: resourceListText(context, action['limits']),
      }
    default:
      return {}
  }
}

function endpointName({ phrases, scan }: OverviewContext, component: string): string {
  const kind = scan.role(component)
  if (kind === 'master') return phrases.t('master')
  if (component.startsWith('task:')) return shortTaskId(component.slice('task:'.length))
  return kind === 'driver' || kind === 'scheduler' ? phrases.framework(baseComponentOf(component)) : component
}

/** The task that an action has hit (the chapter's first event has it), or else the id that the action names. */
function targetTaskText({ phrases, cursor, chapter }: OverviewContext, action: ActionBody): string {
  const task = eventsUntil(chapter.events, cursor)[0]?.task
  const wasRefused = action.impossible !== undefined
  if (!task || wasRefused) return shortTaskId(String(action['task'] ?? action['executor']))
  return task.app
    ? phrases.t('instanceOf', { name: phrases.appOf(task), agent: task.agent })
    : phrases.t('task', { id: task.id, count: 1 })
}

/** `cpus:2;ports:[80-80]` becomes `2 CPUs, ports:[80-80]`. */
function resourceListText({ phrases }: OverviewContext, resources: unknown): string {
  if (typeof resources !== 'string' || resources === '') return phrases.t('none')
  const isPlainScalar = (part: string): boolean => /^(?:cpus|mem|disk|gpus):[\d.]+$/.test(part)
  return phrases.words.series(
    resources.split(';').map((part) => (isPlainScalar(part) ? capacityText(phrases.words, part) : part)),
  )
}
