/** The parts of What if, and their places in the lab. Another page can arrange them in its own way. */
import { closeWhatIf } from '#store/session/openWhatIf.ts'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { useScreenSize } from '#ui/widgets/media.ts'
import { Unbroken } from '#ui/widgets/Unbroken.tsx'
import { useListener } from '#ui/widgets/useListener.ts'
import { type ReactNode, useEffect, useRef } from 'react'
import styles from './whatIf.module.css'

export interface WhatIfParts {
  /** For the element around all parts. */
  readonly attributes: { readonly 'data-what-if': string; readonly 'aria-busy': boolean }
  /** The event that the rows are about. */
  readonly above: ReactNode
  /** The conclusion, or why there is none yet. */
  readonly headline: string
  /** What the setting does, and what it costs. */
  readonly about: ReactNode
  /** The setting's name, and its slider. The rows of a crash at each step have no slider and no `watch`. */
  readonly name: string
  readonly input: ReactNode
  readonly watch: ReactNode
  /** In a large cluster, the button that computes the rows. */
  readonly request: ReactNode
  readonly rows: ReactNode
}

export type Arrange = (parts: WhatIfParts) => ReactNode

/** Gives the rows a sheet of their own, which fills the height of its parent. */
export function withOwnSheet(parts: WhatIfParts): WhatIfParts {
  const rows = (
    <div className={`${styles.results} ${styles.ownSheet}`} data-drawing>
      {parts.rows}
    </div>
  )
  return { ...parts, rows }
}

export function Layout({ chooser, ...parts }: WhatIfParts & { readonly chooser: ReactNode }): ReactNode {
  const app = useApp()
  const { t } = useWords('whatIf')
  const isPhone = useScreenSize() === 'phone'
  const element = useRef<HTMLDivElement>(null)
  const close = (): void => closeWhatIf(app)
  // An embedded page must not take the focus from its host.
  useEffect(
    () => void (document.hasFocus() && element.current?.querySelector('input')?.focus({ preventScroll: true })),
    [],
  )
  // The page's shortcuts leave all keys to a field.
  useListener(document, 'keydown', ({ key, target: focused }) => {
    if (key === 'Escape' && element.current?.contains(focused as Node) && (focused as Element).matches('input, select'))
      close()
  })
  return (
    <div ref={element} className={styles.view} {...parts.attributes}>
      {chooser}
      <div className={styles.setting}>
        <h2>{parts.name}</h2>
        {parts.input}
        {isPhone ? null : parts.about}
      </div>
      <div className={styles.buttons}>
        {parts.watch}
        <Button onClick={close}>{t('done')}</Button>
      </div>
      <div className={styles.results} data-drawing>
        <header>
          <div>
            <p>{parts.above}</p>
            <h2 aria-live="polite" data-conclusion>
              <Unbroken text={parts.headline} />
            </h2>
          </div>
          {parts.request}
        </header>
        {parts.rows}
        {isPhone ? parts.about : null}
      </div>
    </div>
  )
}
