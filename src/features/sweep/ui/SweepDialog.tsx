/** “Find me a run where…”: a sweep searches many seeds in workers and lists matching runs to open, shrink or share. */
import { workerCountFor } from '#features/sweep/store/sweeping.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import { builtIn } from '#store/links/builtIn.ts'
import { sameDocument } from '#store/links/opening.ts'
import { currentBranch } from '#store/session/session.ts'
import { type FormEvent, type ReactNode, useEffect } from 'react'
import { useStore } from 'zustand'
import { saveText } from '#ui/panels/share/dialog/files.ts'
import { Button } from '#ui/widgets/Button.tsx'
import { CopyButton } from '#ui/widgets/CopyButton.tsx'
import { DialogFrame } from '#ui/widgets/DialogFrame.tsx'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { useScrollIntoView } from '#ui/widgets/useScrollIntoView.ts'
import {
  adaptToScenario,
  EXPORTED_FILE_NAME,
  sweepFormChoices,
  sweepCommandLine,
  type SweepDraft,
  type DraftForm,
  parseStoredDraft,
  serializeDraft,
  defaultSweepDraft,
} from './draft.ts'
import { searchStore, hasNoErrors, fieldErrorsOf, startSearch, stopSearch } from './sweepSearch.ts'
import { HitGroups } from './HitGroups.tsx'
import { SweepConditionFields, SearchSpaceFields } from './SweepFields.tsx'

function Progress(): ReactNode {
  const { t, number } = useWords('sweep')
  const { found, running, stopped } = useStore(searchStore)
  const container = useScrollIntoView<HTMLDivElement>(running)
  if (!found) return null
  const { tried, total, hits, hitGroups, impossible, failed, unseen = [] } = found
  const hasUnknownName = !running && tried > impossible + failed && unseen.length > 0
  const parts = [
    t('tried', { tried: number(tried), count: total }),
    t('hits', { count: hits }),
    t('hitGroups', { count: hitGroups.length }),
    impossible > 0 && t('impossible', { count: impossible }),
    failed > 0 && t('failed', { count: failed }),
    stopped && t('stopped'),
    hasUnknownName && t('unseen', { names: unseen.join(', ') }),
    !running && !stopped && !hasUnknownName && hits === 0 && t('nothing'),
  ]
  return (
    <div className="stack" ref={container}>
      <progress aria-label={t('progress')} max={total} value={tried} />
      <output aria-live={running ? 'off' : 'polite'}>{parts.filter(Boolean).join(' · ')} </output>
    </div>
  )
}

const STORED_DRAFT_KEY = 'find'

/**
 * The form's values. They are stored with the scenario, to survive a reload. Opening a found run changes the scenario,
 * so they are also kept in `searchStore`.
 */
function useSweepDraft(): DraftForm {
  const { store, intents } = useApp()
  const { document } = currentBranch(store.getState())
  const inMemory = useStore(searchStore, (search) => search.draft)
  const choices = sweepFormChoices(document)
  const previous = inMemory ?? parseStoredDraft(store.getState().drafts[STORED_DRAFT_KEY], defaultSweepDraft(choices))
  const draft = adaptToScenario(previous, choices)
  // Remembers a draft that was just restored or adapted. One that fits the scenario stays the same object.
  useEffect(() => {
    if (draft !== inMemory) searchStore.setState({ draft })
  })
  const change = (changedFields: Partial<SweepDraft>): void => {
    searchStore.setState({ draft: { ...draft, ...changedFields } })
    intents.setDraft(STORED_DRAFT_KEY, serializeDraft({ ...draft, ...changedFields }))
  }
  return { draft, choices, change }
}

interface CommandLineProps {
  readonly draft: SweepDraft
  readonly document: ScenarioDocument
  /** Id of the built-in scenario that the document came from. */
  readonly base: string | null
}

/** The command names a built-in scenario only while that is unchanged. Otherwise it needs the scenario as a file. */
function CommandLine({ draft, document, base }: CommandLineProps): ReactNode {
  const { t } = useWords('sweep')
  const original = builtIn(base)
  const isBuiltIn = original !== undefined && sameDocument(original, document)
  const command = sweepCommandLine(draft, isBuiltIn ? base : null)
  const save = (): void => saveText(EXPORTED_FILE_NAME, 'application/json', `${printScenario(document, 2)}\n`)
  return (
    <details className="secondary">
      <summary>{t('command')}</summary>
      <p>
        <code>{command}</code>
      </p>
      <p className="flex-wrap">
        <CopyButton text={command} label={t('copyCommand')} />
        {isBuiltIn ? null : <Button onClick={save}>{t('saveScenario', { name: EXPORTED_FILE_NAME })}</Button>}
      </p>
    </details>
  )
}

export function SweepDialog(): ReactNode {
  const app = useApp()
  const { t } = useWords('sweep')
  const running = useStore(searchStore, (search) => search.running)
  const form = useSweepDraft()
  const { draft } = form
  const session = app.store.getState()
  const { document } = currentBranch(session)
  const fieldErrors = fieldErrorsOf(draft, document)
  const builtInScenarioId = session.base
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    if (hasNoErrors(fieldErrors)) startSearch(app, draft, document, builtInScenarioId)
  }
  return (
    <DialogFrame title={t('title')} size="wide">
      <form className="stack" onSubmit={submit}>
        <SweepConditionFields {...form} errors={fieldErrors} />
        <SearchSpaceFields {...form} errors={fieldErrors} />
        <p className="flex-wrap">
          {/* Separate keys: a button that became a submit button during the click would submit the form. */}
          {running ? (
            <Button key="stop" variant="primary" onClick={stopSearch}>
              {t('stop')}
            </Button>
          ) : (
            <Button key="start" variant="primary" type="submit" disabled={!hasNoErrors(fieldErrors)}>
              {t('start')}
            </Button>
          )}
          <span className="muted">{t('workers', { count: workerCountFor(navigator.hardwareConcurrency) })}</span>
        </p>
        <Progress />
        <HitGroups />
        <CommandLine draft={draft} document={document} base={builtInScenarioId} />
      </form>
    </DialogFrame>
  )
}
