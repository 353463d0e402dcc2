/**
 * Terms of the glossary that explain themselves on hover, focus or touch.
 * Base UI's tooltip would add too much to the first download (docs/adr/0006-widgets.md).
 */
import { type ReactNode, useId, useState } from 'react'
import { useEscape } from '../widgets/useEscape.ts'
import styles from './term.module.css'
import { Definition } from './Definition.tsx'

/** Loaded on demand: the diagram's column headings are terms, and its first paint must not wait for the glossary. */

/** The columns clip their contents, but not the top layer. */
const showAboveColumns = (tooltip: HTMLElement | null): void => tooltip?.showPopover()

/** Half of the tooltip's maximum width, plus a margin: its centre stays this far from the window's edges. */
const HALF_PX = 136

interface TermProps {
  readonly id: string
  readonly children: ReactNode
  /** Called on a click, besides showing the definition. */
  readonly onClick?: () => void
}

export function Term({ id, children, onClick }: TermProps): ReactNode {
  const [box, setBox] = useState<DOMRect | null>(null) // The term's bounds while its tooltip is open.
  const tooltipId = useId()
  const show = ({ currentTarget }: { readonly currentTarget: Element }): void =>
    setBox(currentTarget.getBoundingClientRect())
  const hide = (): void => setBox(null)
  useEscape(box ? hide : undefined, { isTooltip: true })
  const left = box ? Math.max(HALF_PX, Math.min(innerWidth - HALF_PX, box.left + box.width / 2)) : 0
  return (
    <>
      <button
        type="button"
        className={styles.term}
        aria-describedby={box ? tooltipId : undefined}
        onPointerMove={(event) => (event.pointerType === 'mouse' && !box ? show(event) : undefined)}
        onFocus={(event) => (event.currentTarget.matches(':focus-visible') ? show(event) : undefined)}
        onClick={(event) => {
          show(event)
          onClick?.()
        }}
        onPointerLeave={(event) => (event.pointerType === 'mouse' ? hide() : undefined)}
        onBlur={hide}
      >
        {children}
      </button>
      {box ? (
        <span
          id={tooltipId}
          role="tooltip"
          popover="manual"
          ref={showAboveColumns}
          className={styles.definition}
          style={{ left, top: box.bottom + 4 }}
        >
          <Definition id={id} />
        </span>
      ) : null}
    </>
  )
}
