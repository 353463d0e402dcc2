/** An incident of the gallery: the problem, the smallest run that shows it, and the change that cures it. */
import type { PatchOperation } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'

export interface Both {
  readonly en: string
  readonly zh: string
}

/** The record to open: the nth (from 1, default 1; -1 the last) with all these values, at or after `afterMs`. */
export interface RecordSelector {
  readonly where: Readonly<Record<string, string | number | boolean>>
  readonly afterMs?: number
  readonly nth?: number
}

export interface Incident {
  readonly id: string
  readonly title: Both
  /** The problem as it was reported. */
  readonly story: Both
  /** The root cause. */
  readonly look: Both
  readonly cureText: Both
  /** Public threads, as `owner/repo#N (date)`. */
  readonly sources: readonly string[]
  readonly document: ScenarioDocument
  readonly cure: readonly PatchOperation[]
  /** Records that show the problem in the run, and the cure in the cured run. */
  readonly opens: RecordSelector
  readonly opensCure: RecordSelector
}

/** The document takes the title of its incident. */
interface IncidentSource extends Omit<Incident, 'document'> {
  readonly document: Omit<ScenarioDocument, 'version' | 'title'>
}

export function incident(source: IncidentSource): Incident {
  return { ...source, document: { version: 1, title: source.title, ...source.document } }
}
