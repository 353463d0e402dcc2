/** Hint about the expected value of a refused field, shown next to Marathon's own message. */
import type { SUBMIT_TEXTS } from '#content/locales/features/submit.ts'

const ADVICE = {
  id: 'id',
  cpus: 'number',
  mem: 'number',
  disk: 'number',
  gpus: 'whole',
  instances: 'whole',
  ports: 'ports',
  constraints: 'constraints',
  path: 'path',
  interval: 'whole',
  timeout: 'whole',
  grace: 'whole',
  failures: 'whole',
  minHealth: 'part',
  maxOver: 'part',
  backoff: 'number',
  backoffFactor: 'number',
  maxDelay: 'number',
} as const satisfies Readonly<Record<string, keyof (typeof SUBMIT_TEXTS)['en']>>

export type Advice = (typeof ADVICE)[keyof typeof ADVICE] | 'other'

export function adviceOf(field: string): Advice {
  return (ADVICE as Readonly<Record<string, Advice | undefined>>)[field] ?? 'other'
}
