/** Lazily imports the simulator's optional modules (`parts/`), so that the page downloads only what it runs. */
import type { ActionName, FrameworkSpec, Scenario } from '#model/scenario/types.ts'
import type { ClusterDefinition } from '../kernel/definition.ts'
import { CORE, type Part, withParts } from './cluster.ts'

type Need = (scenario: Scenario) => boolean

function hasFramework(kind: FrameworkSpec['kind']): Need {
  return ({ frameworks }) => frameworks.some((spec) => spec.kind === kind)
}

function hasAction(name: ActionName): Need {
  return ({ actions }) => actions.some((action) => action.do === name)
}

// "Other" means not covered by `CORE`, the part that is always loaded.
const hasOtherActions: Need = ({ actions }) => actions.some((action) => !(action.do in CORE.actions))
const hasOtherFrameworks: Need = ({ frameworks }) => frameworks.some(({ kind }) => kind !== 'marathon')
const hasOtherExecutors: Need = ({ agents, actions }) =>
  actions.some((action) => action.do === 'addAgent') ||
  agents.some(({ flags, tasks, executors }) => flags.httpCommandExecutor || tasks.length + executors.length > 0)
const hasStoredPods: Need = ({ frameworks }) => frameworks.some((one) => one.kind === 'marathon' && one.pods.length > 0)

/**
 * Each part with its conditions: the part is loaded if any of them holds. Only a `request` (Marathon REST) action can
 * submit a pod. A `call` (scheduler API) action may launch any executor, also that of BCS.
 */
const PARTS: readonly (readonly [load: () => Promise<Part>, ...needs: Need[]])[] = [
  [() => import('./parts/actions.ts'), hasOtherActions],
  [() => import('./parts/batch.ts'), hasFramework('batch'), hasFramework('hoarder')],
  [() => import('./parts/bcs.ts'), hasFramework('bcs'), hasAction('call')],
  [
    () => import('./parts/executors.ts'),
    hasOtherFrameworks,
    hasOtherExecutors,
    hasStoredPods,
    hasAction('request'),
    hasAction('call'),
  ],
  [() => import('./parts/external.ts'), hasFramework('external'), hasAction('call')],
  [() => import('./parts/pods.ts'), hasStoredPods, hasAction('request')],
]

export class ComponentLoader {
  private cluster: ClusterDefinition = CORE
  private missing = PARTS

  /** Returns a cluster that can run this scenario and all earlier ones. Calls must not overlap. */
  async loadFor(scenario: Scenario): Promise<ClusterDefinition> {
    const needed = this.missing.filter(([, ...needs]) => needs.some((need) => need(scenario)))
    this.cluster = withParts(this.cluster, await Promise.all(needed.map(([load]) => load())))
    this.missing = this.missing.filter((part) => !needed.includes(part))
    return this.cluster
  }
}
