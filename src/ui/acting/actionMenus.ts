/** Builds the menus of faults and operator actions. An entry with no effect at the cursor is disabled with a reason. */
import type { Words } from '#content/locales/words.ts'
import { ACTIONS } from '#model/actions/actions.ts'
import { type MenuSection, MENU_SECTIONS } from '#model/actions/descriptions.ts'
import { baseComponentOf, roleOf } from '#model/roles.ts'
import { executorsAt, noEffectReason, clusterStatusAt, type ActionDraft } from '#store/session/possible.ts'
import { sentRecordOrSelf } from '#store/playback/causeAndEffect.ts'
import { deliveryOf } from '#store/session/delivery.ts'
import { currentBranch } from '#store/session/session.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { App } from '#store/app.ts'
import type { MenuAction, MenuGroup } from '../widgets/Menu.tsx'
import { type ActionContext, actionContextAt } from './actionContext.ts'
import { isActionSupportedBy, type FrameworkKind, frameworkKindById } from './supportedActions.ts'
import { actionMenuEntry } from './perform.ts'
import { validActionTargets } from './actionTargets.ts'

/** Upper limit of agents in a menu; the others are reachable through the menus of their lanes. */
const MAX_AGENTS = 12

/** The menu of lost messages has two entries for each link, so it lists fewer. */
const MAX_LOSSY_AGENTS = 4
const MAX_DUPLICATING_DIRECTIONS = 4
const DEFAULT_DELAY_MS = 5000

type MenuItemFactory = (draft: ActionDraft) => MenuAction

/** The cluster's status at the playback cursor, and `itemFor`, which builds the menu entry of an action. */
function menuContext(app: App, words: Words) {
  const session = app.store.getState()
  const moment = { ...currentBranch(session), ...session.cursor }
  const status = clusterStatusAt(moment)
  const itemFor: MenuItemFactory = (draft) => {
    const refusal = noEffectReason(draft, status)
    return { ...actionMenuEntry(app, words, draft), disabledReason: refusal && words.t(`refusal.${refusal}`) }
  }
  return { ...status, moment, itemFor }
}

function crashExecutorGroup(app: App, words: Words): MenuGroup {
  const { moment, itemFor } = menuContext(app, words)
  const items = executorsAt(moment.trace, moment.ordinal).map((executor) => itemFor({ do: 'crashExecutor', executor }))
  return { label: words.t('lane.executor'), items }
}

export function crashMenu(app: App, words: Words): readonly MenuGroup[] {
  const { scenario, agents, itemFor } = menuContext(app, words)
  const frameworks = scenario.frameworks.filter(({ kind }) => isActionSupportedBy('crashScheduler', kind))
  const itemsByLane = [
    ['scheduler', frameworks.map(({ id }) => itemFor({ do: 'crashScheduler', framework: id }))],
    ['master', [itemFor({ do: 'crashMaster' })]],
    ['agent', agents.slice(0, MAX_AGENTS).map((agent) => itemFor({ do: 'crashAgent', agent }))],
  ] as const
  const groups = itemsByLane.map(([lane, items]) => ({ label: words.t(`lane.${lane}`), items }))
  return [...groups, crashExecutorGroup(app, words)]
}

export function cutLinkMenu(app: App, words: Words): readonly MenuGroup[] {
  const { scenario, agents, itemFor } = menuContext(app, words)
  const pairs = [
    ...scenario.frameworks.map(({ id }) => [id, 'master'] as const),
    ...agents.slice(0, MAX_AGENTS).map((agent) => ['master', agent] as const),
  ]
  return [{ label: words.t('act.cutHint'), items: pairs.map((between) => itemFor({ do: 'cutLink', between })) }]
}

/** Loses or duplicates the next message, with one entry for each direction of a link. */
export function loseMessageMenu(app: App, words: Words): readonly MenuGroup[] {
  const { scenario, agents, itemFor } = menuContext(app, words)
  const directions = [
    ...scenario.frameworks.map(({ id }) => ({ from: `driver:${id}`, to: 'master' })),
    ...agents.slice(0, MAX_LOSSY_AGENTS).map((agent) => ({ from: 'master', to: agent })),
  ].flatMap((way) => [way, { from: way.to, to: way.from }])
  return [
    { label: words.t('act.loseHint'), items: directions.map((way) => itemFor({ do: 'loseNext', ...way })) },
    {
      label: words.t('act.duplicateHint'),
      items: directions.slice(0, MAX_DUPLICATING_DIRECTIONS).map((way) => itemFor({ do: 'duplicateNext', ...way })),
    },
  ]
}

function agentGroup(agent: string, itemFor: MenuItemFactory): MenuGroup {
  return { label: agent, items: sectionEntries('agentService', { agent }, itemFor) }
}

export function drainAgentMenu(app: App, words: Words): readonly MenuGroup[] {
  const { agents, itemFor } = menuContext(app, words)
  return agents.slice(0, MAX_AGENTS).map((agent) => agentGroup(agent, itemFor))
}

/** Menu entries of the actions in a section. Each action gets those of `values` that match its keys. */
function sectionEntries(
  section: MenuSection,
  values: object,
  itemFor: MenuItemFactory,
  kind?: FrameworkKind,
): MenuAction[] {
  return MENU_SECTIONS[section]
    .filter((name) => isActionSupportedBy(name, kind))
    .map((name) => {
      const keys = Object.entries(values).filter(([key]) => Object.hasOwn(ACTIONS[name].keys, key))
      return itemFor({ do: name, ...Object.fromEntries(keys) } as ActionDraft)
    })
}

/** Entries of a link. An action that affects a single direction has one entry for each direction. */
function linkEntries(a: string, b: string, itemFor: MenuItemFactory): readonly MenuAction[] {
  return MENU_SECTIONS.link.flatMap((name) => {
    if (name !== 'cutOneWay') return itemFor({ do: name, between: [a, b] })
    return [itemFor({ do: name, from: a, to: b }), itemFor({ do: name, from: b, to: a })]
  })
}

function schedulerGroups(framework: string, kind: FrameworkKind, itemFor: MenuItemFactory): readonly MenuGroup[] {
  const supported = MENU_SECTIONS.scheduler.filter((name) => isActionSupportedBy(name, kind))
  const items = supported.flatMap((name) => {
    const item = itemFor({ do: name, framework })
    return name === 'restartScheduler' ? [item, itemFor({ do: name, framework, takeover: true })] : item
  })
  const offerItems = sectionEntries('offers', { framework }, itemFor, kind)
  return [{ items }, { items: [...offerItems, ...linkEntries(framework, 'master', itemFor)] }]
}

/** Crashes or restarts the process-daemon of each agent. */
function daemonActions(cluster: ActionContext): readonly ActionDraft[] {
  return (['restartDaemon', 'crashDaemon'] as const)
    .flatMap((name) => validActionTargets(name, cluster).map(({ agent }) => ({ do: name, agent: String(agent) })))
    .slice(0, MAX_AGENTS)
}

/** Context menu of a lane (a component's column in the diagram). An id such as `marathon~2` is a later registration. */
export function componentActionMenu(app: App, words: Words, laneId: string): readonly MenuGroup[] {
  const { scenario, agents, moment, itemFor } = menuContext(app, words)
  // A scheduler's driver and an agent's status update manager get the menu of that scheduler or agent.
  const component = laneId.replace(/^(driver|updates):/, '')
  const role = roleOf(component, (name) => agents.includes(name))
  const frameworkKind = role === 'scheduler' && frameworkKindById(scenario, component)
  if (frameworkKind) return schedulerGroups(baseComponentOf(component), frameworkKind, itemFor)
  if (laneId === 'client' || laneId === 'registry') return []
  if (laneId === 'daemon') return [{ items: daemonActions(actionContextAt(moment)).map(itemFor) }]
  if (role === 'master' || role === 'allocator')
    return [{ items: sectionEntries('master', {}, itemFor) }, ...cutLinkMenu(app, words)]
  if (role === 'agent') {
    return [
      { items: sectionEntries('agentProcess', { agent: component }, itemFor) },
      { items: linkEntries('master', component, itemFor) },
      agentGroup(component, itemFor),
    ]
  }
  return [crashExecutorGroup(app, words)]
}

/** Menu of a message: actions on the message in flight, or on the next one of its kind. */
export function messageActionMenu(app: App, words: Words, ordinal: number): readonly MenuGroup[] {
  const { trace } = currentBranch(app.store.getState())
  const sent = sentRecordOrSelf(trace, ordinal)
  if (sent < 0 || trace.typeOf(sent) !== 'sent') return []
  const next = { from: trace.fromAt(sent), to: trace.toAt(sent), name: trace.nameAt(sent), byMs: DEFAULT_DELAY_MS }
  const { itemFor } = menuContext(app, words)
  const delivery = deliveryOf(trace, sent)
  const deliveryItem: MenuAction = {
    label: words.t('act.deliver'),
    disabledReason: delivery?.arrivesAt === null ? words.t('refusal.isLost') : null,
    run: () => openDialog(app.panels, 'deliver', String(sent)),
  }
  return [
    { label: words.t('act.thisMessage'), items: [deliveryItem] },
    { label: words.t('act.nextOfKind'), items: sectionEntries('nextMessage', next, itemFor) },
  ]
}
