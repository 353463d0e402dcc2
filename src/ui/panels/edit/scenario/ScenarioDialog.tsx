/** Dialogs for the scenario: its seed, its JSON text, a file; and for the name of the branch. */
import { SCENARIO_DIALOG_TEXTS } from '#content/locales/features/scenarioDialog.ts'
import { withSeed } from '#model/scenario/edit.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { notifyOfWarnings } from '../import/warnings.ts'
import { markImported } from '#store/session/edits.ts'
import { openAnything } from '#store/links/opening.ts'
import { currentBranch } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import type { ChangeEvent, FormEvent, ReactNode } from 'react'
import { keyBranch } from '../../../acting/branchName.ts'
import { useBranchName } from '../../../shell/BranchMenu.tsx'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { DraftNote } from '../../../widgets/DraftNote.tsx'
import { useIssueText } from '../../../widgets/issueText.ts'
import { useDraft } from '../../../widgets/useDraft.ts'
import styles from '../../../widgets/form.module.css'

const LARGEST_SEED = 2 ** 32 - 1

function ErrorList({ issues }: { readonly issues: readonly ParseIssue[] }): ReactNode {
  const issueText = useIssueText()
  if (issues.length === 0) return null
  return (
    <ul className={styles.errorList}>
      {issues.slice(0, 50).map(({ path, message, cause }) => (
        <li key={`${path} ${message}`}>
          <code>{path || '/'}</code> {issueText({ message, cause })}
        </li>
      ))}
    </ul>
  )
}

function Seed(): ReactNode {
  const { intents, store, panels } = useApp()
  const words = useWords(SCENARIO_DIALOG_TEXTS)
  const { t } = words
  const { id, document, scenario } = currentBranch(store.getState())
  const draft = useDraft(`seed ${id}`, () => String(scenario.seed))
  const { text: seed, setText: setSeed } = draft
  const valid = /^\d{1,10}$/.test(seed) && Number(seed) <= LARGEST_SEED
  const run = (event: FormEvent): void => {
    event.preventDefault()
    if (!valid) return
    draft.clear()
    intents.seek({ ordinal: -1, at: 0 })
    intents.edit(withSeed(document, Number(seed)), keyBranch(words, 'scenarioDialog.seedName', { n: seed }))
    closeDialog(panels)
  }
  const actions = (
    <Button look="primary" type="submit" form="seed" disabled={!valid}>
      {t('scenarioDialog.run')}
    </Button>
  )
  return (
    <DialogFrame title={t('scenarioDialog.seed')} size="small" actions={actions}>
      <form id="seed" className={styles.form} onSubmit={run}>
        <label>
          {t('scenarioDialog.seed')}
          <input inputMode="numeric" value={seed} onChange={(event) => setSeed(event.target.value)} />
        </label>
        <DraftNote draft={draft} />
        <p className={styles.note}>{t('scenarioDialog.seedNote')}</p>
      </form>
    </DialogFrame>
  )
}

function BranchName(): ReactNode {
  const { intents, store, panels } = useApp()
  const { t } = useWords(SCENARIO_DIALOG_TEXTS)
  const branch = currentBranch(store.getState())
  const nameOf = useBranchName()
  const draft = useDraft(`branch name ${branch.id}`, () => nameOf(branch.id))
  const { text: name, setText: setName } = draft
  const rename = (event: FormEvent): void => {
    event.preventDefault()
    draft.clear()
    intents.renameBranch(branch.id, name.trim().slice(0, 200) || branch.name)
    closeDialog(panels)
  }
  const actions = (
    <Button look="primary" type="submit" form="branch-name">
      {t('scenarioDialog.save')}
    </Button>
  )
  return (
    <DialogFrame title={t('branch.rename')} size="small" actions={actions}>
      <form id="branch-name" className={styles.form} onSubmit={rename}>
        <label>
          {t('scenarioDialog.branch')}
          <input value={name} onChange={(event) => setName(event.target.value)} />
        </label>
        <DraftNote draft={draft} />
      </form>
    </DialogFrame>
  )
}

function Whole(): ReactNode {
  const app = useApp()
  const { store, panels, opener } = app
  const { t } = useWords(SCENARIO_DIALOG_TEXTS)
  const { text, setText, clear } = useDraft('scenario', () =>
    printScenario(currentBranch(store.getState()).document, 2),
  )
  const read = readScenario(text)
  const issues = read.ok ? [] : read.error
  const take = (event: ChangeEvent<HTMLInputElement>): void => {
    const file = event.target.files?.[0]
    if (file) void file.text().then(setText)
  }
  const open = (): void => {
    if (!read.ok) return
    clear()
    openAnything(opener, text)
    // The text was pasted or read from a file.
    markImported(opener.writer)
    notifyOfWarnings(app)
    closeDialog(panels)
  }
  const actions = (
    <>
      <label className={styles.file}>
        {t('scenarioDialog.file')} <input type="file" accept=".json,application/json" onChange={take} />
      </label>
      <Button look="primary" disabled={!read.ok} onClick={open}>
        {t('scenarioDialog.open')}
      </Button>
    </>
  )
  return (
    <DialogFrame title={t('scenarioDialog.title')} size="wide" actions={actions}>
      <div className={styles.form}>
        <label>
          {t('scenarioDialog.json')}
          <textarea
            rows={24}
            spellCheck={false}
            aria-invalid={!read.ok}
            value={text}
            onChange={(event) => setText(event.target.value)}
          />
        </label>
        <output>{issues.length === 0 ? '' : t('scenarioDialog.errors', { count: issues.length })}</output>
        <ErrorList issues={issues} />
      </div>
    </DialogFrame>
  )
}

/** `about`: `seed`, `branch`, or null for the whole scenario. */
export function ScenarioDialog({ about }: { readonly about: string | null }): ReactNode {
  if (about === 'seed') return <Seed />
  if (about === 'branch') return <BranchName />
  return <Whole />
}
