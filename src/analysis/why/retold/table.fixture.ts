/**
 * A row of the tables in this folder: a public report or a variation of one, and the cause that its trace shows
 * (model-labelled).
 */
import type { Subject } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'

export interface Retold {
  readonly title: string
  readonly document: ScenarioDocument
  readonly subject: Subject
  /** Virtual seconds. */
  readonly at: number
  /** Null if nothing waits. */
  readonly why: string | null
  readonly facts: object
  /** Kind of the first change that helps, after which more instances run. */
  readonly does: string | undefined
}

export function row(
  title: string,
  document: ScenarioDocument,
  subject: Subject,
  at: number,
  why: string | null,
  { does, ...facts }: { readonly does?: string; readonly [fact: string]: unknown } = {},
): Retold {
  return { title, document, subject, at, why, facts, does }
}

const PORTS = 'ports:[31000-32000]'

/** Equal agents: a single `n`, or `n-1`, `n-2` … */
export function agents(count: number, resources = 'cpus:4;mem:4096', more: object = {}) {
  const all = resources.includes('ports') ? resources : `${resources};${PORTS}`
  return { id: 'n', ...(count === 1 ? {} : { count }), resources: all, ...more }
}

export const act = (atMs: number, name: string, keys: object) => ({ atMs, do: name, ...keys })
export const ask = (atMs: number, name: string, keys: object) => act(atMs, name, { framework: 'marathon', ...keys })
export const marathon = (more: object = {}) => ({ id: 'marathon', kind: 'marathon', ...more })
export const batch = (id: string, tasks: readonly object[], more: object = {}) => ({
  id,
  kind: 'batch',
  tasks,
  ...more,
})
export const frameworks = (...all: readonly object[]) => ({ frameworks: all })
export const quota = (role: string, limits: string, guarantees = '') => ({
  roles: { [role]: { quota: { limits, guarantees } } },
})
