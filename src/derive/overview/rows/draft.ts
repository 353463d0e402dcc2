/** The texts of a row, and what they are made from. */
import type { Caption, Row } from '../chapter.ts'
import type { Context } from '../context.ts'
import type { Event, Task, Thread } from '../scan/types.ts'
import type { Plan } from './plan.ts'

export interface RowContext extends Context {
  readonly thread: Thread
  readonly plan: Plan
  readonly first: Event
  /** The tasks of the merged events, without the folded ones. */
  readonly tasks: readonly Task[]
}

export interface Draft extends Partial<
  Pick<Row, 'shortLabel' | 'lane' | 'isTrouble' | 'agents' | 'allocation' | 'stage' | 'order'>
> {
  readonly label: string
  readonly caption: Caption
}
