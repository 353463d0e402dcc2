/**
 * Dialog to submit or update an app: a form and JSON for the same text, validated by Marathon's own rules while typing.
 */
import { SUBMIT_TEXTS } from '#content/locales/features/submit.ts'
import { type ClusterView, EMPTY_CLUSTER } from '#model/marathon/answer.ts'
import { appsAt } from '#derive/panels/seriesIndex.ts'
import { planned } from '#store/links/planned.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { isOverviewShown } from '#store/session/overviewShown.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type Dispatch, type FormEvent, type ReactNode, type SetStateAction, useMemo, useRef, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { DraftNote } from '../../../widgets/DraftNote.tsx'
import { Icon } from '../../../widgets/Icon.tsx'
import { Tabs } from '../../../widgets/Tabs.tsx'
import { type Draft, useDraft } from '../../../widgets/useDraft.ts'
import { perform } from '../../../acting/perform.ts'
import { type Doc, unshown } from './appForm.ts'
import { AppFields } from './AppFields.tsx'
import { Mending } from './Mending.tsx'
import { ReleaseNotes } from './ReleaseNotes.tsx'
import { NoRoom, RoomPicture, useForecast } from './Room.tsx'
import { clusterOf, judged, readText, type Judgement } from './judge.ts'
import { showRefusal } from './refusal.ts'
import styles from './submit.module.css'

const EXAMPLES = {
  sleep: { id: '/sleep', cmd: 'sleep 60', cpus: 0.5, mem: 64, instances: 1 },
  docker: {
    id: '/web',
    container: { type: 'DOCKER', docker: { image: 'nginx' } },
    cpus: 0.5,
    mem: 128,
    instances: 2,
    portDefinitions: [{ port: 0, protocol: 'tcp', name: 'http' }],
    healthChecks: [{ protocol: 'MESOS_HTTP', path: '/', portIndex: 0 }],
  },
  crash: {
    id: '/crash',
    cmd: 'sleep 2; exit 1',
    cpus: 0.1,
    mem: 32,
    instances: 1,
    backoffSeconds: 1,
    backoffFactor: 2,
  },
} as const

function printed(doc: unknown): string {
  return JSON.stringify(doc, null, 2)
}

/** Initial document for a new app, with an unused id. */
function freshText(session: Session): string {
  const { trace } = currentBranch(session)
  const taken = new Set(appsAt(trace, session.cursor.ordinal).map(({ point }) => point.id))
  let id = '/hello'
  for (let n = 2; taken.has(id); n += 1) id = `/hello-${n}`
  return printed({ id, cmd: 'sleep infinity', cpus: 0.5, mem: 64, instances: 1 })
}

/** Initial document for an update: the app's id and the most frequently changed fields. */
function changeText(session: Session, id: string): string {
  const { trace } = currentBranch(session)
  const app = appsAt(trace, session.cursor.ordinal).find(({ point }) => point.id === id)?.point.app
  const { cmd, args, cpus, mem, instances, container } = (app ?? {}) as Readonly<Record<string, unknown>>
  return printed({ id, cmd, args, cpus, mem, instances, container })
}

function Verdict({ judgement }: { readonly judgement: Judgement }): ReactNode {
  const { t } = useWords(SUBMIT_TEXTS)
  const whole = judgement.errors.get('') ?? []
  const good = judgement.status < 300
  return (
    <div className={styles.verdict} data-good={good || undefined} aria-live="polite">
      <p>
        <Icon name={good ? 'check' : 'warning'} />
        {good
          ? t('submit.ready')
          : t('submit.answer', { status: String(judgement.status), message: judgement.message })}
      </p>
      {whole.length > 0 ? (
        <ul aria-label={t('submit.atWhole')}>
          {whole.map((error) => (
            <li key={error}>{error}</li>
          ))}
        </ul>
      ) : null}
    </div>
  )
}

/** Edits a field of the document; text that is not valid JSON is returned unchanged. */
function edited(text: string, edit: (doc: Doc) => Doc): string {
  const { doc } = readText(text)
  return doc ? printed(edit(doc)) : text
}

function FormTab({
  text,
  setText,
  judgement,
  toJson,
}: {
  text: string
  setText: Dispatch<SetStateAction<string>>
  judgement: Judgement
  toJson: () => void
}): ReactNode {
  const { t, list } = useWords(SUBMIT_TEXTS)
  const read = readText(text)
  if (read.doc === null) {
    return (
      <div className={styles.unreadable}>
        <p>{t('submit.notJson', { what: read.fault })}</p>
        <Button onClick={toJson}>{t('submit.showJson')}</Button>
      </div>
    )
  }
  const others = unshown(read.doc)
  return (
    <>
      <AppFields
        doc={read.doc}
        errors={judgement.errors}
        onChange={(edit) => setText((newest) => edited(newest, edit))}
      />
      {others.length > 0 ? <p className={styles.others}>{t('submit.unknown', { list: list(others) })}</p> : null}
    </>
  )
}

function Examples({ choose }: { readonly choose: (text: string) => void }): ReactNode {
  const { t } = useWords(SUBMIT_TEXTS)
  return (
    <p className={styles.examples}>
      {t('submit.example')}
      {(['sleep', 'docker', 'crash'] as const).map((name) => (
        <Button key={name} look="bare" onClick={() => choose(printed(EXAMPLES[name]))}>
          {t(`submit.example.${name}`)}
        </Button>
      ))}
    </p>
  )
}

function Choose({
  value,
  options,
  onChange,
}: {
  value: string
  options: readonly string[]
  onChange: (value: string) => void
}): ReactNode {
  const { t } = useWords(SUBMIT_TEXTS)
  if (options.length < 2) return null
  return (
    <label className={styles.choose}>
      {t('submit.framework')}
      <select value={value} onChange={(event) => onChange(event.target.value)}>
        {options.map((id) => (
          <option key={id}>{id}</option>
        ))}
      </select>
    </label>
  )
}

interface Writing {
  readonly cluster: ClusterView
  readonly framework: string
  readonly setFramework: (id: string) => void
  readonly text: string
  readonly setText: Dispatch<SetStateAction<string>>
  readonly force: boolean
  readonly setForce: (force: boolean) => void
  readonly judgement: Judgement
  readonly marathons: readonly string[]
  readonly draft: Draft
  /**
   * Submits the app and plays the run. A document that Marathon refuses is only sent if the reader wants to see the
   * refusal.
   */
  readonly send: () => void
}

function useWriting(about: string | null): Writing {
  const app = useApp()
  const words = useWords()
  const session = app.store.getState()
  const marathons = frameworksOf(currentBranch(session).scenario, 'marathon')
  const [framework, setFramework] = useState(marathons[0] ?? '')
  const draft = useDraft(about === null ? 'submit' : `update ${about}`, () =>
    about === null ? freshText(session) : changeText(session, about),
  )
  const { text, setText } = draft
  const [force, setForce] = useState(false)
  const document = useBranch((branch) => branch.document)
  // Depends on the document, as this dialog can change the cluster's settings.
  const cluster = useMemo(
    () => (document ? clusterOf(app.store.getState(), framework) : EMPTY_CLUSTER),
    [app, framework, document],
  )
  const judgement = useMemo(() => judged(text, cluster, about), [text, cluster, about])
  const send = (): void => {
    const { doc } = readText(text)
    if (!doc) return
    const { status } = judgement
    const atMs = app.store.getState().cursor.at
    const more = force ? { force: true } : {}
    const wish = { do: about === null ? 'submitApp' : 'updateApp', framework, app: doc, ...more } as const
    if (!perform(app, words, wish)) return
    // A refused text is kept as a draft, so that it can be corrected.
    if (status < 300) draft.clear()
    app.intents.setSettings({ invited: true })
    closeDialog(app.panels)
    // In a lesson, playing pauses at its next step.
    if (status < 300 && app.panels.getState().lesson !== null) app.intents.setPlaying(true)
    // The Overview plays the refusal like any other outcome.
    else if (status >= 300 && !isOverviewShown(app.store.getState()))
      void showRefusal(app, status, atMs).then((isShown) => {
        const { message } = judgement
        if (isShown) app.intents.notify({ key: 'notice.appRefused', params: { status, message }, tone: 'warning' })
      })
  }
  return { cluster, framework, setFramework, text, setText, force, setForce, judgement, marathons, draft, send }
}

/**
 * Focuses the first invalid field. An error of the app as a whole belongs to no field; then the first field gets the
 * focus.
 */
function focusWrong(form: HTMLFormElement | null): void {
  const wrong = form?.querySelector<HTMLElement>('[aria-invalid=true]')
  const field = wrong ?? form?.querySelector<HTMLElement>('input, textarea')
  field?.focus()
}

interface ContentProps {
  readonly tab: 'form' | 'json'
  readonly about: string | null
  readonly writing: Writing
  readonly toJson: () => void
}

function Content({ tab, about, writing, toJson }: ContentProps): ReactNode {
  const { text, setText, judgement, cluster, framework } = writing
  const isNew = about === null
  const lines = tab === 'json'
  return (
    <>
      {tab === 'form' && isNew ? <Examples choose={setText} /> : null}
      {isNew ? <Mending text={text} setText={setText} cluster={cluster} framework={framework} lines={lines} /> : null}
      {tab === 'form' ? (
        <FormTab text={text} setText={setText} judgement={judgement} toJson={toJson} />
      ) : (
        <JsonTab text={text} setText={setText} judgement={judgement} told={isNew ? [] : judgement.told} />
      )}
    </>
  )
}

/** `about`: id of the app to update, or null for a new one. */
export function SubmitDialog({ about }: { readonly about: string | null }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords(SUBMIT_TEXTS)
  const writing = useWriting(about)
  const { text, judgement, force, setForce } = writing
  const [tab, setTab] = useState<'form' | 'json'>(() => (readText(text).doc === null ? 'json' : 'form'))
  const say = useWords(SUBMIT_TEXTS).t
  const form = useRef<HTMLFormElement>(null)
  const isRefused = judgement.status >= 300
  const isBrought = planned.getState().refused.some((one) => one.text === text)
  const room = useForecast(about === null ? judgement.app : null, writing.framework)
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    if (isRefused) focusWrong(form.current)
    else writing.send()
  }
  const actions = (
    <>
      <Verdict judgement={judgement} />
      {judgement.app ? <ReleaseNotes app={judgement.app} /> : null}
      {room ? <NoRoom found={room} framework={writing.framework} /> : null}
      {isRefused && readText(text).doc !== null ? <Button onClick={writing.send}>{say('sendAnyway')}</Button> : null}
      <Button onClick={() => closeDialog(panels)}>{t('dialog.cancel')}</Button>
      <Button look="primary" type="submit" form="submit-app" disabled={readText(text).doc === null}>
        {t(about === null ? 'submit.do' : 'submit.update')}
      </Button>
    </>
  )
  return (
    <DialogFrame
      title={about === null ? t('submit.title') : t('submit.updateTitle', { name: about })}
      actions={actions}
    >
      <form id="submit-app" ref={form} onSubmit={submit}>
        {isBrought ? null : <DraftNote draft={writing.draft} />}
        <Tabs
          label={t('submit.title')}
          value={tab}
          tabs={[
            { value: 'form', label: t('submit.form') },
            { value: 'json', label: t('submit.json') },
          ]}
          onChange={setTab}
          aside={<Choose value={writing.framework} options={writing.marathons} onChange={writing.setFramework} />}
        >
          <Content tab={tab} about={about} writing={writing} toJson={() => setTab('json')} />
        </Tabs>
        {room ? <RoomPicture found={room} framework={writing.framework} name={judgement.app?.id ?? ''} /> : null}
        {about === null ? null : (
          <label className={styles.check}>
            <input type="checkbox" checked={force} onChange={(event) => setForce(event.target.checked)} />
            {t('submit.force')}
          </label>
        )}
      </form>
    </DialogFrame>
  )
}

/** `told`: errors that `Mending` does not list with their lines. */
function JsonTab({
  text,
  setText,
  judgement,
  told,
}: {
  text: string
  setText: Dispatch<SetStateAction<string>>
  judgement: Judgement
  told: readonly string[]
}): ReactNode {
  const { t } = useWords(SUBMIT_TEXTS)
  return (
    <>
      <textarea
        className={styles.json}
        aria-label={t('submit.json')}
        aria-invalid={judgement.status >= 300}
        value={text}
        spellCheck={false}
        autoCapitalize="off"
        autoCorrect="off"
        rows={20}
        onChange={(event) => setText(event.target.value)}
      />
      {told.length > 0 ? (
        <ul className={styles.told}>
          {told.map((error) => (
            <li key={error}>{error}</li>
          ))}
        </ul>
      ) : null}
    </>
  )
}
