/** Navigation from difference to difference. The cursor moves to a moment at which both diagrams show it. */
import { type Difference, nextDifference } from '#derive/compare/differences.ts'
import type { DiagramModel } from '#derive/diagram/model.ts'
import type { Cursor } from '#derive/view.ts'
import { RECORD } from '#model/trace/records.ts'
import { comparing } from '#store/compare/comparing.ts'
import { useEffect, useEffectEvent, useState } from 'react'
import { useApp, useSession } from '../../../widgets/context.ts'
import { focusLeft, focusRight, type SidesStore } from './sides.ts'
import type { Pair } from './usePair.ts'

/** A message that takes longer than this is located at its sending, others at their arrival. */
const TOGETHER_MS = 2000

/** Height at which a record is located; -1 if the view does not show it. */
function heightOf(model: DiagramModel, head: number): number {
  const { marks, axis, trace } = model
  if (head < 0) return -1
  const fate = trace.type[head] === RECORD.sent ? (trace.fate[head] as number) : -1
  const near = fate >= 0 && (trace.at[fate] as number) - (trace.at[head] as number) <= TOGETHER_MS
  for (const ordinal of near ? [fate, head] : [head]) {
    const k = marks.markOf(ordinal)
    if (k >= 0) return axis.y(k)
  }
  return -1
}

/** Moment at which both sides show a difference; the earlier of its two moments if they are far apart. */
export function landingOf({ models }: Pick<Pair, 'models'>, { left, right }: Difference): Cursor {
  const heights = [heightOf(models.left, left), heightOf(models.right, right)].filter((y) => y >= 0)
  const times = [left < 0 ? null : models.left.trace.at[left], right < 0 ? null : models.right.trace.at[right]]
  const apart = times.every((at) => typeof at === 'number') ? Math.abs((times[0] as number) - (times[1] as number)) : 0
  const y = apart > TOGETHER_MS ? Math.min(...heights) : Math.max(...heights)
  return models.left.axis.cursorAt(y + 0.01)
}

export interface Navigation {
  /** Index of the selected difference, or null. */
  readonly chosen: number | null
  readonly choose: (k: number) => void
  readonly go: (by: 1 | -1) => void
}

export function useDifferences(pair: Pair | null, sides: SidesStore): Navigation {
  const app = useApp()
  const { intents, store } = app
  const [choice, setChosen] = useState<{ readonly k: number; readonly cursor: Cursor } | null>(null)
  // The selection is valid until the user moves the cursor.
  const holds = useSession((session) => session.cursor === choice?.cursor)
  const chosen = holds ? choice : null
  const choose = (k: number): void => {
    const difference = pair?.differences.list[k]
    if (!pair || !difference) return
    const cursor = landingOf(pair, difference)
    intents.setPlaying(false)
    intents.seek(cursor)
    // A phone shows only one run: the one that has the record.
    if (difference.left < 0 || difference.right < 0)
      comparing.setState({ side: difference.left < 0 ? 'right' : 'left' })
    if (difference.left < 0) focusRight(app, sides, { kind: 'record', ordinal: difference.right })
    else {
      focusLeft(sides)
      intents.select({ kind: 'record', ordinal: difference.left })
    }
    setChosen({ k, cursor })
  }
  const go = (by: 1 | -1): void => {
    if (!pair) return
    const { cursor } = store.getState()
    const { list } = pair.differences
    const k = chosen?.cursor === cursor ? chosen.k + by : nextDifference(list, cursor.at, by)
    if (k !== null && k >= 0 && k < list.length) choose(k)
  }
  const onCommand = useEffectEvent(go)
  useEffect(() => {
    comparing.setState({ go: (by) => onCommand(by) })
    return () => comparing.setState({ go: null })
  }, [])
  return { chosen: chosen?.k ?? null, choose, go }
}
