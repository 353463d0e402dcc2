/**
 * Builds the menus of faults and operator actions. Each entry performs a draft, which is an action without a time, such
 * as `{ do: 'crashAgent', agent: 'agent-1' }`, at the playback cursor. An entry that would have no effect there is
 * disabled with a reason. `MENU_SECTIONS` lists the names of the actions that belong together in a menu.
 */
import type { Words } from '#content/locales/words.ts'
import { ACTIONS } from '#model/actions/actions.ts'
import { type MenuSection, MENU_SECTIONS } from '#model/actions/menuSections.ts'
import { baseComponentOf, roleOf } from '#model/roles.ts'
import { executorsAt, noEffectReason, clusterStatusAt, type ActionDraft } from '#store/session/possible.ts'
import { deliveryOf } from '#store/session/delivery.ts'
import { currentBranch } from '#store/session/session.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { App } from '#store/app.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { loseMessageEntry } from '../panels/explain/loss/loseMessage.ts'
import { removalMenuEntry } from '../editing/removals.ts'
import type { MenuAction, MenuGroup } from '../widgets/Menu.tsx'
import { type ActionContext, actionContextAt } from './actionContext.ts'
import { isActionSupportedBy, type FrameworkKind, frameworkKindById } from './supportedActions.ts'
import { actionMenuEntry } from './perform.ts'
import { DEFAULT_DELAY_MS, validActionTargets } from './actionTargets.ts'
import { groupsWithRanges } from './targetRanges.ts'

type AgentFault = 'powerOff' | 'crashAgent'
type EntryFactory = (draft: ActionDraft) => MenuAction

/** The cluster's status at the playback cursor, and `entryFor`, which builds the menu entry of an action. */
function menuContext(app: App, words: Words) {
  const session = sessionForAction(app)
  const moment = { ...currentBranch(session), ...session.cursor }
  const status = clusterStatusAt(moment)
  const entryFor: EntryFactory = (draft) => {
    const reason = noEffectReason(draft, status)
    return { ...actionMenuEntry(app, words, draft), disabledReason: reason && words.t(`refusal.${reason}`) }
  }
  return { ...status, moment, entryFor }
}

function crashExecutorGroup(app: App, words: Words): MenuGroup {
  const { moment, entryFor } = menuContext(app, words)
  const items = executorsAt(moment.trace, moment.ordinal).map((executor) => entryFor({ do: 'crashExecutor', executor }))
  return { label: words.t('lane.executor'), items }
}

/** Omits the hosts on which the fault would have no effect. */
function agentFaultGroups(app: App, words: Words, fault: AgentFault): readonly MenuGroup[] {
  const { entryFor, ...status } = menuContext(app, words)
  const draftFor = (agent: string) => ({ do: fault, agent })
  const agents = status.agents.filter(
    (agent) =>
      !status.poweredOff.has(agent) && !status.gone.has(agent) && noEffectReason(draftFor(agent), status) === null,
  )
  return groupsWithRanges(agents, (part) => [{ label: words.t('lane.agent'), items: part.map(draftFor).map(entryFor) }])
}

export function powerOffMenu(app: App, words: Words): readonly MenuGroup[] {
  const groups = agentFaultGroups(app, words, 'powerOff')
  if (groups.some(({ items }) => items.length > 0)) return groups
  return [{ items: [{ label: words.t('act.title'), disabledReason: words.t('act.noneApplies') }] }]
}

export function crashMenu(app: App, words: Words): readonly MenuGroup[] {
  const { scenario, entryFor } = menuContext(app, words)
  const { items: executorCrashes } = crashExecutorGroup(app, words)
  const executors = { label: words.t('act.crashExecutor'), isAction: true, submenu: () => [{ items: executorCrashes }] }
  const frameworks = scenario.frameworks.filter(({ kind }) => isActionSupportedBy('crashScheduler', kind))
  const itemsByLane = [
    ['scheduler', frameworks.map(({ id }) => entryFor({ do: 'crashScheduler', framework: id }))],
    ['master', [entryFor({ do: 'crashMaster' })]],
    ['executor', executorCrashes.length > 0 ? [executors] : []],
  ] as const
  const groups = itemsByLane.map(([lane, items]) => ({ label: words.t(`lane.${lane}`), items }))
  return [...groups, ...agentFaultGroups(app, words, 'crashAgent')]
}

export function cutLinkMenu(app: App, words: Words): readonly MenuGroup[] {
  const { scenario, agents, entryFor } = menuContext(app, words)
  const cut = (a: string, b: string): MenuAction => entryFor({ do: 'cutLink', between: [a, b] })
  return [
    { label: words.t('act.cutHint'), items: scenario.frameworks.map(({ id }) => cut(id, 'master')) },
    ...groupsWithRanges(agents, (part) => [{ items: part.map((agent) => cut('master', agent)) }]),
  ]
}

function agentMaintenanceGroup(agent: string, entryFor: EntryFactory): MenuGroup {
  return { label: agent, items: sectionEntries('agentService', { agent }, entryFor) }
}

export function drainAgentMenu(app: App, words: Words): readonly MenuGroup[] {
  const { agents, entryFor } = menuContext(app, words)
  return groupsWithRanges(agents, (part) => part.map((agent) => agentMaintenanceGroup(agent, entryFor)))
}

/** An entry for each action of a section. Each action takes from `args` only the arguments that it declares. */
function sectionEntries(
  section: MenuSection,
  args: object,
  entryFor: EntryFactory,
  kind?: FrameworkKind,
): MenuAction[] {
  return MENU_SECTIONS[section]
    .filter((name) => isActionSupportedBy(name, kind))
    .map((name) => {
      const ownArgs = Object.entries(args).filter(([key]) => Object.hasOwn(ACTIONS[name].keys, key))
      return entryFor({ do: name, ...Object.fromEntries(ownArgs) } as ActionDraft)
    })
}

/** Entries of a link. An action that affects a single direction has one entry for each direction. */
function linkEntries(a: string, b: string, entryFor: EntryFactory): readonly MenuAction[] {
  return MENU_SECTIONS.link.flatMap((name) => {
    if (name !== 'cutOneWay') return entryFor({ do: name, between: [a, b] })
    return [entryFor({ do: name, from: a, to: b }), entryFor({ do: name, from: b, to: a })]
  })
}

function schedulerGroups(framework: string, kind: FrameworkKind, entryFor: EntryFactory): readonly MenuGroup[] {
  const supported = MENU_SECTIONS.scheduler.filter((name) => isActionSupportedBy(name, kind))
  const items = supported.flatMap((name) => {
    const item = entryFor({ do: name, framework })
    return name === 'restartScheduler' ? [item, entryFor({ do: name, framework, takeover: true })] : item
  })
  const offerItems = sectionEntries('offers', { framework }, entryFor, kind)
  return [{ items }, { items: [...offerItems, ...linkEntries(framework, 'master', entryFor)] }]
}

/** The BCS framework runs its processes through a daemon on each agent. These actions restart or crash the daemons. */
function daemonGroups(cluster: ActionContext, entryFor: EntryFactory): readonly MenuGroup[] {
  const drafts = (['restartDaemon', 'crashDaemon'] as const).flatMap((name) =>
    validActionTargets(name, cluster).map(({ agent }) => ({ do: name, agent: String(agent) })),
  )
  return groupsWithRanges([...new Set(drafts.map(({ agent }) => agent))], (part) => [
    { items: drafts.filter(({ agent }) => part.includes(agent)).map(entryFor) },
  ])
}

/** Context menu of a lane, which is a component's column in the sequence diagram. */
export function componentActionMenu(app: App, words: Words, laneId: string): readonly MenuGroup[] {
  const { scenario, agents, moment, entryFor } = menuContext(app, words)
  // A scheduler's driver and an agent's status update manager get the menu of that scheduler or agent.
  const id = laneId.replace(/^(driver|updates):/, '')
  const componentKind = roleOf(id, (name) => agents.includes(name))
  if (componentKind === 'client' || componentKind === 'registry') return []
  if (componentKind === 'master' || componentKind === 'allocator')
    return [{ items: sectionEntries('master', {}, entryFor) }, ...cutLinkMenu(app, words)]
  if (componentKind === 'agent') {
    return [
      { items: sectionEntries('agentProcess', { agent: id }, entryFor) },
      { items: linkEntries('master', id, entryFor) },
      agentMaintenanceGroup(id, entryFor),
      { items: [removalMenuEntry(app, words, id)] },
    ]
  }
  const frameworkKind = frameworkKindById(scenario, id)
  // A framework's second scheduler has an id such as `marathon~2`, but actions name the framework, `marathon`.
  if (frameworkKind)
    return [
      ...schedulerGroups(baseComponentOf(id), frameworkKind, entryFor),
      { items: [removalMenuEntry(app, words, baseComponentOf(id))] },
    ]
  if (laneId === 'daemon') return daemonGroups(actionContextAt(moment), entryFor)
  // The remaining lanes stand for all executors, or for what they run.
  return [crashExecutorGroup(app, words)]
}

/** Actions on a message, or on the next one of its kind. `ordinal` is its index in the run's event log (`trace`). */
export function messageActionMenu(app: App, words: Words, ordinal: number): readonly MenuGroup[] {
  const { trace } = currentBranch(app.store.getState())
  const sent = trace.sentRecordOf(ordinal)
  if (sent < 0 || trace.typeOf(sent) !== 'sent') return []
  const args = { from: trace.fromAt(sent), to: trace.toAt(sent), name: trace.nameAt(sent), byMs: DEFAULT_DELAY_MS }
  const { entryFor } = menuContext(app, words)
  const delivery = deliveryOf(trace, sent)
  const deliveryItem: MenuAction = {
    label: words.t('act.deliver'),
    disabledReason: delivery?.arrivesAt === null ? words.t('refusal.isLost') : null,
    run: () => openDialog(app.panels, 'deliver', String(sent)),
  }
  return [
    { label: words.t('act.thisMessage'), items: [loseMessageEntry(app, words), deliveryItem] },
    { label: words.t('act.nextOfKind'), items: sectionEntries('nextMessage', args, entryFor) },
  ]
}
