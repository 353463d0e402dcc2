/**
 * The sequence diagram. React renders the lane heads, the patterns and one empty group; D3 draws inside that group (ADR
 * 0004).
 */
import { must } from '#base/assert.ts'
import { laneStates } from '#derive/diagram/laneState.ts'
import { layoutOf, type Layout } from '#derive/diagram/layout.ts'
import { diagramModel } from '#derive/diagram/model.ts'
import { useId, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { Controller, type Elements, type Input } from './controller.ts'
import styles from './oldDiagram.module.css'
import { listen } from './gestures.ts'
import { LaneHeads } from './LaneHeads.tsx'
import type { DiagramProps } from './types.ts'
import { useSize } from '../widgets/useSize.ts'

export function Diagram(props: DiagramProps) {
  const { trace, scenario, view, cursor, words } = props
  const prefix = useId()
  const hatch = `${prefix}hatch`
  const { parts, left, useUpdate, moveBy, controller } = useDrawing(prefix, hatch)
  const { root, body, svg, group, names, heads, ahead, gutter } = parts
  const { width, height } = useSize(body)
  // Both calls are memoized by their arguments and updated with the trace, so no `useMemo` is needed.
  const model = props.model ?? diagramModel(trace, scenario, view)
  const layout = layoutOf(model.lanes, width)
  useUpdate({ props, model, layout, width, height })
  // Later records do not change the states at a record, so the heads are rendered only when the cursor reaches a new
  // record.
  const reached = Math.min(cursor.ordinal, trace.count - 1)
  const states = useMemo(() => laneStates(model, layout.shown, reached), [model, layout, reached])
  const { onController } = props
  useLayoutEffect(() => {
    onController?.(controller.current)
    return () => onController?.(null)
  }, [onController, controller])
  return (
    <div className={styles.diagram} ref={root} data-form={layout.form}>
      <LaneHeads
        layout={layout}
        states={states}
        words={words}
        fresh={cursor.ordinal}
        onMenu={props.onLaneMenu}
        onSelect={props.onSelectLane}
        row={heads}
        beyond={lanesBeyond(layout, left + width)}
        isWhole={layout.width <= width}
        onMore={() => moveBy(width * 0.5)}
      />
      <div className={styles.body} ref={body} role="application" aria-label={words.diagram}>
        <div className={styles.ahead} data-ahead="" ref={ahead} />
        <div className={styles.gutter} ref={gutter} />
        <svg className={styles.svg} ref={svg} aria-hidden="true">
          <defs>
            {/* Slanted stripes in an upright tile: a rotated pattern is much slower to paint. */}
            <pattern id={hatch} width="6" height="6" patternUnits="userSpaceOnUse">
              <path d="M0 0H3.3L0 3.3zM6 0V3.3L3.3 6H0z" className={styles.hatch} />
            </pattern>
            <pattern id={`${prefix}dash`} width="8" height="8" patternUnits="userSpaceOnUse">
              <rect width="8" height="5" className={styles.dash} />
            </pattern>
          </defs>
          <g ref={group} />
        </svg>
        <div className={styles.names} ref={names} />
      </div>
    </div>
  )
}

/** Number of lanes beyond the right edge of the view: those whose heads do not fit. */
function lanesBeyond({ shown, x, room, width, form }: Layout, right: number): number {
  if (right <= 0 || width <= right + 2) return 0
  const half = (n: number): number => (form === 'narrow' ? 12 : Math.min(44, (room[n] as number) / 2))
  return shown.filter(({ n }) => (x[n] as number) + half(n) > right).length
}

/** Refs of the elements that the controller draws into. */
function useParts() {
  return {
    root: useRef<HTMLDivElement>(null),
    body: useRef<HTMLDivElement>(null),
    svg: useRef<SVGSVGElement>(null),
    group: useRef<SVGGElement>(null),
    names: useRef<HTMLDivElement>(null),
    heads: useRef<HTMLDivElement>(null),
    ahead: useRef<HTMLDivElement>(null),
    gutter: useRef<HTMLDivElement>(null),
  }
}

function elementsOf(parts: ReturnType<typeof useParts>): Elements {
  return {
    root: must(parts.root.current, 'the diagram is mounted'),
    body: must(parts.body.current, 'the body is mounted'),
    svg: must(parts.svg.current, 'the drawing is mounted'),
    group: must(parts.group.current, 'the group is mounted'),
    names: must(parts.names.current, 'the list of names is mounted'),
    heads: must(parts.heads.current, 'the heads are mounted'),
    ahead: must(parts.ahead.current, 'the ground ahead is mounted'),
    gutter: must(parts.gutter.current, 'the gutter is mounted'),
  }
}

/** Creates the controller when the elements are mounted, and disposes of it when they are unmounted. */
function useDrawing(prefix: string, hatch: string) {
  const parts = useParts()
  const mounted = useRef(parts)
  const controller = useRef<Controller>(null)
  const [left, setLeft] = useState(0)
  useLayoutEffect(() => {
    const elements = elementsOf(mounted.current)
    const made = new Controller(elements, prefix, { hatch, dash: `${prefix}dash` }, setLeft)
    controller.current = made
    const stop = listen(elements.body, elements.heads, made)
    return () => {
      stop()
      made.destroy()
      elements.group.replaceChildren()
      elements.names.replaceChildren()
      controller.current = null
    }
  }, [prefix, hatch])
  const useUpdate = (input: Input): void =>
    useLayoutEffect(() => {
      controller.current?.update(input)
    })
  const moveBy = (dx: number): void => controller.current?.moveBy(dx, 0)
  return { parts, left, useUpdate, moveBy, controller }
}
