/** An incident of the gallery: the problem, the smallest run that shows it, and the change that cures it. */
import type { Bilingual } from '#model/lesson/text.ts'
import type { PatchOperation } from '#model/patch.ts'
import type { JsonDocument, ScenarioDocument } from '#model/scenario/document.ts'

export interface Incident {
  readonly id: string
  readonly title: Bilingual
  /** The problem as it was reported. */
  readonly story: Bilingual
  readonly rootCause: Bilingual
  readonly cureText: Bilingual
  /** Public threads, as `owner/repo#N (date)`. */
  readonly sources: readonly string[]
  readonly document: ScenarioDocument
  readonly cure: readonly PatchOperation[]
}

/** The document takes the title of its incident. */
export interface IncidentSource extends Omit<Incident, 'document'> {
  readonly document: Omit<ScenarioDocument, 'version' | 'title'>
}

export function smallApp(id: string): JsonDocument {
  return { id, cmd: 'sleep 600', cpus: 1, mem: 128 }
}
