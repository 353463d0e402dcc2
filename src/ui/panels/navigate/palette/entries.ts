/** What the palette lists: the commands, and the entries of the menus that act on the cluster and its apps. */
import type { Words } from '#content/locales/words.ts'
import { existingApps } from '#narration/cluster/apps.ts'
import { appName } from '#facts/trace/appName.ts'
import type { App } from '#store/app.ts'
import { COMMANDS, keysOf } from '#store/commands/commands.ts'
import { chooseTab, TABS } from '#store/session/level.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { addAgentEntry, addFrameworkMenu } from '../../../acting/additionMenu.ts'
import { breakItMenu } from '../../../acting/breakMenu.ts'
import { appMenuEntries } from '../../../acting/workMenus.ts'
import { chooseFiles } from '../../../shell/chooseFiles.ts'
import type { MenuAction, MenuGroup } from '../../../widgets/Menu.tsx'

export interface Entry {
  readonly label: string
  /** The command's group, or the way to the entry through the menus. */
  readonly place: string
  readonly chord?: string | undefined
  readonly run: () => void
}

/** Maximum number of apps whose actions are listed. */
const MAX_APPS = 200

/** Commands that have an effect now. */
export function commandEntries(app: App, { t }: Words): readonly Entry[] {
  const { settings } = app.store.getState()
  // Omits the palette's own commands, and those that exist once for each lane (column) of the diagram.
  const listed = COMMANDS.filter(({ id, lane }) => id !== 'palette' && id !== 'escape' && lane === undefined)
  const enabled = listed.filter(({ when }) => when?.(app) ?? true)
  return enabled.map((command) => ({
    label: t(command.name),
    place: t(`group.${command.group}`),
    chord: keysOf(command, settings)[0],
    run: () => command.run(app),
  }))
}

/** The enabled entries of a menu, including those of its submenus. */
function flattenMenu(items: readonly MenuAction[], place: string): readonly Entry[] {
  return items.flatMap(({ label, disabledReason, submenu, run, isHiddenInPalette }) => {
    if (isHiddenInPalette) return []
    if (submenu) return flattenMenu(itemsOf(submenu()), `${place} › ${label.replace(/…$/, '')}`)
    return disabledReason || !run ? [] : [{ label, place, run }]
  })
}

function itemsOf(groups: readonly MenuGroup[]): readonly MenuAction[] {
  return groups.flatMap(({ items }) => items)
}

export function menuEntries(app: App, words: Words): readonly Entry[] {
  const { t } = words
  const session = sessionForAction(app)
  const { trace, scenario } = currentBranch(session)
  const apps = existingApps(trace, Math.min(session.cursor.ordinal, trace.count - 1)).slice(0, MAX_APPS)
  return [
    ...flattenMenu(itemsOf(breakItMenu(app, words)), words.with('lab').t('break')),
    ...apps.flatMap((snapshot) =>
      flattenMenu(appMenuEntries(app, words, snapshot), appName(scenario, snapshot.framework, snapshot.point.id)),
    ),
    ...flattenMenu([addAgentEntry(app, words)], t('command.capacity')),
    ...flattenMenu(itemsOf(addFrameworkMenu(app, words)), words.with('drf').t('add')),
    ...(['setWeight', 'setQuota'] as const).map((name) => ({
      label: words.with('drf').t(name),
      place: words.with('drf').t('order.title'),
      run: () => openDialog(app.panels, 'operate', name),
    })),
    ...TABS.map((level) => ({
      label: t(`depth.${level}`),
      place: t('depth.label'),
      run: () => chooseTab(app, level),
    })),
    { label: t('scenario.file'), place: t('group.page'), run: () => chooseFiles(app, words) },
  ]
}

/** How well an entry matches. `letters`: its label only contains the query's letters in the right order. */
const RANK = { none: 0, letters: 1, allWords: 2, substring: 3, wordStart: 4, prefix: 5, exact: 6 }

function rankOf({ label, place }: Entry, needle: string): number {
  const text = label.toLowerCase()
  const at = text.indexOf(needle)
  if (at === 0) return text === needle ? RANK.exact : RANK.prefix
  if (at > 0) return text[at - 1] === ' ' ? RANK.wordStart : RANK.substring
  const withPlace = `${text} ${place.toLowerCase()}`
  if (needle.split(/\s+/).every((word) => withPlace.includes(word))) return RANK.allWords
  let from = 0
  for (const letter of needle) {
    from = text.indexOf(letter, from) + 1
    if (from === 0) return RANK.none
  }
  return RANK.letters
}

/** The entries that match, the best first. Scattered letters count only if nothing else matches. */
export function searchPaletteEntries(entries: readonly Entry[], query: string): readonly Entry[] {
  const needle = query.trim().toLowerCase()
  const ranked = entries.map((entry) => ({ entry, rank: rankOf(entry, needle) })).toSorted((a, b) => b.rank - a.rank)
  const minRank = (ranked[0]?.rank ?? 0) > RANK.letters ? RANK.allWords : RANK.letters
  return ranked.filter(({ rank }) => rank >= minRank).map(({ entry }) => entry)
}
