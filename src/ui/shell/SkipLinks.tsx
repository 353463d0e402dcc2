/** The page's first stops for the keyboard, visible only while they have the focus. */
import type { ReactNode } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useWords } from '../widgets/context.ts'
import { focusDiagram } from '../widgets/focus.ts'
import styles from './skipLinks.module.css'

/** A lesson of several parts has its own Next, as the last button of its box. */
function focusNext(): void {
  const lessonButtons = [...document.querySelectorAll<HTMLElement>('[data-words=lesson] button')]
  const next = document.querySelector<HTMLElement>('footer [data-command=step]') ?? lessonButtons.at(-1)
  next?.focus()
}

/** They are buttons, because the address's fragment holds the run. */
export function SkipLinks(): ReactNode {
  const { t } = useWords()
  return (
    <div className={styles.skip}>
      <Button variant="primary" onClick={focusNext}>
        {t('shell.skipToNext')}
      </Button>
      <Button variant="primary" onClick={focusDiagram}>
        {t('shell.skipToDiagram')}
      </Button>
    </div>
  )
}
