/** The lesson editor, in the left column. One tab edits the lesson's parts (pages); the other controls the run. */
import { stopPicking } from '#features/lessons/store/authoring/editorState.ts'
import { changeLesson } from '#features/lessons/store/authoring/draftChanges.ts'
import { type Changes, withChangedKeys } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { type KeyboardEvent, type ReactNode, useEffect, useState } from 'react'
import { Tabs } from '#ui/widgets/Tabs.tsx'
import { useApp } from '#ui/widgets/context.ts'
import { STORES_WORK } from '#store/standalone.ts'
import styles from './editor.module.css'
import { EndingForm } from './EndingForm.tsx'
import { Folded, TextField } from './fields.tsx'
import { Footer } from './Footer.tsx'
import formStyles from './form.module.css'
import { PartItem } from './PartItem.tsx'
import { PickingBar } from './PickingBar.tsx'
import { Recording } from './Recording.tsx'
import { Toolbar, undoOrRedo } from './Toolbar.tsx'
import { focusAfterRender, type OnChange, useEditor, useEditorWords } from './useEditor.ts'
import { useMarkedSubject } from './useMarkedSubject.ts'

function Form({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const app = useApp()
  const { t } = useEditorWords()
  const saveStatus = useEditor((state) => state.saving)
  const change: OnChange<Changes<Lesson>> = (changes, field) =>
    changeLesson(app, (current) => withChangedKeys(current, changes), { field })
  const isBilingual = lesson.parts.some(({ text }) => typeof text === 'object')
  return (
    <>
      <div className={styles.title}>
        <TextField of={lesson} field="title" onChange={change} name="lessonTitle" label={t('title')} isBare />
        <small data-saving={saveStatus}>
          {saveStatus === 'new' ? '' : t(`saving.${STORES_WORK ? saveStatus : 'inMemory'}`)}
        </small>
      </div>
      {isBilingual ? <p className="muted">{t('bilingual')}</p> : null}
      {lesson.parts.length === 0 ? (
        <ol className={styles.start}>
          <li>{t('start.1')}</li>
          <li>{t('start.2')}</li>
          <li>{t('start.3')}</li>
        </ol>
      ) : (
        <>
          <ol className={styles.parts} aria-label={t('parts')}>
            {lesson.parts.map((_, index) => (
              <PartItem key={index} lesson={lesson} index={index} />
            ))}
          </ol>
          <EndingForm lesson={lesson} onChange={change} />
          <Folded title={t('details')}>
            <TextField of={lesson} field="subtitle" onChange={change} label={t('subtitle')} />
            <TextField of={lesson} field="summary" onChange={change} label={t('summary')} isLong />
          </Folded>
        </>
      )}
    </>
  )
}

function Editor({ lesson, children }: { readonly lesson: Lesson; readonly children: ReactNode }): ReactNode {
  const app = useApp()
  const { t } = useEditorWords()
  const [chosenTab, setTab] = useState<'lesson' | 'run'>('lesson')
  const [runMode, partIndex] = [useEditor((state) => state.run), useEditor((state) => state.part)]
  // While the author records a sample solution for the open part's goal, the tab with the run's controls stays open.
  const goalBeingSolved = runMode === 'solution' && partIndex !== null ? lesson.parts[partIndex]?.goal : undefined
  const tab = goalBeingSolved ? 'run' : chosenTab
  const isPicking = useEditor((state) => state.pickingIndex !== null)
  useMarkedSubject(lesson, partIndex)
  // The first matching selector wins: `:focus` keeps the focus in a part that was added as the editor opened.
  useEffect(() => focusAfterRender(':focus', '[data-part][aria-expanded=true]', '[name=addPart]'), [])
  useEffect(() => {
    // On phones, the run's controls are in the bottom sheet, which is open only while their tab is.
    if (tab === 'run') app.panels.setState({ sheet: { tab: 'apps', size: 'low' } })
    return () => app.panels.setState(({ sheet }) => (tab === 'run' ? { sheet: { ...sheet, size: 'closed' } } : {}))
  }, [app, tab])
  // Handles Ctrl+Z, as the browser's own undo would not know of added, moved or deleted parts.
  const onKeyDown = (event: KeyboardEvent): void => {
    if (tab !== 'lesson' || !(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'z') return
    event.preventDefault()
    undoOrRedo(app, event.shiftKey ? 'redo' : 'undo')
  }
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- delegated from the fields and buttons
    <section className={styles.editor} aria-label={t('name')} data-lesson-editor onKeyDown={onKeyDown}>
      <Tabs
        label={t('name')}
        value={tab}
        options={['lesson', 'run']}
        nameOf={(value) => t(`tab.${value}`)}
        onChange={(next) => {
          stopPicking(app)
          setTab(next)
        }}
        aside={<Toolbar lesson={lesson} />}
      >
        <div className={styles.body} data-tab={tab}>
          {tab === 'run' && runMode === 'afterTask' ? <p className={formStyles.warning}>{t('afterTask')}</p> : null}
          {tab === 'run' ? children : <Form lesson={lesson} />}
        </div>
      </Tabs>
      {goalBeingSolved && partIndex !== null ? (
        <Recording lesson={lesson} index={partIndex} goal={goalBeingSolved} />
      ) : isPicking && partIndex !== null ? (
        <PickingBar partIndex={partIndex} />
      ) : (
        <Footer lesson={lesson} onShowForm={() => setTab('lesson')} />
      )}
    </section>
  )
}

/** `children`: the page's own controls for the run. */
export function LessonEditor({ children }: { readonly children: ReactNode }): ReactNode {
  const draft = useEditor((state) => state.draft)
  return draft ? (
    <Editor key={draft.id} lesson={draft.lesson}>
      {children}
    </Editor>
  ) : null
}
