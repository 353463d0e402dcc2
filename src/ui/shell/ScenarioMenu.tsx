/** Menu that opens a stored run (workspace), a file or a built-in scenario. Those are grouped by their question. */
import { translatedText } from '#content/locales/documentText.ts'
import { BUILT_IN } from '#content/scenarios/index.ts'
import { titleOf } from '#store/links/builtIn.ts'
import type { Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { resumeOrOpenBuiltIn, openStoredWorkspace } from '#store/links/opening.ts'
import type { WorkspaceSummary } from '#store/persistence/workspace.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useState } from 'react'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { Dropdown, type MenuGroup } from '../widgets/Menu.tsx'
import { runNote, runTitle } from '../panels/navigate/runs/runText.ts'
import { chooseFiles } from './chooseFiles.ts'
import { commandEntry } from './commandEntry.ts'
import styles from './topbar.module.css'

/** Number of recent runs in the menu, without the open one. */
const MAX_RECENT = 4

/** Stored runs for the menu, and a function that reads them again before the menu opens. */
function useRecentRuns(): readonly [readonly WorkspaceSummary[], () => void] {
  const { opener, store } = useApp()
  const [runs, setRuns] = useState<readonly WorkspaceSummary[]>([])
  const refresh = (): void => {
    if (!opener.persistence.mayHaveWorkspaces()) return
    void opener.persistence
      .workspaceStore()
      .then((workspaceStore) => workspaceStore.list())
      .then((all) => setRuns(all.filter(({ id }) => id !== store.getState().workspace).slice(0, MAX_RECENT)))
  }
  return [runs, refresh]
}

function recentGroup(app: App, words: Words, runs: readonly WorkspaceSummary[]): MenuGroup {
  const items = runs.map((run) => ({
    label: runTitle(words, run),
    note: runNote(words, run, /* isOpen */ false),
    run: () => void openStoredWorkspace(app.opener, run.id),
  }))
  const all = { label: words.t('runs.all'), run: () => openDialog(app.panels, 'runs') }
  return { label: words.t('command.runs'), items: [...items, all] }
}

export function ScenarioMenu(): ReactNode {
  const app = useApp()
  const words = useWords()
  const { t, lang } = words
  const openBuiltInId = useSession((session) => session.base)
  const document = useBranch((branch) => branch.document)
  const title = titleOf(document, lang) || t('scenario.untitled')
  const [runs, refreshRuns] = useRecentRuns()
  const groups = (): readonly MenuGroup[] => [
    ...(runs.length === 0 ? [] : [recentGroup(app, words, runs)]),
    {
      items: [
        ...(openBuiltInId === null
          ? []
          : [{ label: t('scenario.about'), run: () => openDialog(app.panels, 'premise') }]),
        ...commandEntry(app, words, 'editor'),
        { label: t('scenario.file'), run: () => chooseFiles(app, words) },
        ...commandEntry(app, words, 'logs'),
      ],
    },
    ...[...new Set(BUILT_IN.map((scenario) => scenario.asks))].map((question) => ({
      label: translatedText(question, lang),
      items: BUILT_IN.filter((scenario) => scenario.asks === question).map(({ id, document: builtInDocument }) => ({
        label: titleOf(builtInDocument, lang) || id,
        chosen: id === openBuiltInId,
        run: () => void resumeOrOpenBuiltIn(app.opener, id),
      })),
    })),
  ]
  return (
    <Dropdown
      groups={groups}
      columns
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
