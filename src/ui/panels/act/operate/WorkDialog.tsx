/** The short form that submits a job to a batch framework, or a process to BCS. */
import type { Words } from '#content/locales/words.ts'
import { withLateFramework } from '#facts/additions/additions.ts'
import type { App } from '#store/app.ts'
import { actionMoment } from '#store/playback/selectedRow.ts'
import { afterSettling } from '#store/playback/settling.ts'
import { closeDialog, openDialog } from '#store/session/openPanels.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { currentBranch } from '#store/session/session.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { type ReactNode, useState } from 'react'
import { branchNameFromAction } from '../../../acting/branchName.ts'
import { showOutcome, performUserAction } from '../../../acting/perform.ts'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { CheckField } from '../../../widgets/CheckField.tsx'
import { SelectField, TextField } from '../../../widgets/Field.tsx'
import { fieldPropsFactory, useFieldsDraft } from '../../../widgets/useDraft.ts'
import { FormDialog } from '../../../widgets/DialogFrame.tsx'
import {
  FRAMEWORK_KIND,
  hasJobStopped,
  initialWorkFields,
  workAction,
  type WorkError,
  workErrors,
  workFieldsOf,
  type WorkKind,
} from './workForm.ts'
import { clearHandedOverDrafts, prefillFullForm, shortDraftKey } from './workDrafts.ts'

/** Adds a batch framework with the job. */
function addFramework(app: App, words: Words, draft: Extract<ActionDraft, { readonly do: 'submitTasks' }>): boolean {
  return afterSettling(app, words, (startAtMs) => {
    const { document } = currentBranch(app.store.getState())
    const framework = { id: draft.framework, kind: 'batch', startAtMs, tasks: draft.tasks } as const
    if (!app.intents.applyAction(withLateFramework(document, framework), branchNameFromAction(words, draft)))
      return false
    showOutcome(app, startAtMs)
    return true
  })
}

function useWorkForm(kind: WorkKind) {
  const app = useApp()
  const words = useWords('work')
  const scenario = useBranch((branch) => branch.scenario)
  const edited = useEditedAction()
  const earlier = edited && workFieldsOf(edited.draft)
  const {
    fields: typed,
    change,
    clear,
  } = useFieldsDraft(earlier ? null : shortDraftKey(kind), () => earlier ?? initialWorkFields(scenario, kind))
  const [errors, setErrors] = useState<readonly WorkError[]>([])
  const frameworks = frameworksOf(scenario, FRAMEWORK_KIND[kind])
  const hasFramework = frameworks.length > 0
  // The framework of a draft may have been removed or renamed since.
  const framework = frameworks.includes(typed.framework) ? typed.framework : initialWorkFields(scenario, kind).framework
  const fields = { ...typed, framework }
  const submit = (): void => {
    const mayReuseName = fields.name === earlier?.name || (!edited && hasJobStopped(actionMoment(app), fields))
    const found = workErrors(scenario, fields).filter((error) => error !== 'taken' || !mayReuseName)
    setErrors(found)
    if (found.length > 0) return
    const draft = workAction(kind, fields, edited?.draft)
    if (edited) return void edited.save(draft)
    const needsFramework = !hasFramework && draft.do === 'submitTasks'
    const isSubmitted = needsFramework ? addFramework(app, words, draft) : performUserAction(app, words, draft)
    if (!isSubmitted) return
    clear()
    clearHandedOverDrafts(app, draft.do)
    closeDialog(app.panels)
  }
  const openFullForm = (): void => {
    // The full form has JSON, which cannot show a text that is no number.
    const malformed = workErrors(scenario, fields).filter(
      (error) => error !== 'name' && error !== 'taken' && Number.isNaN(Number(fields[error])),
    )
    if (malformed.length > 0) return setErrors(malformed)
    const draft = workAction(kind, fields, edited?.draft)
    if (edited) return edited.showAllFields(draft)
    prefillFullForm(app, draft)
    openDialog(app.panels, 'operate', draft.do)
  }
  return { fields, change, errors, frameworks, submit, openFullForm }
}

export function WorkDialog({ kind }: { readonly kind: WorkKind }): ReactNode {
  const { t } = useWords('work')
  // A lesson may be about to ask what the note says.
  const isExercise = useOpenPanels(({ isTaskOpen }) => isTaskOpen)
  const edited = useEditedAction()
  const { fields, change, errors, frameworks, submit, openFullForm } = useWorkForm(kind)
  const hasFramework = frameworks.length > 0
  const actions = hasFramework && <Button onClick={openFullForm}>{t('more')}</Button>
  const field = fieldPropsFactory(fields, change)
  const ignoresStop = { checked: fields.ignoresStop, onChange: (isOn: boolean) => change({ ignoresStop: isOn }) }
  const input = (key: Exclude<WorkError, 'taken'>, label: string): ReactNode => {
    const error = errors.find((found) => found === key || (key === 'name' && found === 'taken'))
    const inputMode = key === 'name' ? 'text' : 'decimal'
    return <TextField label={label} {...field(key)} error={error && t(`error.${error}`)} inputMode={inputMode} />
  }
  return (
    <FormDialog
      title={edited?.title ?? t(`title.${kind}`)}
      submitLabel={edited?.saveLabel ?? t(`act.submit.${kind}`)}
      onSubmit={submit}
      actions={actions}
    >
      {input('name', t('name'))}
      {input('cpus', t('cpus'))}
      {input('mem', t('mem'))}
      {input('count', t(`count.${kind}`))}
      {kind === 'job' ? input('seconds', t('seconds')) : <CheckField label={t('ignoresStop')} {...ignoresStop} />}
      {frameworks.length > 1 && !edited?.isOfFramework ? (
        <SelectField label={t('framework')} {...field('framework')} options={frameworks} />
      ) : null}
      {hasFramework && !isExercise ? <p className="muted">{t(`about.${kind}`)}</p> : null}
      {hasFramework ? null : <p className="muted">{t('newFramework', { name: fields.framework })}</p>}
    </FormDialog>
  )
}
