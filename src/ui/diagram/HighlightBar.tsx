/** Names the highlighted app above the detailed diagram, and offers to show its messages alone. */
import { ARROW_TEXTS } from '#content/locales/features/arrows.ts'
import { type ReactNode } from 'react'
import { IconButton } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import { frameworkName } from '../widgets/names.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import styles from './highlightBar.module.css'

export function HighlightBar(): ReactNode {
  const { highlight } = useApp()
  const { t } = useWords(ARROW_TEXTS)
  const colorOf = useOwnerColor()
  const { owner } = useHighlight()
  if (!owner) return null
  const name = owner.app ?? frameworkName(owner.framework)
  return (
    <section className={styles.bar} aria-label={t('highlighted', { name })}>
      <b style={{ color: colorOf(owner) }}>{name}</b>
      <IconButton icon="cross" label={t('clear', { name })} onClick={highlight.clear} />
    </section>
  )
}
