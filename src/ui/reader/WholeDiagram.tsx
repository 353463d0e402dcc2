/** The sheet of a diagram. At rest it grows to the diagram's whole height, so that the page scrolls and not the figure. */
import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useWords } from '../widgets/context.ts'
import { useKeyedState } from '../widgets/useKeyedState.ts'
import { useSize } from '../widgets/useSize.ts'
import styles from './reader.module.css'

/** Each press of "Show more" allows as much again. */
const MAX_HEIGHT_PX = 1100
/** A diagram that grows on request begins with about one screen of a phone. */
const FIRST_HEIGHT_PX = 560

interface WholeDiagramProps {
  /** The sheet starts at its least height again when this changes. With null it does not grow. */
  readonly contentKey: string | null
  readonly growsOnRequest?: boolean
  readonly children: ReactNode
}

export function WholeDiagram({ contentKey, growsOnRequest = false, children }: WholeDiagramProps): ReactNode {
  const { t } = useWords('reader')
  const sheet = useRef<HTMLDivElement>(null)
  const key = `${contentKey} ${useSize(sheet).width}`
  const [neededPx = 0, setNeededPx] = useKeyedState<number>(key)
  const [limitPx = growsOnRequest ? FIRST_HEIGHT_PX : MAX_HEIGHT_PX, setLimitPx] = useKeyedState<number>(key)
  const grows = contentKey !== null
  // A diagram shows more where it has more room, so a sheet that also shrank would never come to rest.
  useLayoutEffect(() => {
    const element = sheet.current
    if (!element || !grows) return undefined
    const measure = (): void => {
      const areas = [...element.querySelectorAll('[data-scroll-area]')]
      const hiddenPx = Math.max(0, ...areas.map((area) => area.scrollHeight - area.clientHeight))
      if (hiddenPx > 0) setNeededPx(element.offsetHeight + hiddenPx)
    }
    const sizes = new ResizeObserver(measure)
    const observeLists = (): void =>
      element.querySelectorAll('[data-scroll-area] > *').forEach((list) => sizes.observe(list))
    const contents = new MutationObserver(observeLists)
    contents.observe(element, { childList: true, subtree: true })
    observeLists()
    return () => [sizes, contents].forEach((observer) => observer.disconnect())
  }, [grows, setNeededPx, limitPx])
  return (
    <>
      <div
        ref={sheet}
        className={styles.sheet}
        style={neededPx > 0 ? { minHeight: Math.min(neededPx, limitPx) } : undefined}
      >
        {children}
      </div>
      {neededPx > limitPx ? (
        <Button variant="link" className={styles.showMore} onClick={() => setLimitPx(limitPx + MAX_HEIGHT_PX)}>
          {t('showMore')}
        </Button>
      ) : null}
    </>
  )
}
