/** Draws a moment of a run off the screen, and returns it as a picture. */
import { type ReactNode, useEffect, useEffectEvent, useRef } from 'react'
import styles from './drawer.module.css'
import { type Picture, pictureOf, switchToLight, withFrame } from './picture.ts'
import { Sheet } from './Sheet.tsx'
import type { Shot } from './shot.ts'

interface DrawerProps {
  readonly shot: Shot
  readonly onDrawn: (picture: Picture | null) => void
}

/** Number of frames after which an unfinished drawing is skipped. */
const PATIENCE = 300

/** Calls `drawn` once the hidden diagram has finished drawing. */
function useDrawn(shot: Shot, drawn: (root: HTMLElement | null) => void) {
  const place = useRef<HTMLDivElement>(null)
  const tell = useEffectEvent(drawn)
  useEffect(() => {
    let frames = 0
    let frame = requestAnimationFrame(function look() {
      frames += 1
      const root = place.current?.firstElementChild
      const rests = root instanceof HTMLElement && root.querySelector('[aria-busy=true]') === null
      if (frames > 2 && rests && root.getAttribute('aria-busy') !== 'true') tell(root)
      else if (frames > PATIENCE) tell(null)
      else frame = requestAnimationFrame(look)
    })
    return () => cancelAnimationFrame(frame)
  }, [shot])
  return place
}

export function Drawer({ shot, onDrawn }: DrawerProps): ReactNode {
  const pictureIn = (root: HTMLElement): Picture => {
    // The browser does not repaint before the theme is restored.
    const restoreTheme = switchToLight()
    try {
      const framed = (shot.framed ?? []).flatMap((selector) => root.querySelector(selector) ?? [])
      return framed.reduce((picture, element) => withFrame(picture, root, element), pictureOf([root]))
    } finally {
      restoreTheme()
    }
  }
  const place = useDrawn(shot, (root) => onDrawn(root && pictureIn(root)))
  return (
    <div className={styles.drawer} ref={place} inert>
      <Sheet shot={shot} />
    </div>
  )
}
