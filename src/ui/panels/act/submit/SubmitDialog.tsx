/** Dialog to submit or update an app or pod. A form and a JSON tab edit one text, which is validated as it is typed. */
import { NEW_APP_TEXTS } from '#content/locales/features/newApp.ts'
import { SUBMIT_TEXTS } from '#content/locales/features/submit.ts'
import { explainErrorKeys } from '#content/locales/jsonErrorText.ts'
import { EMPTY_CLUSTER } from '#model/marathon/answer.ts'
import { isPodDocument, podRequest } from '#model/marathon/podDocument.ts'
import { importPlanStore } from '#store/links/importPlan.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { currentBranch } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type FormEvent, type ReactNode, useMemo, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { CheckField, SelectField, TextField } from '../../../widgets/Field.tsx'
import { DraftNote } from '../../../widgets/DraftNote.tsx'
import { Icon } from '../../../widgets/Icon.tsx'
import { Tabs } from '../../../widgets/Tabs.tsx'
import { useDraft } from '../../../widgets/useDraft.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { type AppJson, keysWithoutField } from './appForm.ts'
import { AppFields } from './AppFields.tsx'
import {
  findAppAtCursor,
  appUpdateText,
  newAppText,
  isDeploying,
  toIndentedJson,
  withRemovedKeys,
} from './documents.ts'
import { exampleAppDocument, EXAMPLES } from './examples.ts'
import { Corrections } from './Corrections.tsx'
import { NoCapacity, CapacityPicture, useForecast } from './Capacity.tsx'
import { marathonViewAtCursor, predictResponse, parseAppJson, type PredictedResponse } from './predictResponse.ts'
import { Warnings } from './Warnings.tsx'
import styles from './submit.module.css'

const isAccepted = ({ status }: PredictedResponse): boolean => status < 300

function Verdict({ response }: { readonly response: PredictedResponse }): ReactNode {
  const words = useWords(SUBMIT_TEXTS)
  const { t } = words
  const appErrors = (response.errors.get('') ?? []).map((error) => explainErrorKeys(words, error))
  const good = isAccepted(response)
  return (
    <div className={styles.verdict} data-good={good || undefined} aria-live="polite">
      <p>
        <Icon name={good ? 'check' : 'warning'} />
        {good ? t('submit.ready') : t('submit.answer', { status: String(response.status), message: response.message })}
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

/** Edits a field of the document; text that is not valid JSON is returned unchanged. */
function applyEdit(text: string, edit: (doc: AppJson) => AppJson): string {
  const { doc } = parseAppJson(text)
  return doc ? toIndentedJson(edit(doc)) : text
}

function FormTab({ read, setText, response, setTab }: AppDraft): ReactNode {
  const { t, list } = useWords(SUBMIT_TEXTS)
  if (read.doc === null || isPodDocument(read.doc)) {
    return (
      <div className="stack boxed">
        <p>{read.doc === null ? t('submit.notJson', { what: read.error }) : t('submit.podInJson')}</p>
        <Button onClick={() => setTab('json')}>{t('submit.showJson')}</Button>
      </div>
    )
  }
  const others = keysWithoutField(read.doc)
  return (
    <>
      <AppFields
        doc={read.doc}
        errors={response.errors}
        onChange={(edit) => setText((newest) => applyEdit(newest, edit))}
      />
      {others.length > 0 ? <p className="muted">{t('submit.unknown', { list: list(others) })}</p> : null}
    </>
  )
}

function Examples({ choose }: { readonly choose: (text: string) => void }): ReactNode {
  const { t } = useWords(SUBMIT_TEXTS)
  const say = useWords(NEW_APP_TEXTS).t
  const scenario = useBranch((branch) => branch.scenario)
  return (
    <p className="flex-wrap secondary">
      {t('submit.example')}
      {EXAMPLES.map((name) => (
        <Button key={name} variant="link" onClick={() => choose(toIndentedJson(exampleAppDocument(name, scenario)))}>
          {say(`example.${name}`)}
        </Button>
      ))}
    </p>
  )
}

type AppDraft = ReturnType<typeof useAppDraft>

function MarathonSelect({ marathons, framework, setFramework }: AppDraft): ReactNode {
  const label = useWords(SUBMIT_TEXTS).t('submit.framework')
  if (marathons.length < 2) return null
  return <SelectField label={label} hidesLabel value={framework} options={marathons} onChange={setFramework} />
}

function useAppDraft(idToUpdate: string | null) {
  const app = useApp()
  const words = useWords()
  const session = app.store.getState()
  const marathons = frameworksOf(currentBranch(session).scenario, 'marathon')
  const [framework, setFramework] = useState(
    () => (idToUpdate && findAppAtCursor(session, idToUpdate)?.framework) || (marathons[0] ?? ''),
  )
  const draft = useDraft(idToUpdate === null ? 'submit' : `update ${idToUpdate}`, () =>
    idToUpdate === null ? newAppText(session) : appUpdateText(session, idToUpdate),
  )
  const { text } = draft
  const read = parseAppJson(text)
  const [tab, setTab] = useState<'form' | 'json'>(() => (needsJson(text) ? 'json' : 'form'))
  const [force, setForce] = useState(() => idToUpdate !== null && isDeploying(session, idToUpdate))
  const document = useBranch((branch) => branch.document)
  // Depends on the document, as this dialog can change the cluster's settings.
  const cluster = useMemo(
    () => (document ? marathonViewAtCursor(app.store.getState(), framework) : EMPTY_CLUSTER),
    [app, framework, document],
  )
  const response = useMemo(() => predictResponse(text, cluster, idToUpdate), [text, cluster, idToUpdate])
  /** A document that Marathon refuses is only sent if the user wants to see the refusal. */
  const send = (): void => {
    const { doc } = read
    if (!doc) return
    const forceOption = force ? { force: true } : {}
    const isPod = idToUpdate === null ? isPodDocument(doc) : cluster.pods.includes(idToUpdate)
    const body = idToUpdate === null || isPod ? doc : withRemovedKeys(app.store.getState(), idToUpdate, doc)
    const request = isPod
      ? { ...podRequest(doc, idToUpdate, force), framework }
      : ({ do: idToUpdate === null ? 'submitApp' : 'updateApp', framework, app: body, ...forceOption } as const)
    if (!performUserAction(app, words, request)) return
    // A refused text is kept as a draft, so that it can be corrected.
    if (isAccepted(response)) draft.clear()
    closeDialog(app.panels)
    // In a lesson, playing pauses at its next step.
    if (isAccepted(response) && app.panels.getState().lesson !== null) app.intents.setPlaying(true)
  }
  const choices = { framework, setFramework, marathons, force, setForce, tab, setTab }
  return { ...draft, ...choices, isNew: idToUpdate === null, read, cluster, response, send }
}

/** Whether the form cannot show a text. */
function needsJson(text: string): boolean {
  const { doc } = parseAppJson(text)
  return doc === null || isPodDocument(doc)
}

function Content(appDraft: AppDraft): ReactNode {
  const { text, setText, response, cluster, framework, isNew, tab, setTab } = appDraft
  const words = useWords(SUBMIT_TEXTS)
  const { t } = words
  const listsErrors = tab === 'json' || needsJson(text)
  const choose = (example: string): void => {
    setText(example)
    if (needsJson(example)) setTab('json')
  }
  return (
    <div className="stack">
      {isNew ? <Examples choose={choose} /> : null}
      {isNew ? (
        <Corrections text={text} setText={setText} cluster={cluster} framework={framework} lines={listsErrors} />
      ) : null}
      {tab === 'form' ? (
        <FormTab {...appDraft} />
      ) : (
        <TextField
          label={t('submit.json')}
          hidesLabel
          rows={20}
          value={text}
          onChange={setText}
          isInvalid={!isAccepted(response)}
          errors={isNew ? [] : response.errorTexts.map((error) => explainErrorKeys(words, error))}
        />
      )}
    </div>
  )
}

/** `about`: id of the app to update, or null for a new one. */
export function SubmitDialog({ about }: { readonly about: string | null }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords(SUBMIT_TEXTS)
  const appDraft = useAppDraft(about)
  const { text, read, response, force, setForce, framework, tab, setTab } = appDraft
  const isRefused = !isAccepted(response)
  const isImported = importPlanStore.getState().refused.some((one) => one.text === text)
  const forecast = useForecast(about === null ? response.app : null, framework)
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    if (!isRefused) return appDraft.send()
    // An error of the app as a whole belongs to no field; then the first field gets the focus.
    const find = (selector: string) => event.currentTarget.querySelector<HTMLElement>(selector)
    const field = find('[aria-invalid=true]') ?? find('input, textarea')
    field?.focus()
  }
  const actions = (
    <>
      <Verdict response={response} />
      {response.app && read.doc ? <Warnings doc={read.doc} app={response.app} cluster={appDraft.cluster} /> : null}
      {forecast ? <NoCapacity found={forecast} framework={framework} /> : null}
      {isRefused && read.doc !== null ? <Button onClick={appDraft.send}>{t('sendAnyway')}</Button> : null}
      <Button onClick={() => closeDialog(panels)}>{t('dialog.cancel')}</Button>
      <Button variant="primary" type="submit" form="submit-app" disabled={read.doc === null}>
        {t(about !== null ? 'submit.update' : isPodDocument(read.doc) ? 'submit.doPod' : 'submit.do')}
      </Button>
    </>
  )
  return (
    <DialogFrame
      title={about === null ? t('submit.title') : t('submit.updateTitle', { name: about })}
      actions={actions}
    >
      <form id="submit-app" onSubmit={submit}>
        {isImported ? null : <DraftNote draft={appDraft} />}
        <Tabs
          label={t('submit.title')}
          value={tab}
          options={['form', 'json']}
          nameOf={(value) => t(`submit.${value}`)}
          onChange={setTab}
          aside={<MarathonSelect {...appDraft} />}
        >
          <Content {...appDraft} />
        </Tabs>
        {forecast ? <CapacityPicture found={forecast} framework={framework} name={response.app?.id ?? ''} /> : null}
        {about === null ? null : <CheckField label={t('submit.force')} checked={force} onChange={setForce} />}
      </form>
    </DialogFrame>
  )
}
