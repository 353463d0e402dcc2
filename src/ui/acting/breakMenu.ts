/** The menu “Break it”: repairs of faults, then a submenu for each kind of fault. */
import type { Words } from '#content/locales/words.ts'
import { existingApps } from '#narration/cluster/apps.ts'
import { appName } from '#facts/trace/appName.ts'
import { LAUNCH_STEPS, type LaunchStep } from '#model/launchFailures.ts'
import { scopeIncludes, launchFaultsAt } from '#model/launchFaults.ts'
import type { App } from '#store/app.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { clusterStatusAt } from '#store/session/possible.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { currentBranch } from '#store/session/session.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { settlingNote } from '#store/playback/settling.ts'
import { loseMessageEntry } from '../panels/explain/loss/loseMessage.ts'
import type { MenuGroup, MenuAction } from '../widgets/Menu.tsx'
import { crashMenu, cutLinkMenu, drainAgentMenu, powerOffMenu } from './actionMenus.ts'
import { repairsMenu } from './repairMenu.ts'
import { actionMenuEntry } from './perform.ts'
import { rackSubmenuEntries } from './rackMenus.ts'
import { groupsWithRanges } from './targetRanges.ts'

type Scope = { readonly agent: string } | { readonly framework?: string; readonly app: string }

interface AppDefinition {
  readonly container?: { readonly docker?: unknown }
  readonly fetch?: readonly unknown[]
}

/** Why a launch step cannot fail for an app (nothing to pull or fetch), or null. An agent has no `definition`. */
function whyStepCannotFail(step: LaunchStep, definition: AppDefinition | null): 'noImage' | 'noUris' | null {
  if (definition === null) return null
  if (step === 'pull' && !definition.container?.docker) return 'noImage'
  return step === 'fetch' && (definition.fetch ?? []).length === 0 ? 'noUris' : null
}

function stepGroups(app: App, words: Words, scope: Scope, definition: AppDefinition | null): readonly MenuGroup[] {
  const { t } = words.with('launchFaults')
  const session = sessionForAction(app)
  const { actions } = currentBranch(session).scenario
  const faults = launchFaultsAt(actions, session.cursor.at).filter((fault) => scopeIncludes(scope, fault))
  const items = LAUNCH_STEPS.map((step): MenuAction => {
    const refusal = faults.some((fault) => fault.step === step) ? 'alreadyFails' : whyStepCannotFail(step, definition)
    const entry = actionMenuEntry(app, words, { do: 'failLaunches', step, ...scope }, t(`step.${step}`))
    return { ...entry, disabledReason: refusal && t(refusal) }
  })
  return [{ label: t('fromNow'), items }]
}

/** For each app and agent, the steps of a launch that can fail. */
function failLaunchesMenu(app: App, words: Words): readonly MenuGroup[] {
  const { t } = words.with('launchFaults')
  const session = sessionForAction(app)
  const { trace, scenario } = currentBranch(session)
  const submenuEntry = (label: string, scope: Scope, definition: AppDefinition | null): MenuAction => ({
    label,
    submenu: () => stepGroups(app, words, scope, definition),
  })
  const marathons = frameworksOf(scenario, 'marathon')
  const apps = existingApps(trace, session.cursor.ordinal).filter(({ framework }) => marathons.includes(framework))
  const appEntries = new Map(
    apps.map(({ framework, point }) => {
      const name = appName(scenario, framework, point.id)
      // Another Marathon may get an app with the same id later.
      const scope = { ...(marathons.length > 1 && { framework }), app: point.id }
      return [name, submenuEntry(name, scope, point.app ?? {})]
    }),
  )
  const { agents } = clusterStatusAt({ trace, scenario, ...session.cursor })
  return [
    ...groupsWithRanges([...appEntries.keys()], (names) => [
      { label: t('ofApp'), items: names.flatMap((name) => appEntries.get(name) ?? []) },
    ]),
    ...groupsWithRanges(agents, (ids) => [
      { label: t('onAgent'), items: ids.map((agent) => submenuEntry(agent, { agent }, null)) },
    ]),
  ].filter(({ items }) => items.length > 0)
}

/** Each submenu as [translation key, icon, function that builds its entries]. */
const FAULT_SUBMENUS = [
  ['power', 'power', powerOffMenu],
  ['crash', 'cross', crashMenu],
  ['cut', 'cut', cutLinkMenu],
  ['drain', 'drain', drainAgentMenu],
  ['launches', 'warning', failLaunchesMenu],
] as const

export function breakItMenu(app: App, words: Words): readonly MenuGroup[] {
  const faults = FAULT_SUBMENUS.map(([name, icon, groupsOf]) => ({
    label: words.t(`act.${name}`),
    icon,
    isAction: true,
    submenu: () => groupsOf(app, words),
  }))
  const note = settlingNote(app, words)
  const more = { label: words.t('act.more'), run: () => openDialog(app.panels, 'operate', 'crashAgent') }
  return [
    ...repairsMenu(app, words),
    {
      ...(note && { label: note }),
      items: [...rackSubmenuEntries(app, words), ...faults, { ...loseMessageEntry(app, words), icon: 'lose' }],
    },
    { items: [more] },
  ]
}
