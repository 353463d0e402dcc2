/** Creates the process of a framework's scheduler. */
import type { FrameworkSpec } from '#model/scenario/types.ts'
import type { ProcessPlan } from '../kernel/definition.ts'
import type { SchedulerInput } from './schedulerLife.ts'

type Stores = Omit<SchedulerInput<unknown>, 'framework'>

/**
 * Null for an external scheduler. `instance`: the framework's id, or that id with the suffix `~2` for a second
 * instance. `stores`: those of the previous instance; without them, the store is read from disk.
 */
export function frameworkProcess(spec: FrameworkSpec, instance = spec.id, stores: Stores = {}): ProcessPlan | null {
  if (spec.kind === 'external') return null
  const input = { framework: spec.id, ...stores }
  const members = [{ kind: spec.kind, id: instance, input, serviceMs: spec.callbackMs }]
  return { process: instance, host: instance, members }
}
