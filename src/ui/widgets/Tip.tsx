/** The page's tooltip. It shows the `data-tip` of the hovered or focused element; Esc hides it. */
import { type CSSProperties, type ReactNode, useEffect, useState } from 'react'
import { Kbd } from './Button.tsx'
import styles from './button.module.css'

const SHOW_DELAY_MS = 500
const HALF_MAX_WIDTH_PX = 140
const GAP_PX = 6
const MIN_ROOM_BELOW_PX = 48

interface Tooltip {
  readonly text: string
  readonly chord: string | undefined
  readonly style: CSSProperties
}

/** Places the tooltip below the element if it fits, else above; centred, unless the element is near a side. */
function tooltipFor(element: HTMLElement): Tooltip {
  const box = element.getBoundingClientRect()
  const { tip = '', chord } = element.dataset
  const isBelow = box.bottom + MIN_ROOM_BELOW_PX < innerHeight
  const verticalPosition = isBelow ? { top: box.bottom + GAP_PX } : { bottom: innerHeight - box.top + GAP_PX }
  return { text: tip, chord, style: { ...verticalPosition, ...horizontalPosition(box) } }
}

function horizontalPosition({ left, right }: DOMRect): CSSProperties {
  const middle = (left + right) / 2
  const margin = HALF_MAX_WIDTH_PX + GAP_PX
  if (middle < margin) return { left: Math.max(GAP_PX, left), translate: 'none' }
  if (middle > innerWidth - margin) return { right: Math.max(GAP_PX, innerWidth - right), translate: 'none' }
  return { left: middle } // The style sheet's `translate` centres the tooltip.
}

export function Tips(): ReactNode {
  const [tooltip, setTooltip] = useState<Tooltip | null>(null)
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    let anchor: HTMLElement | null = null
    const changes = new MutationObserver(() => hide())
    const hide = (): void => {
      changes.disconnect()
      clearTimeout(timer)
      anchor = null
      setTooltip(null)
    }
    const enter = (event: Event): void => {
      const element = event.target instanceof Element ? event.target.closest<HTMLElement>('[data-tip]') : null
      if (element === anchor) return
      hide()
      const wanted = event.type === 'pointerover' || element?.matches(':focus-visible, label:has(:focus-visible)')
      if (!element || !wanted) return
      anchor = element
      // Hides the tooltip if the element's text changes under the pointer.
      changes.observe(element, { attributes: true, attributeFilter: ['data-tip'] })
      timer = setTimeout(() => setTooltip(element.isConnected ? tooltipFor(element) : null), SHOW_DELAY_MS)
    }
    const onKey = (event: KeyboardEvent): void => (event.key === 'Escape' ? hide() : undefined)
    const listen = new AbortController()
    const options = { signal: listen.signal, passive: true }
    for (const name of ['pointerover', 'focusin']) document.addEventListener(name, enter, options)
    for (const name of ['pointerdown', 'focusout', 'scroll'])
      document.addEventListener(name, hide, { ...options, capture: true })
    document.addEventListener('keydown', onKey, options)
    return () => {
      listen.abort()
      hide()
    }
  }, [])
  if (!tooltip) return null
  return (
    <div className={styles.tip} style={tooltip.style} aria-hidden="true">
      {tooltip.text}
      <Kbd chord={tooltip.chord} />
    </div>
  )
}
