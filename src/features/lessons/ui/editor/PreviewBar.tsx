/** The bar above the diagram while an author previews a draft lesson, with a button back to the editor. */
import type { ReactNode } from 'react'
import { endLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp } from '#ui/widgets/context.ts'
import styles from './editor.module.css'
import { useEditorWords } from './useEditor.ts'

export function PreviewBar(): ReactNode {
  const app = useApp()
  const { t } = useEditorWords()
  return (
    <div className={styles.preview}>
      <p>{t('previewing')}</p>
      {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- the button that had the focus has left with the editor */}
      <Button autoFocus onClick={() => endLesson(app)}>
        {t('back')}
      </Button>
    </div>
  )
}
