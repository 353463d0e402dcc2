/** The labels, introduction and buttons that both questions of the page “Now you decide” have. */
import { type ReactNode, useEffect, useRef } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useDecideWords } from './decideWords.ts'
import styles from './decide.module.css'

/** Name of a layer of the cluster, in the upper left corner of the layer. Layers are shown only in the wide layout. */
export function LayerLabel({ layer }: { readonly layer: 'application' | 'service' | 'core' }): ReactNode {
  const { t } = useDecideWords()
  return (
    <span className={styles.layer} aria-hidden="true">
      {t(`layer.${layer}`)}
    </span>
  )
}

/**
 * Title and introduction of a question. The title gets the focus, so that screen readers start with it and Tab
 * continues from there.
 */
export function Intro({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus({ preventScroll: true }), [])
  return (
    <div className={styles.lead}>
      <LayerLabel layer="service" />
      <h2 ref={heading} tabIndex={-1}>
        {title}
      </h2>
      {children}
    </div>
  )
}

export interface NavigationProps {
  readonly onNext: () => void
  /** Returns to the first offer. */
  readonly onAgain: () => void
}

export function NextButtons({ label, onNext, onAgain }: NavigationProps & { readonly label: string }): ReactNode {
  const { t } = useDecideWords()
  return (
    <div className={styles.actions}>
      <Button variant="primary" onClick={onNext}>
        {label}
      </Button>
      <Button onClick={onAgain}>{t('tryAgain')}</Button>
    </div>
  )
}
