/** The fields of the short form for a job or a BCS process, their checks, and the action that they describe. */
import { memberAt } from '#base/json.ts'
import { sampleProcess } from '#model/actions/samples.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { ActionDraft } from '#store/session/possible.ts'

export type WorkKind = 'job' | 'process'

export interface WorkFields {
  readonly framework: string
  readonly name: string
  readonly cpus: string
  readonly mem: string
  readonly count: string
  /** Run time of a job's tasks; empty if they run until they are killed. */
  readonly seconds: string
}

export type WorkError = Exclude<keyof WorkFields, 'framework'> | 'taken'

const MAX_COUNT = 1000

/** Frameworks that take this kind of work. */
export function acceptingFrameworks({ frameworks }: Scenario, kind: WorkKind): readonly string[] {
  return frameworks.filter((one) => one.kind === (kind === 'job' ? 'batch' : 'bcs')).map(({ id }) => id)
}

/** Names of all jobs and processes of a scenario, also of those that it submits later. */
function takenNames({ frameworks, actions }: Scenario): readonly unknown[] {
  const own = frameworks.flatMap((spec) => (spec.kind === 'batch' ? spec.tasks.map(({ id }) => id) : []))
  const submitted = actions.flatMap((action): readonly unknown[] => {
    if (action.do === 'submitTasks') return action.tasks.map(({ id }) => id)
    return action.do === 'submitProcess' ? [memberAt(action.process, ['metadata', 'name'])] : []
  })
  return [...own, ...submitted]
}

function freeName(base: string, taken: readonly unknown[]): string {
  let name = base
  for (let n = 2; taken.includes(name); n += 1) name = `${base}${n}`
  return name
}

/** The form's initial, valid values. If no framework accepts this kind of work, `framework` is an id for a new one. */
export function initialWorkFields(scenario: Scenario, kind: WorkKind): WorkFields {
  const ids = [...scenario.frameworks, ...scenario.agents].map(({ id }) => id)
  return {
    framework: acceptingFrameworks(scenario, kind)[0] ?? freeName('batch', ids),
    name: freeName(kind === 'job' ? 'report' : 'server', takenNames(scenario)),
    cpus: '0.5',
    mem: '128',
    count: '1',
    seconds: kind === 'job' ? '30' : '',
  }
}

export function workErrors(scenario: Scenario, { name, cpus, mem, count, seconds }: WorkFields): readonly WorkError[] {
  const isWhole = (text: string, min: number, max: number): boolean =>
    Number.isInteger(Number(text)) && Number(text) >= min && Number(text) <= max
  const checks: readonly (readonly [WorkError, boolean])[] = [
    ['name', /^[A-Za-z][A-Za-z0-9-]*$/.test(name)],
    ['taken', !takenNames(scenario).includes(name)],
    ['cpus', Number.isFinite(Number(cpus)) && Number(cpus) >= 0.01],
    ['mem', isWhole(mem, 32, Infinity)],
    ['count', isWhole(count, 1, MAX_COUNT)],
    ['seconds', seconds.trim() === '' || (Number.isFinite(Number(seconds)) && Number(seconds) > 0)],
  ]
  return checks.filter(([, holds]) => !holds).map(([error]) => error)
}

export function workAction(kind: WorkKind, fields: WorkFields): ActionDraft {
  const { framework, name, seconds } = fields
  const [cpus, mem, count] = [Number(fields.cpus), Number(fields.mem), Number(fields.count)]
  if (kind === 'process') return { do: 'submitProcess', framework, process: sampleProcess(name, { cpus, mem, count }) }
  const runMs = seconds.trim() === '' ? null : Math.ceil(Number(seconds) * 1000)
  return { do: 'submitTasks', framework, tasks: [{ id: name, cpus, mem, runMs, ...(count > 1 ? { count } : {}) }] }
}
