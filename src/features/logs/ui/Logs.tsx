/** Dialog that parses the user's real Mesos and Marathon logs in a worker, and draws the task launches found there. */
import { SAMPLE_LOGS } from '#features/logs/content/sampleLogs.ts'
import { logChapters } from '#features/logs/narration/cases.ts'
import { readingSummary, logSideNotes } from '#features/logs/narration/summary.ts'
import type { LogAnswer, LogFileRef } from '#features/logs/model/request.ts'
import { documentsInPost } from '#model/import/post.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect } from 'react'
import { useStore } from 'zustand'
import { Button } from '#ui/widgets/Button.tsx'
import { DialogFrame } from '#ui/widgets/DialogFrame.tsx'
import { TextField } from '#ui/widgets/Field.tsx'
import { askForFiles } from '#ui/widgets/askForFiles.ts'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { useKeyedState } from '#ui/widgets/useKeyedState.ts'
import { readableInWorker } from '#store/standalone.ts'
import { Launches } from './Launches.tsx'
import styles from './logs.module.css'
import { openedLogs, openLogs, pastedLog } from './openLogs.ts'

/** The worker's result, or its progress: `part` is the fraction read so far. */
function useParsedLogs(files: readonly LogFileRef[]): LogAnswer {
  const [answer, setAnswer] = useKeyedState<LogAnswer>(files) // Undefined again when the files change.
  useEffect(() => {
    const worker = new Worker(new URL('../worker/logs.ts', import.meta.url), { type: 'module', name: 'logs' })
    worker.onmessage = ({ data }: MessageEvent<LogAnswer>) => setAnswer(data)
    worker.onerror = ({ message = '' }) => {
      if (!message) dispatchEvent(new Event('vite:preloadError')) // Its script is missing: `gone.js` offers a reload.
      setAnswer({ state: 'failed', why: message })
    }
    void readableInWorker(files.map(({ blob }) => blob as Blob)).then((blobs) =>
      worker.postMessage(files.map((file, i) => ({ ...file, blob: blobs[i] }))),
    )
    return () => worker.terminate()
  }, [files, setAnswer])
  return answer ?? { state: 'reading', part: 0 }
}

/** A file that the user gave directly, not one found inside a folder or an archive. */
const chosenFile = (name: string, blob: Blob): LogFileRef => ({ name, isInside: false, blob })

const sampleFiles = () => Object.entries(SAMPLE_LOGS).map(([name, text]) => chosenFile(name, new Blob([text])))

function AddLog(): ReactNode {
  const app = useApp()
  const { t } = useWords('logs')
  const add = (...files: File[]): void => {
    const logs = files.map((file) => chosenFile(file.name, file))
    openLogs(app, logs)
  }
  return (
    <Button title={t('addHow')} onClick={() => askForFiles('anyFiles', add)}>
      {t('add')}
    </Button>
  )
}

/** A field to paste into: phones cannot paste on the page itself. */
function PasteLog(): ReactNode {
  const app = useApp()
  const words = useWords('logs')
  const { t } = words
  const text = useStore(pastedLog)
  const openPasted = (): void => {
    pastedLog.setState('')
    // A text that also quotes app definitions, such as a forum post, goes through the general import.
    if (documentsInPost(text).length === 0)
      return openLogs(app, [chosenFile(words.t('import.pasted'), new Blob([text]))])
    closeDialog(app.panels)
    void import('#ui/panels/edit/import/openFiles.ts').then(({ openText }) => openText(app, words, text))
  }
  return (
    <div className="stack">
      <TextField label={t('empty')} rows={10} value={text} onChange={(next) => pastedLog.setState(next)} />
      <p className="flex-wrap">
        <Button variant="primary" disabled={text.trim() === ''} onClick={openPasted}>
          {t('read')}
        </Button>
        <Button onClick={() => openLogs(app, sampleFiles())}>{t('sample')}</Button>
      </p>
    </div>
  )
}

export function Logs(): ReactNode {
  const words = useWords('logs')
  const { t } = words
  const { maybe: translateOr } = words.with('import')
  const files = useStore(openedLogs, (opened) => opened.files)
  const answer = useParsedLogs(files)
  const isReading = answer.state === 'reading' && files.length > 0
  const parsed = answer.state === 'read' && files.length > 0 ? answer.read : null
  const errors = (parsed?.unreadable ?? []).map(({ name, reason }) =>
    translateOr(`unread.${reason.why}`, { name, ...reason }, name),
  )
  const footnotes = [
    ...errors,
    ...(parsed ? [...readingSummary(t, parsed), ...logSideNotes(t, parsed.report)] : []),
    ...(parsed && logChapters(t, parsed.report).length > 0 ? [t('pale')] : []), // Says why some arrows are pale.
    t('private'),
  ]
  const actions = (
    <>
      <output className={styles.summary}>{footnotes.join(words.gap)}</output>
      {files.length > 0 ? <Button onClick={() => openedLogs.setState({ files: [] })}>{t('clear')}</Button> : null}
      <AddLog />
    </>
  )
  return (
    <DialogFrame title={t('title')} size="page" actions={actions}>
      {files.length === 0 ? <PasteLog /> : null}
      {isReading ? <progress aria-label={t('reading')} value={answer.part} /> : null}
      {answer.state === 'failed' ? <p role="alert">{t('failed', { why: answer.why })}</p> : null}
      {parsed ? <Launches report={parsed.report} /> : null}
    </DialogFrame>
  )
}
