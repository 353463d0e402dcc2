/** The part of a chapter that changes with the cursor. */
import type { Caption, Chapter } from '../chapter.ts'

export interface Line
  extends Pick<Chapter, 'title'>, Partial<Pick<Chapter, 'remark' | 'outcome' | 'isTrouble' | 'order'>> {
  /** Computed on demand. */
  readonly caption: () => Caption
  readonly why?: () => string | null
  /** Set if time alone can change the line. */
  readonly isMoving?: boolean
}
