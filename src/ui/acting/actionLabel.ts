/** Labels of user actions (such as crashing an agent), for menus and as names of the forked runs that they create. */
import { processIdOf, type WithActions } from '#model/bcs/processIds.ts'
import type { Params, Words } from '#content/locales/words.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { actsOnLaunches } from '#model/actions/traits.ts'
import type { LaunchScope } from '#model/launchFaults.ts'
import { podOfAction } from '#model/marathon/podDocument.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { appName, idsOfAction, qualifiedAppName, type WithApps } from '#facts/trace/appName.ts'
import { hostGroupName } from '#narration/cluster/hostGroups.ts'
import { Phrases } from '#narration/text/phrases.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { componentName, frameworkName } from '../widgets/names.ts'
import { actionName } from '../wording/actionName.ts'

function launchScopeName({ agent, framework, app }: LaunchScope): string {
  if (app !== undefined) return app
  if (framework === undefined) return agent ?? '*'
  return agent === undefined ? frameworkName(framework) : qualifiedAppName(framework, agent)
}

/** Name of the component, app or message that an action affects. The most specific of its keys is tested first. */
function subjectOf(words: Words, draft: ActionDraft, scenario: WithActions): string {
  if (actsOnLaunches(draft)) return launchScopeName(draft)
  if (draft.do === 'setWeight' || draft.do === 'setQuota') return draft.role
  if (draft.do === 'submitGroup') return String(draft.group['id'] ?? '/')
  if (draft.do === 'stopJob') return draft.job
  if (draft.do === 'loseMessage' || draft.do === 'deliverAt') return draft.name ?? words.t('act.message')
  if ('from' in draft) return ('name' in draft ? draft.name : undefined) ?? words.t('act.message')
  if ('task' in draft) return componentName(words, `task:${draft.task}`)
  if ('executor' in draft) return componentName(words, `executor:${draft.executor}`)
  if ('process' in draft)
    return typeof draft.process === 'string'
      ? draft.process
      : (processIdOf(scenario, draft.framework, draft.process) ?? '')
  if ('tasks' in draft) return words.series(draft.tasks.map(({ id }) => id))
  if ('app' in draft) return typeof draft.app === 'string' ? draft.app : String(draft.app['id'] ?? '')
  if ('agent' in draft) return typeof draft.agent === 'string' ? draft.agent : draft.agent.id
  return 'framework' in draft ? frameworkName(draft.framework) : ''
}

function linkEndNames(words: Words, draft: ActionDraft): Params {
  const between = 'between' in draft ? draft.between : undefined
  const [a, b] = 'from' in draft ? [draft.from, draft.to] : (between ?? [])
  return a === undefined || b === undefined ? {} : { a: componentName(words, a), b: componentName(words, b) }
}

/** `params`: values for the label's placeholders (`content/locales/en/actions.ts`). */
export function formatActionLabel(words: Words, name: ActionName, params: Params): string {
  return words.maybe(`actionLabel.${name}`, params, actionName(words, name))
}

/** Only with the action's `scenario` are BCS processes of one name, or two frameworks' apps of one id, told apart. */
export function actionLabel(words: Words, draft: ActionDraft, scenario: WithApps = {}): string {
  const pod = podOfAction(draft)
  const subject = pod ? String(pod['id'] ?? '') : subjectOf(words, draft, scenario)
  const framework = 'framework' in draft ? draft.framework : undefined
  const ids = idsOfAction(scenario, { ...draft, atMs: 0 })
  const name = framework ? appName(scenario, framework, subject, ids) : subject
  if (pod && draft.do === 'request')
    return formatActionLabel(words, draft.method === 'POST' ? 'submitApp' : 'updateApp', { name })
  if (draft.do === 'request') return maskCredentials(`${draft.method} ${draft.path}`)
  if (draft.do === 'restartScheduler' && draft.takeover === true) return words.t('act.takeover', { name })
  if (draft.do === 'setWeight' && draft.weight !== undefined)
    return words.t(name === '*' ? 'act.defaultWeight' : 'act.weight', { name, weight: draft.weight })
  if (draft.do === 'setHealth' && draft.healthy) return words.t('actionLabel.setHealth.yes', { name })
  if (draft.do === 'cancelDeployment' && draft.force !== true) return words.t('act.rollBack', { name })
  if (draft.do === 'healLink' && draft.between.includes('master')) {
    const peer = draft.between.find((end) => end !== 'master')
    if (peer) return words.t('act.reconnect', { name: componentName(words, peer) })
  }
  return formatActionLabel(words, draft.do, {
    name,
    ...linkEndNames(words, draft),
    ...('instances' in draft ? { count: draft.instances } : {}),
    ...('byMs' in draft ? { by: words.duration(draft.byMs) } : {}),
    ...('deliverMs' in draft ? { s: words.seconds(draft.deliverMs) } : {}),
  })
}

/** The label of one action on all hosts of a group, whose `name` is `rack a` or `4 hosts`. */
export function groupActionLabel(words: Words, draft: ActionDraft, name: string): string {
  if (draft.do === 'cutLink') return words.with('caption').t('cutLink', { name })
  return draft.do === 'healLink' ? words.t('act.reconnect', { name }) : formatActionLabel(words, draft.do, { name })
}

/** Names the hosts as the diagram does. */
export function hostsActionLabel(
  words: Words,
  draft: ActionDraft,
  moment: Pick<TraceMoment, 'scenario' | 'at'>,
  hosts: readonly string[],
): string {
  return groupActionLabel(words, draft, hostGroupName(new Phrases(words), moment, hosts).name)
}
