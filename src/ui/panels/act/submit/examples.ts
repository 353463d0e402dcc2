/** Example apps offered by the short form (NewApp.tsx) and the full dialog (SubmitDialog.tsx). */
import { scalarMilli } from '#model/resources.ts'
import type { JsonDocument } from '#model/scenario/document.ts'
import type { Scenario } from '#model/scenario/types.ts'

/** The short form submits these with one click. */
export const APP_EXAMPLES = ['plain', 'docker', 'big', 'crash'] as const
export const EXAMPLES = [...APP_EXAMPLES, 'pod'] as const
export type Example = (typeof EXAMPLES)[number]

const POD = {
  id: '/pod',
  scaling: { kind: 'fixed', instances: 1 },
  containers: [
    {
      name: 'web',
      image: { kind: 'DOCKER', id: 'nginx' },
      resources: { cpus: 0.5, mem: 128 },
      endpoints: [{ name: 'http', hostPort: 0 }],
    },
    { name: 'sidecar', exec: { command: { shell: 'sleep infinity' } }, resources: { cpus: 0.1, mem: 32 } },
  ],
}

function largestAgentCpus({ agents }: Scenario): number {
  return agents.reduce((most, { resources }) => Math.max(most, scalarMilli(resources, 'cpus') / 1000), 0)
}

export function exampleAppDocument(example: Example, scenario: Scenario): JsonDocument & { readonly id: string } {
  const sleeps = { cmd: 'sleep infinity', mem: 256 }
  if (example === 'pod') return POD
  if (example === 'plain') return { id: '/hello', ...sleeps, cpus: 0.5, instances: 3 }
  if (example === 'big') return { id: '/too-big', ...sleeps, cpus: Math.floor(largestAgentCpus(scenario)) + 2 }
  if (example === 'crash') return { id: '/crash', cmd: 'sleep 2; exit 1', cpus: 0.5, mem: 128, backoffFactor: 2 }
  return { id: '/nginx', container: { type: 'DOCKER', docker: { image: 'nginx' } }, cpus: 1, mem: 256, instances: 2 }
}
