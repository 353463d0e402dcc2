/** The state machines of the simulated components as plain JSON. The build exports them, and the page draws them. */

/** Chart of a machine as plain JSON, drawn by the inspector. */
export interface ChartPicture {
  readonly machine: string
  /** In document order, the root first. */
  readonly states: readonly PictureState[]
  /** In document order of their source state; within one state in the order in which they are tried. */
  readonly transitions: readonly PictureTransition[]
}

export interface PictureState {
  /** Dotted path of the state, as in `ChartState.value`; empty for the root. */
  readonly path: string
  readonly name: string
  /** Path of the parent state, or null for the root. */
  readonly parent: string | null
  readonly kind: 'atomic' | 'compound' | 'final'
  /** Path of the initial child state, or null. */
  readonly initial: string | null
  readonly entry: readonly string[]
  readonly exit: readonly string[]
  readonly description: string | null
}

export interface PictureTransition {
  readonly from: string
  /** Path of the target state, or null if the transition stays in its state. */
  readonly to: string | null
  readonly kind: 'event' | 'after' | 'always'
  /** Event name as the machine receives it, wildcards included; empty for `always`. */
  readonly event: string
  /** The guard as text, such as `and(isDocker, hasUris)`. */
  readonly guard: string | null
  readonly guardTree: PictureGuard | null
  readonly actions: readonly string[]
  /** Delay in ms, or the name of a computed delay; null if the transition has none. */
  readonly delay: number | string | null
  readonly reenter: boolean
}

export interface NamedGuard {
  readonly name: string
  readonly params?: object
}

export type PictureGuard = NamedGuard | { readonly operator: string; readonly operands: readonly PictureGuard[] }

/** A chart with each state's transitions that have a target: `next[path]`, in the order in which they are tried. */
export interface Chart {
  /** Kind of the component, such as `master/offer`. */
  readonly kind: string
  readonly picture: ChartPicture
  readonly next: Readonly<Record<string, readonly PictureTransition[]>>
}
