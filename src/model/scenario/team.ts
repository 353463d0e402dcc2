import type { DocumentOf } from './framework.ts'

/**
 * A batch framework that behaves like a user in the DRF paper. It launches one task per offer and sets no filter, so
 * DRF decides anew before every task. It has its own role, and stops competing when all its tasks are launched.
 */
export function team(id: string, tasks: Readonly<Record<'count' | 'cpus' | 'mem', number>>): DocumentOf<'batch'> {
  return { id, kind: 'batch', role: id, refuseMs: 0, suppressWhenIdle: true, tasks: [{ id, ...tasks, perOffer: 1 }] }
}
