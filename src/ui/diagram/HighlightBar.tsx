/** Names the highlighted app above the detailed diagram, and offers to show its messages alone. */
import { ARROW_TEXTS } from '#content/locales/features/arrows.ts'
import { type ReactNode, useEffect } from 'react'
import { Button, IconButton } from '../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { frameworkName } from '../widgets/names.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import styles from './highlightBar.module.css'

export function HighlightBar(): ReactNode {
  const { intents, highlight } = useApp()
  const { t } = useWords(ARROW_TEXTS)
  const colorOf = useOwnerColor()
  const { owner } = useHighlight()
  const only = useSession((session) => session.view.only ?? null)
  useEffect(() => {
    if (only !== null && only !== owner) intents.setView({ only: owner })
  }, [intents, only, owner])
  if (!owner) return null
  const name = owner.app ?? frameworkName(owner.framework)
  return (
    <section className={styles.bar} aria-label={t('highlighted', { name })}>
      <b style={{ color: colorOf(owner) }}>{name}</b>
      <Button aria-pressed={only !== null} onClick={() => intents.setView({ only: only ? null : owner })}>
        {t('alone')}
      </Button>
      <IconButton icon="cross" label={t('clear', { name })} onClick={highlight.clear} />
    </section>
  )
}
