/** Dialog for sharing the lesson being edited: as a link, an embed, a file, a presentation, a handout or a picture. */
import { documentText } from '#content/locales/documentText.ts'
import { partTextFormatter } from '#features/lessons/views/placeholders.ts'
import { openPart } from '#features/lessons/store/authoring/editorRun.ts'
import { lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { playableLesson } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { withoutNotes } from '#model/lesson/notes.ts'
import { lessonDocuments } from '#store/links/lessonSecrets.ts'
import { isPrivate } from '#store/links/privacy.ts'
import { linkOfLesson } from '#store/links/writeLink.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useCallback, useEffect, useEffectEvent, useMemo, useState } from 'react'
import { createPortal } from 'react-dom'
import { Link } from '#ui/panels/share/dialog/Link.tsx'
import { Privacy, useSharing } from '#ui/panels/share/dialog/Privacy.tsx'
import { savePictureOrNotify } from '#ui/panels/share/dialog/savePicture.ts'
import { Share } from '#ui/panels/share/dialog/Share.tsx'
import type { WebPage } from '#ui/panels/share/dialog/webPage.ts'
import { Button, CommandButton } from '#ui/widgets/Button.tsx'
import { DialogFrame } from '#ui/widgets/DialogFrame.tsx'
import { CheckField } from '#ui/widgets/CheckField.tsx'
import { useApp, useSession } from '#ui/widgets/context.ts'
import { useResolved } from '#ui/widgets/useResolved.ts'
import { branchKey } from '#store/persistence/unsavedWork.ts'
import { WEB_PAGE_LIMITS } from '#model/link/types.ts'
import { sheetPicture } from '../handout/sheetPicture.ts'
import { usePictures } from '../handout/usePictures.tsx'
import { lessonFileName, saveDraftAsFile } from './lessonFiles.ts'
import { findDraftProblems } from './problems.ts'
import { useEditorWords } from './useEditor.ts'
import { useLessonFailure } from './useLessonFailure.ts'

type Format = 'svg' | 'png'

const BLANK_PICTURE = { svg: '', width: 860, height: 0 }

interface SaveProps {
  readonly lesson: Lesson
  readonly includesSecrets: boolean
  readonly format: Format
  readonly onDone: () => void
}

/** Draws each part (page) of the lesson off the screen, and then saves them all as one picture. */
function SavePicture({ lesson, includesSecrets, format, onDone }: SaveProps): ReactNode {
  const [app, words] = [useApp(), useEditorWords()]
  const { printedLesson, runOf, pictures, isDone, offscreenRenderer } = usePictures(lesson, includesSecrets)
  const save = useEffectEvent(async () => {
    const frames = printedLesson.parts.map(({ title, text, picture: pictureFromFile }, index) => {
      const formatText = partTextFormatter(words, printedLesson, runOf(index).trace, index)
      const caption = [formatText(title), formatText(text)].filter(Boolean).join(' — ')
      const picture = pictures[index] ?? BLANK_PICTURE
      return { caption, picture, isUntrusted: Boolean(pictureFromFile && pictures[index]) }
    })
    await savePictureOrNotify(app, `${lessonFileName(lesson)}.${format}`, sheetPicture(frames)).finally(onDone)
  })
  useEffect(() => {
    if (isDone) void save()
  }, [isDone])
  // Outside the dialog, whose styles would affect the pictures.
  return createPortal(offscreenRenderer, document.body)
}

function PictureButtons(props: Pick<SaveProps, 'lesson' | 'includesSecrets'>): ReactNode {
  const { t } = useEditorWords()
  const [savingFormat, setSavingFormat] = useState<Format | null>(null)
  const pictureButton = (format: Format): ReactNode => (
    <Button aria-disabled={savingFormat !== null} onClick={() => setSavingFormat(savingFormat ?? format)}>
      {t(format)}
    </Button>
  )
  return (
    <>
      <p className="flex-wrap">
        {pictureButton('png')}
        {pictureButton('svg')}
      </p>
      {savingFormat ? <SavePicture {...props} format={savingFormat} onDone={() => setSavingFormat(null)} /> : null}
    </>
  )
}

/** A lesson with a problem gets no link, but its author can still keep it as a file. */
function ProblemDialog({
  text,
  part,
  children,
}: Readonly<{ text: string; part: number | null; children?: ReactNode }>): ReactNode {
  const app = useApp()
  const { t } = useEditorWords()
  const open = (): void => {
    closeDialog(app.panels)
    openPart(app, part)
  }
  const actions = (
    <>
      <Button onClick={() => saveDraftAsFile(app)}>{t('saveFile')}</Button>
      {part === null ? null : (
        <Button variant="primary" onClick={open}>
          {t('problem.open', { n: part + 1 })}
        </Button>
      )}
    </>
  )
  return (
    <DialogFrame isStack size="small" title={t('share.title')} actions={actions}>
      <p role="alert">{text}</p>
      {children}
    </DialogFrame>
  )
}

function ShareDialog({ lesson, work }: { readonly lesson: Lesson } & Pick<WebPage, 'work'>): ReactNode {
  const app = useApp()
  const { t } = useEditorWords()
  // Finds secrets in the lesson's scenario documents. The link redacts them unless the author includes them.
  const sharing = useSharing(lessonDocuments(lesson), useSession(isPrivate), lesson)
  const { includesSecrets } = sharing
  const isRedacted = sharing.replaced.length > 0
  const [includesNotes, setIncludesNotes] = useState(false)
  const shared = useMemo(() => (includesNotes ? lesson : withoutNotes(lesson)), [lesson, includesNotes])
  const createFragment = useCallback(() => linkOfLesson(shared, includesSecrets), [shared, includesSecrets])
  const link = useResolved(createFragment)
  const failure = useLessonFailure(lesson, includesSecrets)
  const fragment = failure === null ? link : undefined
  const title = useSession(({ lang }) => documentText(lesson.title, lang))
  const hasNotes = lesson.parts.some(({ notes }) => notes)
  const webPage: WebPage = {
    fileName: `${lessonFileName(lesson)}.html`,
    createFragment: () => linkOfLesson(shared, includesSecrets, WEB_PAGE_LIMITS),
    work,
    documents: lessonDocuments(lesson),
    includesSecrets,
    omitsNotes: hasNotes && !includesNotes,
  }
  if (failure) {
    const text = t(`problem.${failure.problem}`, { n: failure.part + 1 })
    // The lesson may work with its original values.
    return (
      <ProblemDialog text={text} part={failure.part}>
        {isRedacted ? <Privacy {...sharing} /> : null}
      </ProblemDialog>
    )
  }
  return (
    <DialogFrame
      isStack
      title={t('share.title')}
      actions={
        <>
          <Button onClick={() => saveDraftAsFile(app)}>{t('saveFile')}</Button>
          <CommandButton id="handout" variant="outline" />
          <CommandButton id="presentMoments" variant="outline">
            {t('share.present')}
          </CommandButton>
        </>
      }
    >
      {sharing.isSensitive ? <Privacy {...sharing} /> : null}
      <Link label={t('share.link')} title={title} fragment={fragment} webPage={webPage} note={t('share.holds')} />
      {hasNotes ? <CheckField label={t('share.notes')} checked={includesNotes} onChange={setIncludesNotes} /> : null}
      {lesson.parts.some(({ picture }) => picture) ? <p className="muted">{t('share.pictures')}</p> : null}
      {isRedacted ? <p>{t('share.fileWarning')}</p> : null}
      <PictureButtons lesson={lesson} includesSecrets={includesSecrets} />
    </DialogFrame>
  )
}

export function ShareLesson(): ReactNode {
  const app = useApp()
  const words = useEditorWords()
  const [{ draft }] = useState(() => lessonEditorStore(app).getState())
  const [lesson] = useState(() => draft && playableLesson(draft.lesson))
  // Until the lesson has a part, there is only the run to share.
  if (!draft || !lesson || lesson.parts.length === 0) return <Share />
  const problems = findDraftProblems(words, draft.lesson)
  const work = [draft.id, branchKey(app.store.getState())]
  if (!problems[0]) return <ShareDialog lesson={lesson} work={work} />
  const text = `${words.t('problems')} ${problems.map((problem) => problem.text).join(words.gap)}`
  return <ProblemDialog text={text} part={problems[0].part} />
}
