/** The picture on an example's card. `drawPicture.fixture.ts` draws it from the run, and `pictures.ts` stores it. */
export const WIDTH = 240
export const HEIGHT = 24

export type Paint = 'empty' | 'waiting' | 'missing' | 'duplicate' | 'failure' | 'unplaced' | 'newer' | `owner-${number}`

export interface Figure {
  readonly kind: 'running' | 'killed' | 'failures' | 'fewest' | 'split' | 'waits' | 'down' | 'duplicates' | 'neverDown'
  readonly count: number
  readonly other: number
}

export interface Picture {
  /** SVG paths, from back to front. */
  readonly paths: Readonly<Partial<Record<Paint, string>>>
  /** Where the sign of the cause stands, in percent of the width. */
  readonly signAt: number
  readonly figure: Figure
}
