/** The top bar: scenario, its branches (variants), the tabs, search, menus and settings. */
import type { Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { DOCK_TABS, dockStore } from '#store/session/dock.ts'
import { isPanelOpen, SIDE_PANELS } from '#store/session/sidePanels.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { Button, CommandButton, IconButton } from '../widgets/Button.tsx'
import { useApp, useSession, useOpenPanels, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import { type ScreenSize, useMedia } from '../widgets/media.ts'
import { Dropdown, MenuButton, type MenuGroup } from '../widgets/Menu.tsx'
import { BranchMenu } from './BranchMenu.tsx'
import { commandEntry } from './commandEntry.ts'
import { ScenarioMenu } from './ScenarioMenu.tsx'
import { SearchBar } from './SearchBar.tsx'
import styles from './topbar.module.css'
import { RedoButton } from './UndoButtons.tsx'
import { ViewTabs, viewTabGroups } from './ViewTabs.tsx'

/** The menu “View”: all panels and views of the run, with check marks for the open ones. */
function viewMenuGroups(app: App, words: Words): readonly MenuGroup[] {
  const { t } = words.with('lab')
  const entry = (id: string, checked?: boolean) => commandEntry(app, words, id, checked)
  const session = app.store.getState()
  const { tab } = dockStore.getState()
  return [
    { label: t('panels'), items: SIDE_PANELS.flatMap((name) => entry(name, isPanelOpen(name, session))) },
    {
      label: t('views'),
      items: [...DOCK_TABS.flatMap((name) => entry(name, tab === name)), ...entry('whatIf')],
    },
    { items: ['branch', 'palette', 'settings'].flatMap((id) => entry(id)) },
  ]
}

/** The menu of the controls that a narrow window has no room for. */
function overflowMenuGroups(app: App, words: Words, { showsTabs }: { showsTabs: boolean }): readonly MenuGroup[] {
  const entries = (ids: readonly string[]) => ids.flatMap((id) => commandEntry(app, words, id))
  return [
    ...(showsTabs ? [] : viewTabGroups(app, words)),
    { items: entries(['search', 'learn', 'present']) },
    // Skip the first group, which toggles side panels: a narrow screen has those as tabs of its bottom sheet.
    ...viewMenuGroups(app, words).slice(1),
    { items: entries(['language', 'theme', 'help']) },
  ]
}

function WideControls(): ReactNode {
  const app = useApp()
  const words = useWords()
  const { t } = words.with('lab')
  return (
    <>
      <ViewTabs />
      <CommandButton id="search" icon="search" />
      <Dropdown groups={() => viewMenuGroups(app, words)} variant="bare">
        {t('view')}
      </Dropdown>
      <CommandButton id="learn" variant="bare">
        {t('top.learn')}
      </CommandButton>
      <CommandButton id="present" variant="bare">
        {t('top.present')}
      </CommandButton>
      <ShareButton />
      <CommandButton id="language" icon="globe" />
      <CommandButton id="theme" icon="theme" />
      <CommandButton id="help" icon="help" />
    </>
  )
}

function ShareButton({ isCompact = false }: { readonly isCompact?: boolean }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  return (
    <Button
      variant={isCompact ? 'icon' : 'outline'}
      data-command="share"
      aria-label={t('top.share')}
      onClick={() => openDialog(panels, 'share')}
    >
      <Icon name="share" />
      {isCompact ? null : t('top.share')}
    </Button>
  )
}

function NarrowControls({ screenSize }: { readonly screenSize: ScreenSize }): ReactNode {
  const app = useApp()
  const words = useWords()
  const showsTabs = useMedia('(min-width: 900px)')
  return (
    <>
      {showsTabs ? <ViewTabs /> : <span className={styles.space} />}
      <RedoButton isCompact />
      <ShareButton isCompact={screenSize === 'phone'} />
      {screenSize === 'tablet' ? <CommandButton id="theme" icon="theme" /> : null}
      <MenuButton
        groups={() => overflowMenuGroups(app, words, { showsTabs })}
        trigger={<IconButton icon="more" label={words.t('top.more')} />}
      />
    </>
  )
}

export function TopBar({ screenSize }: { readonly screenSize: ScreenSize }): ReactNode {
  const isSearchOpen = useOpenPanels((s) => s.find.open)
  const showsBranchMenu = useSession(({ branchIds, branches, current }) => {
    const { parent = null, isNamed = false } = branches[current] ?? {}
    return branchIds.length > 1 || parent !== null || isNamed
  })
  const { t } = useWords()
  return (
    <header className={styles.top}>
      <a className={styles.logo} href="#/story" data-tip={t('top.story')}>
        <Icon name="logo" />
        <h1>Mesoscope</h1>
      </a>
      <span className={styles.rule} aria-hidden="true" />
      <ScenarioMenu />
      {showsBranchMenu ? <BranchMenu compact={screenSize === 'phone'} /> : null}
      {screenSize === 'desktop' ? <WideControls /> : <NarrowControls screenSize={screenSize} />}
      {isSearchOpen ? <SearchBar /> : null}
    </header>
  )
}
