/** Takes the place of the lesson editor's main buttons while the author picks what a part points at. */
import type { ReactNode } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp } from '#ui/widgets/context.ts'
import styles from './editor.module.css'
import { useEditorWords } from './useEditor.ts'
import { cancelPicking, useSubjectPicking } from './useSubjectPicking.ts'

export function PickingBar({ partIndex }: { readonly partIndex: number }): ReactNode {
  const app = useApp()
  const { t } = useEditorWords()
  useSubjectPicking()
  return (
    <div className={styles.picking}>
      <p role="alert">{t('subject.picking', { n: partIndex + 1 })}</p>
      <Button data-chord="Escape" onClick={() => cancelPicking(app)}>
        {t('subject.cancel')}
      </Button>
    </div>
  )
}
