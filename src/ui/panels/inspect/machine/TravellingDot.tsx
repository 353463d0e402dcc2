/** A dot that travels once along the transition that a machine has just taken. */
import { easeCubicInOut, interrupt, select } from 'd3'
import { type ReactNode, useEffect, useRef } from 'react'
import { useApp } from '../../../widgets/context.ts'
import styles from './machine.module.css'

const TRAVEL_MS = 600
const FADE_MS = 250
const RADIUS = 6

/** `path`: the edge's SVG path. The dot starts again whenever `ordinal`, the record of the transition, changes. */
export function TravellingDot({ path, ordinal }: { readonly path: string; readonly ordinal: number }): ReactNode {
  const { reducedMotion } = useApp()
  const track = useRef<SVGPathElement>(null)
  const dot = useRef<SVGCircleElement>(null)
  useEffect(() => {
    const line = track.current
    const node = dot.current
    if (!line || !node || reducedMotion()) return undefined
    const length = line.getTotalLength()
    const place = (part: number): string => {
      const { x, y } = line.getPointAtLength(part * length)
      return `translate(${x} ${y})`
    }
    const circle = select(node).attr('r', RADIUS).attr('transform', place(0))
    circle
      .transition()
      .duration(TRAVEL_MS)
      .ease(easeCubicInOut)
      .attrTween('transform', () => place)
      .transition()
      .duration(FADE_MS)
      .attr('r', 0)
    return () => {
      interrupt(node)
      circle.attr('r', 0)
    }
  }, [path, ordinal, reducedMotion])
  return (
    <>
      <path ref={track} d={path} fill="none" />
      <circle ref={dot} className={styles.token} />
    </>
  )
}
