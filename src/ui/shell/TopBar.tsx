/** The top bar: scenario, branches if there are several, level of detail (“depth”), search, menus and settings. */
import { chooseLevel, levelOf, LEVELS } from '#store/session/level.ts'
import type { ReactNode } from 'react'
import { CommandButton, IconButton } from '../widgets/Button.tsx'
import { useApp, useSession, useOpenPanels, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import type { ScreenSize } from '../widgets/media.ts'
import { MenuButton } from '../widgets/Menu.tsx'
import { Segmented } from '../widgets/Segmented.tsx'
import { ShareMenu } from '../panels/share/dialog/ShareMenu.tsx'
import { BranchMenu } from './BranchMenu.tsx'
import { commandEntry } from './commandEntry.ts'
import { ScenarioMenu } from './ScenarioMenu.tsx'
import { SearchBar } from './lazyComponents.tsx'
import { useViewGroups, ViewMenu } from './ViewMenu.tsx'
import styles from './topbar.module.css'

export function DepthControl(): ReactNode {
  const app = useApp()
  const { t } = useWords()
  const level = useSession(levelOf)
  return (
    <Segmented
      label={t('depth.label')}
      value={level}
      options={LEVELS}
      nameOf={(value) => t(`depth.${value}`)}
      onChange={(value) => chooseLevel(app, value)}
    />
  )
}

function MoreMenu(): ReactNode {
  const app = useApp()
  const words = useWords()
  const { t } = words
  const entries = (ids: readonly string[]) => ids.flatMap((id) => commandEntry(app, words, id))
  const viewGroups = useViewGroups()
  const groups = () => {
    const depths = LEVELS.map((level) => ({
      label: t(`depth.${level}`),
      chosen: level === levelOf(app.store.getState()),
      run: () => chooseLevel(app, level),
    }))
    return [
      { label: t('depth.label'), items: depths },
      { items: entries(['search', 'learn', 'logs', 'redo']) },
      // Skip the first group, which toggles side panels: a narrow screen has those as tabs of its bottom sheet.
      ...viewGroups().slice(1),
      { items: entries(['language', 'theme', 'help']) },
    ]
  }
  return <MenuButton groups={groups} trigger={<IconButton icon="more" label={t('top.more')} />} />
}

function WideControls(): ReactNode {
  const { t } = useWords()
  return (
    <>
      <DepthControl />
      <CommandButton id="search" icon="search" />
      <ViewMenu />
      <CommandButton id="learn" variant="bare">
        {t('top.learn')}
      </CommandButton>
      <CommandButton id="logs" variant="bare">
        {t('top.logs')}
      </CommandButton>
      <ShareMenu />
      <CommandButton id="language" icon="globe" />
      <CommandButton id="theme" icon="theme" />
      <CommandButton id="help" icon="help" />
    </>
  )
}

function NarrowControls({ screenSize }: { readonly screenSize: ScreenSize }): ReactNode {
  return (
    <>
      <span className={styles.space} />
      <ShareMenu compact={screenSize === 'phone'} />
      {screenSize === 'tablet' ? <CommandButton id="theme" icon="theme" /> : null}
      <MoreMenu />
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
