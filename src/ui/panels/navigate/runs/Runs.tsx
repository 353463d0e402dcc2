/** List of the runs stored in this browser, the newest first; each can be opened or deleted. */
import { PLAYGROUND } from '#store/links/builtIn.ts'
import { openBuiltIn, openStoredWorkspace } from '#store/links/opening.ts'
import { runTitle } from '#store/persistence/runTitle.ts'
import type { WorkspaceSummary } from '#store/persistence/summary.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { STORES_WORK } from '#store/standalone.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { IconButton } from '../../../widgets/Button.tsx'
import { Confirm } from '../../../widgets/Confirm.tsx'
import { useApp, useSession, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { runNote } from './runText.ts'
import styles from './runs.module.css'

interface RowProps {
  readonly run: WorkspaceSummary
  readonly runs: readonly WorkspaceSummary[]
  readonly forget: (id: string) => void
}

function Row({ run, runs, forget }: RowProps): ReactNode {
  const { opener, panels } = useApp()
  const words = useWords('runs')
  const isOpen = useSession((session) => session.workspace === run.id)
  const [isConfirming, setConfirming] = useState(false)
  const name = runTitle(words, run)
  const open = (): void => {
    void openStoredWorkspace(opener, run.id)
    closeDialog(panels)
  }
  if (isConfirming)
    return (
      <li className={styles.row}>
        <Confirm
          question={words.t('runs.delete.question', { name })}
          confirmLabel={words.t('runs.delete.confirm')}
          onConfirm={() => forget(run.id)}
          onCancel={() => setConfirming(false)}
        />
      </li>
    )
  return (
    <li className={styles.row}>
      <button type="button" className={styles.open} onClick={open}>
        <span>{name}</span>
        <small>{runNote(words, run, runs, isOpen)}</small>
      </button>
      <IconButton icon="trash" label={words.t('runs.delete', { name })} onClick={() => setConfirming(true)} />
    </li>
  )
}

export function Runs(): ReactNode {
  const { t } = useWords('runs')
  const { opener } = useApp()
  const [runs, setRuns] = useState<readonly WorkspaceSummary[] | null>(null) // Null until they are loaded.
  const [isStoring, setStoring] = useState(true)
  useEffect(() => {
    void opener.persistence.workspaceStore().then(async (workspaceStore) => {
      setRuns(await workspaceStore.list())
      setStoring(workspaceStore.isStoring)
    })
  }, [opener])
  const [hasFailed, setFailed] = useState(false)
  const forget = async (id: string): Promise<void> => {
    const { writer } = opener
    if (id === writer.session.workspace) openBuiltIn(opener, PLAYGROUND)
    // That notice may offer the deleted run.
    writer.set({ notices: writer.session.notices.filter(({ key }) => key !== 'notice.latestRun') })
    const workspaceStore = await opener.persistence.workspaceStore()
    try {
      await workspaceStore.forget(id)
      setFailed(false)
      setRuns((before) => before?.filter((run) => run.id !== id) ?? null)
    } catch {
      setFailed(true)
    }
  }
  const savedNote = runs?.length === 0 ? 'runs.none' : 'runs.note'
  const storedNote = isStoring ? savedNote : 'runs.notStored'
  return (
    <DialogFrame title={t('command.runs')} isStack>
      <p className="secondary">{t(STORES_WORK ? storedNote : 'runs.inMemory')}</p>
      {hasFailed ? (
        <p role="alert" className="error-bar">
          {t('runs.delete.failed')}
        </p>
      ) : null}
      <ol aria-label={t('command.runs')} aria-busy={runs === null}>
        {(runs ?? []).map((run) => (
          <Row key={run.id} run={run} runs={runs ?? []} forget={(id) => void forget(id)} />
        ))}
      </ol>
    </DialogFrame>
  )
}
