/** Creates the process of a framework's scheduler. */
import type { FrameworkSpec } from '#model/scenario/types.ts'
import type { ProcessPlan } from '../kernel/definition.ts'

/**
 * Null for an external scheduler. `instance`: the framework's id, or that id with the suffix `~2` for a second
 * instance. `store`: persistent state taken over from the previous instance; absent: read from disk.
 */
export function frameworkProcess(spec: FrameworkSpec, instance = spec.id, store?: object): ProcessPlan | null {
  if (spec.kind === 'external') return null
  const input = { framework: spec.id, ...(store === undefined ? {} : { store }) }
  const members = [{ kind: spec.kind, id: instance, input, serviceMs: spec.callbackMs }]
  return { process: instance, host: instance, members }
}
