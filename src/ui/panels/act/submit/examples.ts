/** Example apps offered by the short form (NewApp.tsx) and the full dialog (SubmitDialog.tsx). */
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

function largestAgentAmount({ agents }: Scenario, name: 'cpus' | 'mem'): number {
  return agents.reduce((most, { resources }) => Math.max(most, scalarMilli(resources, name) / 1000), 0)
}

/** If no agent is large enough for an instance, the example becomes one instance of the largest agent's size. */
function fittedToAgents(fields: ShortFields, scenario: Scenario): ShortFields {
  const cpus = Math.min(Number(fields.cpus), largestAgentAmount(scenario, 'cpus') || Infinity)
  const mem = Math.min(Number(fields.mem), largestAgentAmount(scenario, 'mem') || Infinity)
  if (cpus === Number(fields.cpus) && mem === Number(fields.mem)) return fields
  return { ...fields, cpus: String(cpus), mem: String(mem), instances: '1' }
}

export function exampleFields(example: AppExample, scenario: Scenario): ShortFields {
  const tooManyCpus = String(Math.floor(largestAgentAmount(scenario, 'cpus')) + 2)
  const values: Record<AppExample, Partial<ShortFields>> = {
    plain: {},
    docker: { name: '/nginx', image: 'nginx:1.27', mem: '256', instances: '2', hasHealthCheck: true },
    big: { name: '/too-big', cpus: tooManyCpus, mem: '256', instances: '1' },
    crash: { name: '/crash', cmd: CRASH_COMMAND, cpus: '0.5', mem: '128', instances: '1' },
  }
  const fields = { ...DEFAULT_SHORT_FIELDS, ...values[example] }
  return example === 'big' ? fields : fittedToAgents(fields, scenario)
}

/** The fields whose values an example only proposes. Once the user has set one, examples leave it alone. */
const PROPOSED_FIELDS = ['image', 'cpus', 'mem', 'instances', 'spread', 'hasHealthCheck'] as const

/** The field that makes an example what it is, and that it therefore always sets. */
const DEFINING_FIELD: Partial<Record<AppExample, string>> = { plain: 'image', big: 'cpus' }

/** The example with the user's own values. `touched` names the fields that the user has set. */
export function applyExample(example: AppExample, scenario: Scenario, fields: ShortFields, touched: readonly string[]) {
  const isOwn = (key: (typeof PROPOSED_FIELDS)[number]) =>
    touched.includes(key) && key !== DEFINING_FIELD[example] && String(fields[key]).trim() !== ''
  const kept = PROPOSED_FIELDS.filter(isOwn)
  const hasOwnName = fields.isNamed && fields.name.trim() !== ''
  const applied: ShortFields = {
    ...exampleFields(example, scenario),
    ...Object.fromEntries(kept.map((key) => [key, fields[key]])),
    ...(hasOwnName && { name: fields.name, isNamed: true }),
  }
  return { fields: applied, kept }
}

/** The example that would change nothing but the name. An app crashes whatever its other fields are. */
export function exampleOfFields(
  fields: ShortFields,
  scenario: Scenario,
  touched: readonly string[],
): AppExample | undefined {
  if (fields.cmd === CRASH_COMMAND) return 'crash'
  return APP_EXAMPLES.find((example) => {
    const applied = applyExample(example, scenario, fields, touched).fields
    return PROPOSED_FIELDS.every((key) => applied[key] === fields[key]) && applied.cmd === fields.cmd
  })
}

export function exampleAppDocument(example: Example, scenario: Scenario, takenNames: ReadonlySet<string>): AppJson {
  if (example === 'pod') return POD
  const fields = exampleFields(example, scenario)
  return appFromShortForm({ ...fields, name: proposedName(takenNames, fields.name) })
}
