/** Menu that opens the playground, a stored run (workspace) or a file, beside the cards of the built-in scenarios. */
import { PLAYGROUND as PLAYGROUND_DOCUMENT } from '#content/scenarios/playground.ts'
import { PLAYGROUND, titleOf } from '#store/links/builtIn.ts'
import type { Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { importPlanStore } from '#store/links/importPlan.ts'
import { resumeOrOpenBuiltIn, openStoredWorkspace } from '#store/links/opening.ts'
import { offerLatestRun } from '#store/links/navigationNotices.ts'
import { liveStore } from '#store/live/live.ts'
import { runTitle } from '#store/persistence/runTitle.ts'
import type { WorkspaceSummary } from '#store/persistence/summary.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { STORES_WORK } from '#store/standalone.ts'
import { type ReactNode, useState } from 'react'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { lazily } from '../widgets/lazily.tsx'
import { Dropdown, type MenuAction, type MenuGroup } from '../widgets/Menu.tsx'
import { runNote } from '../panels/navigate/runs/runText.ts'
import { dcosTimeoutsEntry } from '../editing/dcosTimeoutsEntry.ts'
import { chooseFiles } from './chooseFiles.ts'
import { commandEntry } from './commandEntry.ts'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import styles from './topbar.module.css'

const ExampleCards = lazily(async () => (await import('../examples/ExampleCards.tsx')).ExampleCards)

function Cards({ close }: { readonly close: () => void }): ReactNode {
  return (
    <ErrorBoundary onDismiss={close}>
      <ExampleCards close={close} />
    </ErrorBoundary>
  )
}

/** Number of recent runs in the menu, without the open one. */
const MAX_RECENT = 4

/** Stored runs for the menu, and a function that reads them again before the menu opens. */
function useRecentRuns(): readonly [readonly WorkspaceSummary[], () => void] {
  const { opener } = useApp()
  const [runs, setRuns] = useState<readonly WorkspaceSummary[]>([])
  const refresh = (): void => {
    void opener.persistence
      .workspaceStore()
      .then((workspaceStore) => workspaceStore.list())
      .then(setRuns)
  }
  return [runs, refresh]
}

function recentGroup(app: App, words: Words, runs: readonly WorkspaceSummary[]): MenuGroup {
  const others = runs.filter(({ id }) => id !== app.store.getState().workspace)
  const items = others.slice(0, MAX_RECENT).map((run) => ({
    label: runTitle(words, run),
    note: runNote(words, run, runs, /* isOpen */ false),
    run: () => void openStoredWorkspace(app.opener, run.id),
  }))
  const all = { label: words.t('runs.all'), run: () => openDialog(app.panels, 'runs') }
  return { label: words.t(STORES_WORK ? 'command.runs' : 'runs.untilClosed'), items: [...items, all] }
}

async function openPlayground({ opener }: App): Promise<void> {
  if ((await resumeOrOpenBuiltIn(opener, PLAYGROUND)) === 'opened') await offerLatestRun(opener)
}

function liveClusterEntry({ t }: Words): readonly MenuAction[] {
  const { watch } = liveStore.getState()
  return watch ? [{ label: t('scenario.live'), run: watch }] : []
}

function importedAppsEntry({ panels }: App, { t }: Words): readonly MenuAction[] {
  const { apps, refused } = importPlanStore.getState()
  return apps.length + refused.length > 0
    ? [{ label: t('scenario.imported'), run: () => openDialog(panels, 'plan') }]
    : []
}

export function ScenarioMenu(): ReactNode {
  const app = useApp()
  const words = useWords()
  const { t, lang } = words
  const openBuiltInId = useSession((session) => session.base)
  const ownTitle = useSession((session) => session.title?.text)
  const scenarioTitle = useBranch(({ document }) => titleOf(document, lang))
  const title = ownTitle || scenarioTitle || t('scenario.untitled')
  const [runs, refreshRuns] = useRecentRuns()
  const playground = {
    label: titleOf(PLAYGROUND_DOCUMENT, lang),
    chosen: openBuiltInId === PLAYGROUND,
    run: () => void openPlayground(app),
  }
  const groups = (): readonly MenuGroup[] => [
    { items: [playground, ...liveClusterEntry(words)] },
    ...(runs.length === 0 ? [] : [recentGroup(app, words, runs)]),
    {
      items: [
        ...(openBuiltInId === null
          ? []
          : [{ label: t('scenario.about'), run: () => openDialog(app.panels, 'premise') }]),
        ...importedAppsEntry(app, words),
        dcosTimeoutsEntry(app, words),
        ...commandEntry(app, words, 'editor'),
        { label: t('scenario.file'), run: () => chooseFiles(app, words) },
        ...commandEntry(app, words, 'logs'),
      ],
    },
  ]
  return (
    <Dropdown
      groups={groups}
      beside={Cards}
      variant="bare"
      className={styles.scenario}
      aria-label={t('scenario.menu', { title })}
      onPointerEnter={refreshRuns}
      onFocus={refreshRuns}
    >
      <span>{title}</span>
    </Dropdown>
  )
}
