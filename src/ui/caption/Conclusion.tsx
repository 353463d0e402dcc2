/** The caption at the end of an unchanged scenario about the protocol: what it showed, and the way back to that row. */
import { translatedText } from '#content/locales/documentText.ts'
import { CONCLUSIONS } from '#content/scenarios/conclusions.ts'
import { returnToRow } from '#store/playback/conclusion.ts'
import type { ReactNode } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import styles from './caption.module.css'
import { CaptionText } from './CaptionText.tsx'
import { WithTerms } from './WithTerms.tsx'

interface ConclusionProps {
  readonly id: string
  /** For a page that shows the result's headline instead. */
  readonly hidesHeadline?: boolean
}

export function Conclusion({ id, hidesHeadline = false }: ConclusionProps): ReactNode {
  const app = useApp()
  const { t, lang } = useWords('examples')
  const conclusion = CONCLUSIONS[id]
  if (!conclusion) return null
  const text = translatedText(conclusion, lang)
  return (
    <>
      {hidesHeadline ? (
        <p>
          <WithTerms text={text} />
        </p>
      ) : (
        <CaptionText headline={t('showed')} text={text} />
      )}
      <Button
        variant="link"
        className={styles.link}
        data-conclusion
        data-not-exported
        onClick={() => returnToRow(app, conclusion.row)}
      >
        {t('showRow')}
      </Button>
    </>
  )
}
