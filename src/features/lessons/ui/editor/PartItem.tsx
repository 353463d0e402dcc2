/** One part (page) of a lesson in the editor's list. The open part shows its form. */
import { documentText } from '#content/locales/documentText.ts'
import { openPart, stopOfPart } from '#features/lessons/store/authoring/editorRun.ts'
import { changeLesson } from '#features/lessons/store/authoring/draftChanges.ts'
import { movePart, removePart } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Lesson, Part, StoredPicture } from '#model/lesson/document.ts'
import { type ReactNode, useCallback } from 'react'
import { IconButton } from '#ui/widgets/Button.tsx'
import { Icon } from '#ui/widgets/Icon.tsx'
import { useApp, useBranch } from '#ui/widgets/context.ts'
import { useResolved } from '#ui/widgets/useResolved.ts'
import { useScrollIntoView } from '#ui/widgets/useScrollIntoView.ts'
import { imageUrl } from '#ui/pictures/picture.ts'
import { unpackPicture } from '../handout/storedPicture.ts'
import styles from './editor.module.css'
import { PartForm } from './PartForm.tsx'
import { focusAfterRender, useEditor, useEditorWords } from './useEditor.ts'

interface PartProps {
  readonly lesson: Lesson
  readonly index: number
}

function Thumbnail({ picture, alt }: { readonly picture: StoredPicture; readonly alt: string }): ReactNode {
  const unpacked = useResolved(useCallback(() => unpackPicture(picture), [picture]))
  return unpacked ? <img className={styles.picture} src={imageUrl(unpacked)} alt={alt} /> : null
}

function MoveAndDeleteButtons({ lesson, index }: PartProps): ReactNode {
  const app = useApp()
  const { t } = useEditorWords()
  const n = index + 1
  const [isFirst, isLast] = [index === 0, n === lesson.parts.length]
  const move = (by: 1 | -1): void => {
    changeLesson(app, (current) => movePart(current, index, by), { part: index + by })
    focusAfterRender(`[name=${by < 0 ? 'up' : 'down'}]:enabled`, '[data-part][aria-expanded=true]')
  }
  const remove = (): void => {
    changeLesson(app, (current) => removePart(current, index), { part: null })
    openPart(app, null)
    const lastAfterRemoval = lesson.parts.length - 2
    focusAfterRender(`[data-part="${Math.min(index, lastAfterRemoval)}"]`, '[name=addPart]')
  }
  return (
    <span className={styles.order}>
      <IconButton icon="up" name="up" label={t('part.up', { n })} disabled={isFirst} onClick={() => move(-1)} />
      <IconButton icon="down" name="down" label={t('part.down', { n })} disabled={isLast} onClick={() => move(1)} />
      <IconButton icon="trash" label={t('part.remove', { n })} onClick={remove} />
    </span>
  )
}

export function PartItem({ lesson, index }: PartProps): ReactNode {
  const app = useApp()
  const { t, number, lang } = useEditorWords()
  const isOpen = useEditor((state) => state.part === index)
  const { title, text, question, task, goal, picture } = lesson.parts[index] as Part
  const trace = useBranch((branch) => branch.trace)
  // `stop` is where the part pauses the run. The trace grows in place, so this hook renders again once it gets there.
  useBranch((branch) => stopOfPart(lesson, branch.trace, index)?.ordinal)
  const stop = stopOfPart(lesson, trace, index)
  const toggle = (): void => openPart(app, isOpen ? null : index)
  const item = useScrollIntoView<HTMLLIElement>(isOpen)
  const summary = [title, text, question?.text].map((field) => documentText(field, lang).trim()).find(Boolean)
  return (
    <li ref={item} className={styles.part} data-open={isOpen || undefined}>
      <div className={styles.partHead}>
        <button type="button" data-part={index} aria-expanded={isOpen} onClick={toggle}>
          <b aria-hidden="true">{index + 1}</b>
          <span className={isOpen ? undefined : 'unseen'}>{t('part', { n: index + 1 })} </span>
          {isOpen ? null : <span dir="auto">{summary ?? t('part.empty')}</span>}
          {question && !isOpen ? <Icon name="help" small /> : null}
          {(goal ?? task) && !isOpen ? <Icon name="flag" small /> : null}
          {stop ? <time>{t('time.s', { s: number(stop.at / 1000, 1) })}</time> : null}
        </button>
        {isOpen ? <MoveAndDeleteButtons lesson={lesson} index={index} /> : null}
      </div>
      {picture ? <Thumbnail picture={picture} alt={t('part.picture', { n: index + 1 })} /> : null}
      {isOpen ? <PartForm lesson={lesson} index={index} stop={stop} /> : null}
    </li>
  )
}
