/** List of the runs stored in this browser, the newest first; each can be opened or deleted. */
import { openStoredWorkspace } from '#store/links/opening.ts'
import type { WorkspaceSummary } from '#store/persistence/workspace.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { STORES_WORK } from '#store/standalone.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { IconButton } from '../../../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { runNote, runTitle } from './runText.ts'
import styles from './runs.module.css'

function Row({ run, forget }: { readonly run: WorkspaceSummary; readonly forget: (id: string) => void }): ReactNode {
  const { opener, panels } = useApp()
  const words = useWords('runs')
  const isOpen = useSession((session) => session.workspace === run.id)
  const name = runTitle(words, run)
  const open = (): void => {
    void openStoredWorkspace(opener, run.id)
    closeDialog(panels)
  }
  return (
    <li className={styles.row}>
      <button type="button" className={styles.open} onClick={open}>
        <span>{name}</span>
        <small>{runNote(words, run, isOpen)}</small>
      </button>
      {isOpen ? null : (
        <IconButton icon="trash" label={words.t('runs.delete', { name })} onClick={() => forget(run.id)} />
      )}
    </li>
  )
}

export function Runs(): ReactNode {
  const { t } = useWords('runs')
  const { opener } = useApp()
  const [runs, setRuns] = useState<readonly WorkspaceSummary[] | null>(null) // Null until they are loaded.
  useEffect(() => {
    void opener.persistence.workspaceStore().then(async (workspaceStore) => setRuns(await workspaceStore.list()))
  }, [opener])
  const forget = (id: string): void => {
    setRuns((before) => before?.filter((run) => run.id !== id) ?? null)
    void opener.persistence.workspaceStore().then((workspaceStore) => workspaceStore.forget(id))
  }
  const storedNote = runs?.length === 0 ? 'runs.none' : 'runs.note'
  return (
    <DialogFrame title={t('command.runs')}>
      <p className="secondary">{t(STORES_WORK ? storedNote : 'runs.inMemory')}</p>
      <ol aria-label={t('command.runs')} aria-busy={runs === null}>
        {(runs ?? []).map((run) => (
          <Row key={run.id} run={run} forget={forget} />
        ))}
      </ol>
    </DialogFrame>
  )
}
