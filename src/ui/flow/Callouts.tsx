/** A lesson's labels for the boxes. They step down from left to right, so that no line crosses a text. */
import type { FlowLesson } from '#store/session/lessonStores.ts'
import type { ReactNode } from 'react'
import styles from './lesson.module.css'
import type { Lanes } from './lanes.ts'
import { leftOf } from './scene.ts'

interface CalloutsProps extends Pick<FlowLesson, 'callouts'> {
  readonly lanes: Lanes
  readonly scrollX: number
}

export function Callouts({ callouts, ...view }: CalloutsProps): ReactNode {
  if (callouts.length === 0) return null
  const xOf = (id: string): number => {
    const lane = view.lanes.byId.get(id)
    return lane ? Math.round(leftOf(view, lane) + lane.width / 2) : 0
  }
  const placed = callouts.map((callout) => ({ ...callout, x: xOf(callout.lane) })).toSorted((a, b) => a.x - b.x)
  return (
    <dl className={styles.callouts} data-callouts>
      {placed.map(({ x, title, text }, index) => (
        <div key={index} style={{ marginLeft: x }}>
          <dt>
            {x === 0 ? null : <i className={styles.line} />}
            {title}
          </dt>
          <dd>{text}</dd>
        </div>
      ))}
    </dl>
  )
}
