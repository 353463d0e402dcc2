/**
 * Tabs: a single tab stop, in which arrow keys change the tab. Only the selected panel is rendered.
 * Base UI's component would add too much to the first download (docs/adr/0006-widgets.md).
 */
import { type KeyboardEvent, type ReactNode, useId } from 'react'
import type { ChoiceProps } from './Segmented.tsx'
import styles from './tabs.module.css'

interface TabsProps<T extends string> extends ChoiceProps<T> {
  /** Content after the tabs, in the same row. */
  readonly aside?: ReactNode
  readonly children: ReactNode
}

export function Tabs<T extends string>(props: TabsProps<T>): ReactNode {
  const { label, value, options, nameOf, onChange, aside, children } = props
  const id = useId()
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const at = options.indexOf(value)
    const to = { ArrowRight: (at + 1) % options.length, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key]
    const next = to === undefined ? undefined : options.at(to)
    if (!next) return
    event.preventDefault()
    event.stopPropagation()
    document.getElementById(`${id}${next}`)?.focus()
    onChange(next)
  }
  return (
    <div className={styles.tabs}>
      <div className={styles.row}>
        <div role="tablist" aria-label={label} className={styles.list}>
          {options.map((tab) => (
            <button
              key={tab}
              id={`${id}${tab}`}
              type="button"
              role="tab"
              aria-selected={tab === value}
              aria-controls={`${id}panel`}
              tabIndex={tab === value ? 0 : -1}
              className={styles.tab}
              onClick={() => onChange(tab)}
              onKeyDown={onKeyDown}
            >
              {nameOf(tab)}
            </button>
          ))}
        </div>
        {aside}
      </div>
      <div
        id={`${id}panel`}
        role="tabpanel"
        aria-labelledby={`${id}${value}`}
        className={styles.panel}
        data-tab={value}
      >
        {children}
      </div>
    </div>
  )
}
