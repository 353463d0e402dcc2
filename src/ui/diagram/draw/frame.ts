/** Input of one draw: the scene, the view, the selection and the hovered message. */
import type { Scene } from '#derive/diagram/geometry.ts'
import type { Layout } from '#derive/diagram/layout.ts'
import type { ViewOptions } from '#derive/view.ts'
import type { Meanings } from '../meanings.ts'
import type { DiagramWords } from '../types.ts'

/** Causal past and future of the selected or hovered message, which are highlighted. Ordinals of `sent` records. */
export interface Cone {
  readonly past: ReadonlySet<number>
  readonly future: ReadonlySet<number>
}

export interface Frame {
  readonly scene: Scene
  readonly layout: Layout
  readonly words: DiagramWords
  readonly view: ViewOptions
  /** Height in the run that corresponds to the group's 0; keeps coordinates small in a run of a million rows. */
  readonly origin: number
  /** The viewport: its position in the run and its size. */
  readonly top: number
  readonly left: number
  readonly width: number
  readonly height: number
  /** Area that the user drags, as heights on the screen, or null. */
  readonly picked: readonly [top: number, bottom: number] | null
  readonly selection: number | null
  readonly hovered: number | null
  /** The message that a lesson points at. */
  readonly subject: number | null
  readonly meanings: Meanings
  readonly matches: ReadonlySet<number> | ReadonlyMap<number, string> | null
  readonly cone: Cone | null
  /** Progress (0..1) of the animation after a change of lanes or depth; 1 at rest. */
  readonly morph: number
  /** Whether new marks are outlined instead of animated. */
  readonly reducedMotion: boolean
  readonly patterns: Patterns
}

/** Ids of the patterns in the SVG's `<defs>`. */
export interface Patterns {
  readonly hatch: string
  /** Pattern of dashes for vertical lines. */
  readonly dash: string
}
