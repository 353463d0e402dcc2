/** The scalar resources that a task asks for, and Marathon's reason for an offer with too little of each. */
import type { NoMatchReason } from './trace/series.ts'

export const SCALARS = ['cpus', 'mem', 'disk', 'gpus'] as const
export type ScalarName = (typeof SCALARS)[number]

export const INSUFFICIENT = {
  cpus: 'InsufficientCpus',
  mem: 'InsufficientMemory',
  disk: 'InsufficientDisk',
  gpus: 'InsufficientGpus',
} as const satisfies Record<ScalarName, NoMatchReason>

/** The resource that a reason calls too small: `cpus` for `InsufficientCpus`. Undefined for all other reasons. */
export function insufficientResource(reason: string): ScalarName | undefined {
  return SCALARS.find((name) => INSUFFICIENT[name] === reason)
}
