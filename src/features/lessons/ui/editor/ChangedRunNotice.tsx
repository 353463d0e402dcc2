/** A change of the lesson's run also changes what the parts after it show. This tells the author which parts. */
import { stopOfPart } from '#features/lessons/store/authoring/editorRun.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { ReactNode } from 'react'
import { useBranch } from '#ui/widgets/context.ts'
import styles from './editor.module.css'
import { useEditor, useEditorWords } from './useEditor.ts'

export function ChangedRunNotice({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { t, list } = useEditorWords()
  const trace = useBranch((branch) => branch.trace)
  const before = useEditor(({ undo }) => undo.at(-1)?.lesson.scenario)
  if (!before || before === lesson.scenario) return null
  const changeMs = identicalUntilMs(before, lesson.scenario)
  const numbers = lesson.parts.flatMap(({ moment }, index) => {
    const atMs = moment && 'atMs' in moment ? moment.atMs : stopOfPart(lesson, trace, index)?.at
    return (atMs ?? Infinity) > changeMs ? String(index + 1) : []
  })
  return numbers.length === 0 ? null : (
    <div role="alert" className={styles.problems}>
      {t('runChanged', { parts: list(numbers) })}
    </div>
  )
}
