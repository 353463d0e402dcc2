/**
 * The way through the lab's own controls to an action. For `crashMaster` it has three stops:
 *
 *     Break it › Crash… › Crash the master
 *
 * A control is found by its label, from the same dictionary entry that the control itself uses.
 */
import type { Words } from '#content/locales/words.ts'
import type { Workload } from '#facts/history/types.ts'
import type { LessonAction } from '#model/lesson/document.ts'
import { formatResources } from '#model/resources.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { submittableKinds } from '#store/session/work.ts'
import { actionLabel } from '#ui/acting/actionLabel.ts'
import { frameworkKindById } from '#ui/acting/supportedActions.ts'
import { frameworkName } from '#ui/widgets/names.ts'
import { appFormControls } from './appFormControls.ts'
import { attributeSelector } from './selectors.ts'

export interface Control {
  readonly selector: string
  /** If given, the element's text or accessible label is one of these. */
  readonly labels?: readonly string[]
  /** If given, the element lies in a fieldset with this legend. */
  readonly legend?: string
  /** For a field of a form: the text that the task asks for. Once the field has it, the next control is marked. */
  readonly wanted?: string
  /** Marked while the field does not exist. */
  readonly fallback?: Control
  /** How the directions call it. They leave out a control without a name. */
  readonly name?: string
}

export interface TaskRoute {
  /** In the order in which they are used. */
  readonly controls: readonly Control[]
  readonly directions: string
  /** The panel that must be open for the first control. */
  readonly panel: 'cluster' | 'timeline' | 'shares' | null
}

interface Page {
  readonly words: Words
  readonly scenario: Scenario
  /** Whether the side panels are tabs of a sheet. */
  readonly hasSheet: boolean
  readonly isFlow?: boolean
  /** Those with a track so far, oldest first. */
  readonly workloads: readonly Workload[]
  /** For an action on a message: the record of the newest such message, whose row has the action in its menu. */
  readonly message?: number
}

const labelled = (selector: string, name: string): Control => ({ selector, name, labels: [name] })
const menuItem = (name: string): Control => labelled('[role=menuitem]:not([data-back])', name)

function routeOf({ words }: Page, controls: readonly Control[], panel: TaskRoute['panel'] = null): TaskRoute {
  const path = controls.flatMap(({ name }) => name ?? []).join(' › ')
  return { controls, panel, directions: words.with('lessons').t('route.path', { path }) }
}

function throughSheet({ words: { t }, hasSheet }: Page, tab: 'apps' | 'cluster' | 'shares'): readonly Control[] {
  const tabButton = labelled('[role=tab]', t(`sheet.${tab}`))
  if (!hasSheet) return tab === 'shares' ? [tabButton] : []
  return [labelled('footer button', t('sheet.apps')), ...(tab === 'apps' ? [] : [tabButton])]
}

type CardAction = 'drainAgent' | 'reactivateAgent' | 'powerOff' | 'restartAgent' | 'cutLink' | 'healLink'

/** Flow has Power off and Restart on a host's box, and the other actions in its popover. */
function onFlowBox(page: Page, agent: string, action: LessonAction): TaskRoute {
  const { words } = page
  const box = attributeSelector('head', agent)
  const label = actionLabel(words, action)
  if (action.do === 'powerOff' || action.do === 'restartAgent') return routeOf(page, [labelled(`${box} button`, label)])
  const menu = labelled('[data-flow] [aria-haspopup]', words.with('flow').t('actions'))
  return routeOf(page, [{ selector: `${box} > button`, name: agent }, menu, menuItem(label)])
}

function onAgentCard(page: Page, agent: string, action: LessonAction & { readonly do: CardAction }): TaskRoute {
  if (page.isFlow) return onFlowBox(page, agent, action)
  const { words } = page
  const button = words.with('cluster').t(`do.${action.do}`)
  const card = attributeSelector('agent-editor', agent)
  return {
    controls: [{ selector: attributeSelector('agent', agent) }, labelled(`${card} button`, button)],
    directions: words.with('lessons').t('route.agent', { agent, button }),
    panel: 'cluster',
  }
}

function inBreakMenu(page: Page, ...entries: readonly Control[]): TaskRoute {
  const menu = { selector: '[data-command=break]', name: page.words.with('lab').t('break') }
  return routeOf(page, [menu, ...entries])
}

function onTrack(page: Page, ...controls: readonly Control[]): TaskRoute {
  if (page.isFlow) return routeOf(page, controls)
  return routeOf(page, [...throughSheet(page, 'apps'), ...controls], page.hasSheet ? null : 'timeline')
}

function trackMenu({ words }: Page, track: string, head = attributeSelector('app', track)): Control {
  const name = words.with('lessons').t('route.trackMenu', { name: track })
  return { selector: `${head} [aria-haspopup]`, name }
}

/** Each job of a framework has a track with the framework's menu. The newest job is the one being watched. */
function frameworkMenu(page: Page, framework: string): Control {
  const jobs = page.workloads.filter((workload) => workload.framework === framework)
  const selector = attributeSelector('framework', framework)
  const job = jobs.length > 1 ? jobs.at(-1) : undefined
  if (!job) return trackMenu(page, framework, selector)
  return trackMenu(page, `“${framework}${page.words.colon}${job.id}”`, selector + attributeSelector('job', job.id))
}

function onLink(page: Page, action: LessonAction & { readonly do: 'cutLink' | 'healLink' }): TaskRoute {
  const { words, scenario } = page
  const [a, b] = action.between
  const agent = scenario.agents.find(({ id }) => id === a || id === b)
  const isToMaster = a === 'master' || b === 'master'
  if (agent && isToMaster) return onAgentCard(page, agent.id, action)
  const label = actionLabel(words, action)
  const entry = { ...menuItem(label), labels: [label, actionLabel(words, { ...action, between: [b, a] })] }
  if (action.do === 'healLink') return inBreakMenu(page, entry)
  return isToMaster ? inBreakMenu(page, menuItem(words.t('act.cut')), entry) : inAllActions(page)
}

const inAllActions = (page: Page): TaskRoute => inBreakMenu(page, menuItem(page.words.t('act.more')))

function inAppForm(page: Page, app: Readonly<Record<string, unknown>>): TaskRoute {
  const { words } = page
  const edit = menuItem(words.with('apps').t('apps.edit'))
  return onTrack(page, trackMenu(page, String(app['id'])), edit, ...appFormControls(words, app))
}

function inShares(page: Page, action: LessonAction & { readonly do: 'setWeight' | 'setQuota' }): TaskRoute {
  const { t } = page.words.with('drf')
  const { frameworks } = page.scenario
  const framework = frameworks.find(({ roles }) => roles[0] === action.role)
  if (!framework) return inAllActions(page)
  const name = frameworkName(framework.id)
  const via = (...controls: Control[]) => routeOf(page, [...throughSheet(page, 'shares'), ...controls], 'shares')
  if (action.do === 'setWeight') return via(labelled('label', t('set.weight', { name })))
  const hasTasks = frameworks.some((one) => one.kind === 'batch' && one.tasks.length > 0)
  const quotas = labelled('summary', t(hasTasks ? 'set.quotaAndTasks' : 'set.quota'))
  // A stepper sets one of the two.
  const changesLimit = action.limits !== formatResources(page.scenario.roles[action.role]?.quota?.limits ?? [])
  const field =
    action.guarantees && changesLimit
      ? labelled('button', t('set.others'))
      : labelled('label', t(changesLimit ? 'set.limit' : 'set.guarantee'))
  return via(quotas, { ...field, legend: t('set.title', { name }) })
}

function bySubmitButton(page: Page, work: 'app' | 'job' | 'process'): TaskRoute {
  const { words, scenario, hasSheet } = page
  const name = words.t(work === 'app' ? (hasSheet ? 'act.app' : 'act.newApp') : `act.submit.${work}`)
  if (hasSheet && submittableKinds(scenario)[0] === work)
    return routeOf(page, [{ selector: 'footer [data-command=submit]', name }])
  return routeOf(page, [...throughSheet(page, 'apps'), { selector: `[data-work=${work}]`, name }])
}

/** The task's own hint says how to open the row's menu. */
function onMessageRow({ message = -1 }: Page, label: string): TaskRoute {
  const row = { selector: `main [data-row][data-records~="${message}"]` }
  return { controls: [row, menuItem(label)], directions: '', panel: null }
}

const WORK_OF_ACTION = { submitApp: 'app', submitTasks: 'job', submitProcess: 'process' } as const

/** Their controls are in panels that Flow does not have. */
const NOT_IN_FLOW: ReadonlySet<LessonAction['do']> = new Set([
  'reloadProcess',
  'restartProcess',
  'stopProcess',
  'revive',
  'suppress',
  'reconcile',
  'teardown',
  'setWeight',
  'setQuota',
  'addAgent',
  'loseNext',
])

export function taskRoute(page: Page, action: LessonAction): TaskRoute {
  if (page.isFlow && NOT_IN_FLOW.has(action.do)) return inAllActions(page)
  const { words, scenario } = page
  const label = actionLabel(words, action)
  switch (action.do) {
    case 'submitApp':
    case 'submitTasks':
    case 'submitProcess':
      return bySubmitButton(page, WORK_OF_ACTION[action.do])
    case 'updateApp':
      return inAppForm(page, action.app)
    case 'scaleApp':
      return onTrack(page, trackMenu(page, action.app), menuItem(words.with('apps').t('apps.scale')))
    case 'restartApp':
    case 'resetDelay':
    case 'destroyApp':
      return onTrack(page, trackMenu(page, action.app), menuItem(label))
    case 'reloadProcess':
    case 'restartProcess':
    case 'stopProcess':
      return onTrack(page, labelled('[data-app] button', label))
    case 'revive':
    case 'suppress':
    case 'reconcile':
    case 'teardown':
      // The tracks of these two belong to their apps.
      if (['marathon', 'bcs'].includes(frameworkKindById(scenario, action.framework) ?? '')) return inAllActions(page)
      return onTrack(page, frameworkMenu(page, action.framework), menuItem(label))
    case 'drainAgent':
    case 'reactivateAgent':
    case 'powerOff':
    case 'restartAgent':
      return onAgentCard(page, action.agent, action)
    case 'cutLink':
    case 'healLink':
      return onLink(page, action)
    case 'crashMaster':
    case 'crashScheduler':
    case 'crashAgent':
      return inBreakMenu(page, menuItem(words.t('act.crash')), menuItem(label))
    case 'crashExecutor':
      return inBreakMenu(page, menuItem(words.t('act.crash')), menuItem(words.t('act.crashExecutor')), menuItem(label))
    case 'restartMaster':
    case 'restartScheduler':
      return inBreakMenu(page, menuItem(label))
    case 'setWeight':
    case 'setQuota':
      return inShares(page, action)
    case 'addAgent': {
      const { t } = words.with('cluster')
      const menu = { selector: '[data-command=add]', name: t('addMenu') }
      return routeOf(page, [...throughSheet(page, 'cluster'), menu, menuItem(t('do.addAgent'))], 'cluster')
    }
    case 'loseNext':
      return onMessageRow(page, label)
    default:
      return inAllActions(page)
  }
}
