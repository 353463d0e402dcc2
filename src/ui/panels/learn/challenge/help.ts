import type { Goal } from '#model/lesson/goal.ts'
import type { LessonText } from '#model/lesson/text.ts'

export interface Help {
  readonly kind: 'hint' | 'cause' | 'solution'
  readonly text: LessonText
}

/** The help of a goal in the order in which it is revealed. */
export function helpOf({ hints = [], cause, solution }: Goal): readonly Help[] {
  return [
    ...hints.map((text) => ({ kind: 'hint', text }) as const),
    ...(cause === undefined ? [] : [{ kind: 'cause', text: cause } as const]),
    ...(solution ? [{ kind: 'solution', text: solution.text } as const] : []),
  ]
}
