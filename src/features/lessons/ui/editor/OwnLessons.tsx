/** The user's own lessons in the Learn dialog, with buttons to write a new one or open a file. */
import { documentText } from '#content/locales/documentText.ts'
import { deleteDraft, type Draft, listDrafts, saveDraft } from '#features/lessons/store/authoring/draftStorage.ts'
import { closeEditor, openDraft, startNewDraft } from '#features/lessons/store/authoring/editorOpening.ts'
import { lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { UNTITLED } from '#features/lessons/store/authoring/lessonEdits.ts'
import { randomStorageId } from '#store/session/branches.ts'
import { type ReactNode, useCallback, useEffect, useState } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp } from '#ui/widgets/context.ts'
import { STORES_WORK } from '#store/standalone.ts'
import { chooseLessonFile } from './lessonFiles.ts'
import styles from './own.module.css'
import { useEditorWords } from './useEditor.ts'

function useDrafts() {
  const app = useApp()
  const [drafts, setDrafts] = useState<readonly Draft[]>([])
  const [deleted, setDeleted] = useState<Draft | null>(null)
  const { entries: openStorage } = app.opener.persistence
  const readDrafts = useCallback(async (): Promise<readonly Draft[]> => {
    await lessonEditorStore(app).allSaved
    // A browser that stores nothing has no drafts; the editor says so at the first change.
    return listDrafts(await openStorage()).catch(() => [])
  }, [app, openStorage])
  useEffect(() => void readDrafts().then(setDrafts), [readDrafts])
  const remove = async (draft: Draft): Promise<void> => {
    if (lessonEditorStore(app).getState().draft?.id === draft.id) closeEditor(app)
    await deleteDraft(await openStorage(), draft.id)
    setDrafts(await readDrafts())
    setDeleted(draft)
  }
  const restore = async (draft: Draft): Promise<void> => {
    await saveDraft(await openStorage(), draft, /* idOnConflict */ randomStorageId())
    setDrafts(await readDrafts())
    setDeleted(null)
  }
  return { drafts, deleted, remove, restore }
}

export function OwnLessons(): ReactNode {
  const app = useApp()
  const { t, colon, lang } = useEditorWords()
  const { drafts, deleted, remove, restore } = useDrafts()
  const titleOf = ({ lesson }: Draft): string => documentText(lesson.title, lang).trim() || documentText(UNTITLED, lang)
  return (
    <section className={styles.own} aria-label={t('own')}>
      <h3>{t('own')}</h3>
      <p>{t('own.text')}</p>
      {STORES_WORK ? null : <p>{t('own.inMemory')}</p>}
      <ul>
        {drafts.map((draft) => (
          <li key={draft.id}>
            <b dir="auto">{titleOf(draft)}</b>
            <small>{t('own.parts', { count: draft.lesson.parts.length })}</small>
            <Button
              aria-label={`${t('own.edit')}${colon}${titleOf(draft)}`}
              onClick={() => void openDraft(app, draft, /* part */ draft.lesson.parts.length > 0 ? 0 : null)}
            >
              {t('own.edit')}
            </Button>
            <Button
              variant="bare"
              aria-label={`${t('own.delete')}${colon}${titleOf(draft)}`}
              onClick={() => void remove(draft)}
            >
              {t('own.delete')}
            </Button>
          </li>
        ))}
      </ul>
      {deleted ? (
        <div role="alert">
          {t('own.deleted', { title: titleOf(deleted) })}
          {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- the button that had the focus has left with its lesson */}
          <Button autoFocus variant="bare" onClick={() => void restore(deleted)}>
            {t('own.restore')}
          </Button>
        </div>
      ) : null}
      <div>
        <Button onClick={() => void startNewDraft(app)}>{t('own.write')}</Button>
        <Button variant="bare" onClick={() => chooseLessonFile(app)}>
          {t('openFile')}
        </Button>
      </div>
    </section>
  )
}
