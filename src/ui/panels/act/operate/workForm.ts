/** The short form for a batch job or a process of the BCS scheduler: its fields, checks and resulting action. */
import { memberAt, sameJson } from '#base/json.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt, stepsUntil } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { sampleProcess } from '#model/actions/samples.ts'
import { parseAmountField } from '#model/amountText.ts'
import { processNameOf } from '#model/bcs/keyCase.ts'
import { submitsAndStops } from '#model/bcs/processIds.ts'
import { TASK } from '#model/scenario/framework.ts'
import { read } from '#model/scenario/read.ts'
import type { Scenario, TaskSpec } from '#model/scenario/types.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { unusedName } from '../submit/shortForm.ts'

export type WorkKind = 'job' | 'process'

type WorkFields = Readonly<ReturnType<typeof initialWorkFields>>
export type WorkError = Exclude<keyof WorkFields, 'framework' | 'ignoresStop'> | 'taken'

const MAX_COUNT = 1000
const MIN_CPUS = 0.01
const MIN_MEM_MB = 32

/** The kind of framework that takes each kind of work. */
export const FRAMEWORK_KIND = { job: 'batch', process: 'bcs' } as const

/** Names of all jobs and processes of a scenario, also of those that it submits later. */
function takenNames({ frameworks, actions }: Scenario): ReadonlySet<unknown> {
  const own = frameworks.flatMap((spec) => (spec.kind === 'batch' ? spec.tasks.map(({ id }) => id) : []))
  const submitted = actions.flatMap((action): readonly unknown[] => {
    if (action.do === 'submitTasks') return action.tasks.map(({ id }) => id)
    return action.do === 'submitProcess' ? [processNameOf(action.process)] : []
  })
  return new Set([...own, ...submitted])
}

/** The form's initial, valid values. If no framework accepts this kind of work, `framework` is an id for a new one. */
export function initialWorkFields(scenario: Scenario, kind: WorkKind) {
  const ids = [...scenario.frameworks, ...scenario.agents].map(({ id }) => id)
  return {
    framework: frameworksOf(scenario, FRAMEWORK_KIND[kind])[0] ?? unusedName('batch', new Set(ids), /* separator */ ''),
    name: unusedName(kind === 'job' ? 'report' : 'server', takenNames(scenario), /* separator */ ''),
    cpus: '0.5',
    mem: '128',
    count: '1',
    /** Run time of a job's tasks; empty if they run until they are killed. */
    seconds: kind === 'job' ? '30' : '',
    ignoresStop: false,
  }
}

/** Whether a job was stopped and has no task left, so that a new job may use its name and its tasks' ids. */
export function hasJobStopped(moment: TraceMoment, { framework, name }: WorkFields): boolean {
  const history = historyOf(moment)
  const wasStopped = stepsUntil(history.actions, moment.ordinal).some(
    ({ action }) => action.do === 'stopJob' && action['framework'] === framework && action['job'] === name,
  )
  const job = history.workload(name, framework)
  if (!wasStopped || !job || stepAt(job.counts, moment.ordinal)?.wanted) return false
  return job.tasks.every(({ steps }) => (stepAt(steps, moment.ordinal)?.state ?? 'ended') === 'ended')
}

/** NaN for a text that is no amount. */
function amountsOf(fields: WorkFields) {
  return {
    cpus: parseAmountField('cpus', fields.cpus) ?? NaN,
    mem: parseAmountField('mem', fields.mem) ?? NaN,
    count: parseAmountField('instances', fields.count) ?? NaN,
  }
}

export function workErrors(scenario: Scenario, fields: WorkFields): readonly WorkError[] {
  const { framework, name, seconds } = fields
  const { cpus, mem, count } = amountsOf(fields)
  // BCS forgets a process that was stopped, so its name can be used again.
  const isFreed = submitsAndStops(scenario, framework, name).at(-1)?.do === 'stopProcess'
  const checks: readonly (readonly [WorkError, boolean])[] = [
    ['name', /^[A-Za-z][A-Za-z0-9-]*$/.test(name)],
    ['taken', !takenNames(scenario).has(name) || isFreed],
    ['cpus', cpus >= MIN_CPUS],
    ['mem', Number.isInteger(mem) && mem >= MIN_MEM_MB],
    ['count', count >= 1 && count <= MAX_COUNT],
    ['seconds', seconds.trim() === '' || (Number.isFinite(Number(seconds)) && Number(seconds) > 0)],
  ]
  return checks.filter(([, holds]) => !holds).map(([error]) => error)
}

/** The fields that make an action; null if it has more than the form can show. */
export function workFieldsOf(draft: ActionDraft): WorkFields | null {
  if (draft.do === 'submitTasks') {
    const [task, second] = draft.tasks
    if (!task || second || Array.isArray(task.runMs)) return null
    // A live cluster's document omits the values that are defaults.
    const { id: name, cpus, mem, runMs } = read<TaskSpec>(TASK, task, /* path */ '', /* issues */ [])
    const count = task.count ?? 1
    const seconds = typeof runMs === 'number' ? String(runMs / 1000) : ''
    return count > MAX_COUNT
      ? null
      : {
          framework: draft.framework,
          name,
          cpus: String(cpus),
          mem: String(mem),
          count: String(count),
          seconds,
          ignoresStop: false,
        }
  }
  if (draft.do !== 'submitProcess') return null
  const textAt = (path: string): string => String(memberAt(draft.process, path.split('.')))
  const limit = (key: string): string => textAt(`spec.template.spec.processes.0.resources.limits.${key}`)
  const fields = {
    framework: draft.framework,
    name: textAt('metadata.name'),
    cpus: limit('cpu'),
    mem: limit('memory'),
    count: textAt('spec.instance'),
    seconds: '',
    ignoresStop: textAt('spec.template.spec.processes.0.simulate.obeysStop') === 'false',
  }
  return sameJson(workAction('process', fields), draft) ? fields : null
}

/** `earlier`: the action that is edited. Its job keeps the keys that the form does not show. */
export function workAction(kind: WorkKind, fields: WorkFields, earlier?: ActionDraft): ActionDraft {
  const { framework, name, seconds } = fields
  const { cpus, mem, count } = amountsOf(fields)
  if (kind === 'process')
    return { do: 'submitProcess', framework, process: sampleProcess(name, { cpus, mem, count }, fields.ignoresStop) }
  const runMs = seconds.trim() === '' ? null : Math.ceil(Number(seconds) * 1000)
  const { count: _count, ...kept } = (earlier?.do === 'submitTasks' && earlier.tasks[0]) || {}
  return {
    do: 'submitTasks',
    framework,
    tasks: [{ ...kept, id: name, cpus, mem, runMs, ...(count > 1 ? { count } : {}) }],
  }
}
