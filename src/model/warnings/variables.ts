/** Warns of `MESOSCOPE_*` environment variables that have no effect. Paths are JSON pointers into the environment. */
import { asObject } from '#base/json.ts'
import { CONTAINER_STEPS, FAILURE_VARIABLES, failuresFromEnvironment } from '../launchFailures.ts'
import { pointer } from '../pointer.ts'
import { BEHAVIOUR_VARIABLES } from '../process.ts'
import { closestName } from '../scenario/closest.ts'
import { suggestionParam, warning, type Warning } from './warning.ts'

const NUMBER = { pattern: /^\d+(?:\.\d+)?$/, examples: '"1", "30"' }
const SECONDS_OR_NEVER = { pattern: /^(?:\d+(?:\.\d+)?|never)$/, examples: '"30", "never"' }

/** The valid values of the environment variables with which an app sets how its simulated process behaves. */
export const VARIABLES = new Map<string, { readonly pattern: RegExp; readonly examples: string }>([
  [BEHAVIOUR_VARIABLES.healthyAfter, SECONDS_OR_NEVER],
  [BEHAVIOUR_VARIABLES.readyAfter, SECONDS_OR_NEVER],
  [BEHAVIOUR_VARIABLES.shutdown, NUMBER],
  [FAILURE_VARIABLES.exit, NUMBER],
  [FAILURE_VARIABLES.exitAfter, NUMBER],
  ...CONTAINER_STEPS.map((step) => [FAILURE_VARIABLES[step], { pattern: /^fail$/i, examples: '"fail"' }] as const),
  [FAILURE_VARIABLES.memory, { pattern: /^(?:\d+(?:\.\d+)?|leak)$/i, examples: '"900", "leak"' }],
])

/** The launch steps that a definition skips, each with the key that it lacks for it: `{ pull: 'image' }`. */
export type SkippedSteps = { readonly pull?: string; readonly fetch?: string }

export function* variableWarnings(env: unknown, skipped: SkippedSteps = {}): Generator<Warning> {
  const variables = asObject(env) ?? {}
  for (const [name, value] of Object.entries(variables)) {
    if (!/^MESOSCOPE_/i.test(name) || typeof value !== 'string') continue
    const valid = VARIABLES.get(name)
    if (!valid) {
      const suggestion = suggestionParam(closestName(name, [...VARIABLES.keys()]))
      yield warning('unknownVariable', pointer(name), { name, ...suggestion })
    } else if (!valid.pattern.test(value.trim()))
      yield warning('badVariable', pointer(name), { name, examples: valid.examples })
  }
  // A variable cannot make a skipped step fail.
  const failingSteps = failuresFromEnvironment(variables).steps
  for (const step of ['pull', 'fetch'] as const) {
    const key = skipped[step]
    if (key && failingSteps.includes(step)) yield warning('needs', pointer(FAILURE_VARIABLES[step]), { key })
  }
}
