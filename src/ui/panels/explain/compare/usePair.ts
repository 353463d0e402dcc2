/** Data of a comparison: the two branches, their common layout, and the differences. */
import { DEFAULT_VIEW, stretchOf, type Cursor, type ViewOptions } from '#derive/view.ts'
import type { Branch } from '#store/session/session.ts'
import { useEffect, useMemo, useState } from 'react'
import { useApp, useSession } from '../../../widgets/context.ts'
import { isFresh, Pairing, type Laid, type Models } from './pairing.ts'

export interface Pair extends Laid {
  readonly left: Branch
  readonly right: Branch
  readonly laid: Laid
}

/** The user's view, adapted to compared runs: a common clock, and no folding of repetitions. */
function useComparedView(): ViewOptions {
  const depth = useSession((session) => session.view.depth)
  const hidden = useSession((session) => session.view.hidden)
  const folded = useSession((session) => session.view.folded)
  return useMemo(() => ({ ...DEFAULT_VIEW, depth, hidden, folded }), [depth, hidden, folded])
}

/** The branch ids never change, as the component's key contains both. */
function useLaid(leftId: string, rightId: string, open: readonly number[]): { laid: Laid | null; part: number } {
  const app = useApp()
  const view = useComparedView()
  const [laid, setLaid] = useState<Laid | null>(null)
  const [part, setPart] = useState(0)
  const [pairing] = useState(() => {
    const listeners = { found: setLaid, progress: (to: number) => setPart(Math.round(to * 20) / 20) }
    return new Pairing(app, [leftId, rightId], { view, open }, listeners)
  })
  useEffect(() => {
    pairing.look()
    const stop = app.store.subscribe(() => pairing.look())
    return () => {
      stop()
      pairing.stop()
    }
  }, [app, pairing])
  useEffect(() => pairing.want({ view, open }), [pairing, view, open])
  return { laid, part }
}

/** `part`: progress of the first pairing, 0..1. */
export function usePair(leftId: string, rightId: string, open: readonly number[]): { pair: Pair | null; part: number } {
  const left = useSession((session) => session.branches[leftId])
  const right = useSession((session) => session.branches[rightId])
  const zoomed = useSession((session) => stretchOf(session.view))
  const { laid, part } = useLaid(leftId, rightId, open)
  if (!left || !right || !laid || !isFresh(laid, left, right)) return { pair: null, part }
  for (const { axis } of [laid.models.left, laid.models.right]) axis.stretch = zoomed
  return { pair: { ...laid, left, right, laid }, part }
}

/** The moment of the right run at the height of the left run's cursor. */
export function besideCursor({ models }: { readonly models: Models }, cursor: Cursor): Cursor {
  const y = models.left.axis.yOf(cursor)
  return { ...models.right.axis.cursorAt(y + 0.01), at: cursor.at }
}

/** The moment of the left run at the height of a moment of the right one. */
export function leftCursor({ models }: { readonly models: Models }, cursor: Cursor): Cursor {
  return models.left.axis.cursorAt(models.right.axis.yOf(cursor) + 0.01)
}
