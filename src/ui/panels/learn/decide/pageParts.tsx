/** The introduction and buttons that both questions of the page “Now you decide” have. */
import { type ReactNode, useEffect, useRef } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { RoleBadge } from '../../../widgets/RoleBadge.tsx'
import { useDecideWords } from './decideWords.ts'
import styles from './decide.module.css'

interface IntroProps {
  readonly title: string
  /** The component that the user plays. */
  readonly icon?: 'scheduler' | 'master'
  readonly children: ReactNode
}

/**
 * Title and introduction of a question. The title gets the focus, so that screen readers start with it and Tab
 * continues from there.
 */
export function Intro({ title, icon, children }: IntroProps): ReactNode {
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus({ preventScroll: true }), [])
  return (
    <div className={styles.lead}>
      {icon ? <RoleBadge icon={icon} /> : null}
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
