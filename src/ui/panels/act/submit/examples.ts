/** Example apps offered by the short form (NewApp.tsx) and the full dialog (SubmitDialog.tsx). */
import { sameJson } from '#base/json.ts'
import { scalarMilli } from '#model/resources.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { AppJson } from './appForm.ts'
import { appFromShortForm, CRASH_COMMAND, DEFAULT_SHORT_FIELDS, proposedName, type ShortFields } from './shortForm.ts'

export const APP_EXAMPLES = ['plain', 'docker', 'big', 'crash'] as const
export type AppExample = (typeof APP_EXAMPLES)[number]
export const EXAMPLES = [...APP_EXAMPLES, 'pod'] as const
type Example = (typeof EXAMPLES)[number]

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

export function exampleFields(example: AppExample, scenario: Scenario): ShortFields {
  const tooManyCpus = String(Math.floor(largestAgentCpus(scenario)) + 2)
  const values: Record<AppExample, Partial<ShortFields>> = {
    plain: {},
    docker: { name: '/nginx', image: 'nginx:1.27', mem: '256', instances: '2', hasHealthCheck: true },
    big: { name: '/too-big', cpus: tooManyCpus, mem: '256', instances: '1' },
    crash: { name: '/crash', cmd: CRASH_COMMAND, cpus: '0.5', mem: '128', instances: '1' },
  }
  return { ...DEFAULT_SHORT_FIELDS, ...values[example] }
}

/** The example that the fields still show, under any name and with any image. An app crashes whatever its other fields are. */
export function exampleOfFields(fields: ShortFields, scenario: Scenario): AppExample | undefined {
  if (fields.cmd === CRASH_COMMAND) return 'crash'
  const { name, isNamed } = fields
  return APP_EXAMPLES.find((example) => {
    const expected = exampleFields(example, scenario)
    return sameJson({ ...expected, name, isNamed, image: expected.image && (fields.image || expected.image) }, fields)
  })
}

export function exampleAppDocument(example: Example, scenario: Scenario, takenNames: ReadonlySet<string>): AppJson {
  if (example === 'pod') return POD
  const fields = exampleFields(example, scenario)
  return appFromShortForm({ ...fields, name: proposedName(takenNames, fields.name) })
}
