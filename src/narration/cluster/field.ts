/** A very large cluster as a field with one dot for each agent: what a dot shows, and where it lies. */
import type { AgentView } from './agents.ts'

/** An agent shows the first that applies. */
export const DOT_KINDS = ['unavailable', 'joining', 'offeredToSubject', 'used', 'offered', 'free'] as const
export type DotKind = (typeof DOT_KINDS)[number]

/** The used part of an agent's CPUs or memory, whichever is greater. */
export function fullnessOf({ used, total }: AgentView): number {
  return Math.max(used.cpus / total.cpus || 0, used.mem / total.mem || 0)
}

/** `subject`: the framework whose offers stand out. */
export function dotKindOf(agent: AgentView, subject: string | null): DotKind {
  const { status, offeredTo } = agent
  if (status !== 'active') return status === 'joining' ? 'joining' : 'unavailable'
  if (offeredTo.some(([framework]) => framework === subject)) return 'offeredToSubject'
  if (fullnessOf(agent) > 0) return 'used'
  return offeredTo.length > 0 ? 'offered' : 'free'
}

export interface FieldGrid {
  /** The side of a dot's square, in whole pixels, so that all dots are alike. */
  readonly pitch: number
  readonly columns: number
  readonly rows: number
}

/** The largest dots that fit an area. A dot has at least one pixel, even if the field then gets higher. */
export function fieldGrid(count: number, width: number, height: number): FieldGrid {
  for (let pitch = Math.max(1, Math.floor(Math.sqrt((width * height) / count))); ; pitch -= 1) {
    const columns = Math.max(1, Math.floor(width / pitch))
    const rows = Math.ceil(count / columns)
    if (pitch === 1 || rows * pitch <= height) return { pitch, columns, rows }
  }
}
