/** Dialog to submit or update an app or pod. A form and a JSON tab edit one text, which is validated as it is typed. */
import { explainErrorKeys } from '#content/locales/jsonErrorText.ts'
import { losesDigitsIfPrinted } from '#model/import/validateApps.ts'
import { isPodDocument } from '#model/marathon/podDocument.ts'
import { importPlanStore } from '#store/links/importPlan.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type FormEvent, type ReactNode, useRef, useState } from 'react'
import { useEditedAction } from '../../../editing/editedAction.ts'
import type { DialogProps } from '../../../shell/Dialogs.tsx'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { CheckField } from '../../../widgets/CheckField.tsx'
import { SelectField, TextField } from '../../../widgets/Field.tsx'
import { DraftNote } from '../../../widgets/DraftNote.tsx'
import { Icon } from '../../../widgets/Icon.tsx'
import { Tabs } from '../../../widgets/Tabs.tsx'
import { useActionMoment } from '../../../widgets/moment.ts'
import { FitPicture } from '../../inspect/cluster/FitPicture.tsx'
import { type AppJson, keysWithoutField } from './appForm.ts'
import { AppFields } from './AppFields.tsx'
import { toIndentedJson } from './indentedJson.ts'
import { takenNames } from './takenNames.ts'
import { exampleAppDocument, EXAMPLES } from './examples.ts'
import { Corrections, Warnings } from './Problems.tsx'
import { useForecast } from './Capacity.tsx'
import { parseAppJson, WHOLE_APP } from './predictResponse.ts'
import { type AppDraft, useAppDraft } from './useAppDraft.ts'
import styles from './submit.module.css'

/** Says whether Marathon would accept the app, going by its predicted `response`. */
function Verdict({ draft }: { readonly draft: AppDraft }): ReactNode {
  const { response, isAccepted, changesId, isLocked, isDeleted, updatedId } = draft
  const words = useWords('submit')
  const { t } = words
  const appErrors = (response.errors.get(WHOLE_APP) ?? []).map((error) => explainErrorKeys(words, error))
  const refusal = changesId
    ? t('idIsFixed')
    : t('submit.answer', { status: String(response.status), message: response.message })
  const acceptance = isDeleted ? t('deleted', { name: updatedId ?? '' }) : t('submit.ready')
  const isGood = isAccepted && !isDeleted
  return (
    <div className={styles.verdict} data-good={isGood || undefined} aria-live="polite">
      <p>
        <Icon name={isGood ? 'check' : 'warning'} />
        {isAccepted ? acceptance : isLocked ? t('submit.locked') : refusal}
      </p>
      {appErrors.length > 0 ? (
        <ul className="bullets" aria-label={t('submit.atWhole')}>
          {appErrors.map((error) => (
            <li key={error}>{error}</li>
          ))}
        </ul>
      ) : null}
    </div>
  )
}

/** The form can show neither invalid JSON nor a pod, and would turn a variable's `3.10` into `3.1`. */
function needsJsonTab(text: string): boolean {
  const { doc } = parseAppJson(text)
  return doc === null || isPodDocument(doc) || losesDigitsIfPrinted(text)
}

interface TabProps {
  readonly draft: AppDraft
  readonly showJson: () => void
}

function FormTab({
  draft: { text, parsed, setText, response, isNew, updatedId, changesId },
  showJson,
}: TabProps): ReactNode {
  const { t, list } = useWords('submit')
  if (parsed.doc === null || needsJsonTab(text)) {
    const reasonKey = isPodDocument(parsed.doc) ? 'submit.podInJson' : 'submit.quotesInJson'
    return (
      <div className="stack boxed">
        <p>{parsed.doc === null ? t('submit.notJson', { what: parsed.error }) : t(reasonKey)}</p>
        <Button onClick={showJson}>{t('submit.showJson')}</Button>
      </div>
    )
  }
  const applyEdit = (edit: (doc: AppJson) => AppJson): void =>
    setText((currentText) => {
      const { doc } = parseAppJson(currentText)
      return doc ? toIndentedJson(edit(doc)) : currentText
    })
  const jsonOnlyKeys = keysWithoutField(parsed.doc)
  return (
    <>
      <AppFields
        doc={parsed.doc}
        errors={response.errors}
        isUpdate={updatedId !== null}
        locksId={!isNew && !changesId}
        onChange={applyEdit}
      />
      {jsonOnlyKeys.length > 0 ? <p className="muted">{t('submit.unknown', { list: list(jsonOnlyKeys) })}</p> : null}
    </>
  )
}

function Examples({ onChoose }: { readonly onChoose: (text: string) => void }): ReactNode {
  const { t } = useWords('submit')
  const exampleName = useWords('newApp').t
  const scenario = useBranch((branch) => branch.scenario)
  const page = useApp()
  const choose = (name: (typeof EXAMPLES)[number]): void =>
    onChoose(toIndentedJson(exampleAppDocument(name, scenario, takenNames(sessionForAction(page)))))
  return (
    <p className="flex-wrap secondary">
      {t('submit.example')}
      {EXAMPLES.map((name) => (
        <Button key={name} variant="link" onClick={() => choose(name)}>
          {exampleName(`example.${name}`)}
        </Button>
      ))}
    </p>
  )
}

function MarathonSelect({ draft: { framework, setFramework, isNew } }: { readonly draft: AppDraft }): ReactNode {
  const scenario = useBranch((branch) => branch.scenario)
  const marathons = frameworksOf(scenario, 'marathon')
  const label = useWords('submit').t('submit.framework')
  const isEarlierAction = useEditedAction() !== null
  if (marathons.length < 2) return null
  return (
    <SelectField
      label={label}
      hidesLabel
      value={framework}
      disabled={!isNew && !isEarlierAction}
      options={marathons}
      onChange={setFramework}
    />
  )
}

function TabContent({ draft, tab, showJson }: TabProps & { readonly tab: 'form' | 'json' }): ReactNode {
  const { text, setText, response, isNew } = draft
  const words = useWords('submit')
  const { t } = words
  const listsErrors = tab === 'json' || needsJsonTab(text) // Otherwise each form field shows its own errors.
  const onChoose = (example: string): void => {
    setText(example)
    if (needsJsonTab(example)) showJson()
  }
  return (
    <div className="stack">
      {isNew ? <Examples onChoose={onChoose} /> : null}
      {draft.addsRacks ? <p className="muted">{words.with('newApp').t('spread.racksOnSubmit')}</p> : null}
      {isNew ? <Corrections draft={draft} listsErrors={listsErrors} /> : null}
      {tab === 'form' ? (
        <FormTab draft={draft} showJson={showJson} />
      ) : (
        <TextField
          label={t('submit.json')}
          hidesLabel
          rows={20}
          value={text}
          onChange={setText}
          isInvalid={!draft.isAccepted && !draft.isLocked}
          errors={isNew ? [] : response.errorTexts.map((error) => explainErrorKeys(words, error))}
        />
      )}
    </div>
  )
}

/** Two rows with one name are not both in the draft's text. As on Submit, the browser then shows the row's error. */
function reportRowsValidity(form: HTMLFormElement | null): boolean {
  return [...(form?.querySelectorAll('input') ?? [])].every((one) => !one.validity.customError || one.reportValidity())
}

/** `about`: id of the app to update, or null for a new one. */
export function SubmitDialog({ about, framework: frameworkOfApp }: DialogProps): ReactNode {
  const { panels } = useApp()
  const { t } = useWords('submit')
  const draft = useAppDraft(about, frameworkOfApp)
  const edited = useEditedAction()
  const { text, parsed, response, framework, updatedId } = draft
  const isNew = updatedId === null
  const [tab, setTab] = useState<'form' | 'json'>(() => (needsJsonTab(text) ? 'json' : 'form'))
  const form = useRef<HTMLFormElement>(null)
  const isRefused = !draft.isAccepted
  // An import opens a refused app here by saving it as a draft. The user typed nothing, so omit "draft restored".
  const isImported = importPlanStore.getState().refused.some((app) => app.text === text)
  const forecast = useForecast(isNew ? response.app : null, framework, draft.addsRacks)
  const moment = useActionMoment()
  const owner = { framework, app: response.app?.id ?? '' }
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    if (!isRefused) return draft.send()
    if (draft.isLocked) return document.querySelector<HTMLElement>('input[form=submit-app]')?.focus()
    // An error of the app as a whole belongs to no field; then the first field gets the focus.
    const find = (selector: string) => event.currentTarget.querySelector<HTMLElement>(selector)
    const field = find('[aria-invalid=true]') ?? find('input, textarea')
    field?.focus()
  }
  const createLabelKey = isPodDocument(parsed.doc) ? 'submit.doPod' : 'submit.do'
  const title = isNew ? t('submit.title') : t('submit.updateTitle', { name: updatedId })
  const footer = (
    <>
      {isNew ? null : <ForceField draft={draft} />}
      <Verdict draft={draft} />
      <Warnings draft={draft} forecast={forecast} />
      {isRefused && parsed.doc !== null && !draft.changesId ? (
        <Button onClick={() => reportRowsValidity(form.current) && draft.send()}>{t('sendAnyway')}</Button>
      ) : null}
      <Button onClick={() => closeDialog(panels)}>{t('dialog.cancel')}</Button>
      <Button variant="primary" type="submit" form="submit-app" disabled={parsed.doc === null}>
        {edited?.saveLabel ?? t(isNew || draft.isDeleted ? createLabelKey : 'submit.update')}
      </Button>
    </>
  )
  return (
    <DialogFrame title={edited?.title ?? title} actions={footer}>
      <form ref={form} id="submit-app" onSubmit={submit}>
        {isImported ? null : <DraftNote draft={draft} />}
        <Tabs
          label={t('submit.title')}
          value={tab}
          options={['form', 'json']}
          nameOf={(value) => t(`submit.${value}`)}
          onChange={(next) => reportRowsValidity(form.current) && setTab(next)}
          aside={<MarathonSelect draft={draft} />}
        >
          <TabContent draft={draft} tab={tab} showJson={() => setTab('json')} />
        </Tabs>
        {forecast?.cause && !edited ? <FitPicture moment={moment} owner={owner} fit={forecast} /> : null}
      </form>
    </DialogFrame>
  )
}

/** It can be ticked by default, so it must be in view when the user sends the update. */
function ForceField({ draft }: { readonly draft: AppDraft }): ReactNode {
  const { force, setForce, isUnsafeToOverride, updatedId } = draft
  const { t } = useWords('submit')
  return (
    <div className={styles.force}>
      <CheckField label={t('submit.force')} form="submit-app" checked={force} onChange={setForce} />
      {isUnsafeToOverride ? <small>{t('notice.unsafeToOverride', { name: updatedId ?? '' })}</small> : null}
    </div>
  )
}
