/** Reads and changes the settings that the DRF panel offers for a framework: weight, quota, and task size. */
import { formatMilli, formatResources, toMilli } from '#model/resources.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { historyOf } from '../history/history.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** Settings of the framework's first role. An action changes them during the run, as an operator does in Mesos. */
export type RoleSetting = 'weight' | 'guarantee' | 'limit'

/** Settings of a batch framework's first task type. They are part of the scenario, so a change replays the run. */
export const TASK_SETTINGS = ['cpus', 'mem', 'count'] as const
export type TaskSetting = (typeof TASK_SETTINGS)[number]

export type Setting = RoleSetting | TaskSetting

/** Values of the settings that a framework has. A guarantee or limit is in CPUs, and null if it is not set. */
export type Settings = Readonly<Partial<Record<Setting, number | null>>>

/** Mesos has no quota for the default role and for nested roles. */
export function canHaveQuota(role: string): boolean {
  return role !== '*' && !role.includes('/')
}

/** A role's weight and quota at a moment, from the actions that were not refused. Quotas read `cpus:2;mem:512`. */
export function roleSettingsAt(moment: TraceMoment, role: string) {
  const { roles, actions } = moment.scenario
  const { weight = 1, quota = null } = (Object.hasOwn(roles, role) ? roles[role] : undefined) ?? {}
  // The scenario lists all planned actions. The run's history marks those that were refused as `impossible`.
  const refused = historyOf(moment).actions.filter(
    ({ action }) => action.impossible !== undefined && 'role' in action && action.role === role,
  )
  let settings = {
    weight,
    guarantees: formatResources(quota?.guarantees ?? []),
    limits: formatResources(quota?.limits ?? []),
  }
  for (const action of actions) {
    // Actions are sorted by time. The panel adds its action 1 ms after the moment, and must show the new value at once.
    if (action.atMs > moment.at + 1) break
    if ((action.do !== 'setWeight' && action.do !== 'setQuota') || action.role !== role) continue
    if (refused.some((refusal) => refusal.atMs === action.atMs && refusal.action.do === action.do)) continue
    // `setWeight` overwrites `weight`, and `setQuota` overwrites `guarantees` and `limits`.
    settings = { ...settings, ...action }
  }
  return settings
}

function parseCpus(quantities: string): number | null {
  const found = /(?:^|;)\s*cpus\s*:([^;]+)/.exec(quantities)
  return found ? Number(found[1]) : null
}

export function frameworkSettingsAt(moment: TraceMoment, spec: FrameworkSpec): Settings {
  const task = spec.kind === 'batch' ? spec.tasks[0] : undefined
  const [role = '*'] = spec.roles
  const { weight, guarantees, limits } = roleSettingsAt(moment, role)
  return {
    ...(task ? { cpus: task.cpus, mem: task.mem, count: task.count ?? 1 } : {}),
    weight,
    ...(canHaveQuota(role) ? { guarantee: parseCpus(guarantees), limit: parseCpus(limits) } : {}),
  }
}

function withCpus(quantities: string, cpus: number | null): string {
  const others = quantities.split(';').filter((part) => part.trim() !== '' && !/^\s*cpus\b/.test(part))
  return [...(cpus === null ? [] : [`cpus:${formatMilli(toMilli(cpus))}`]), ...others].join(';')
}

/**
 * The action that changes a role's setting. If the guarantee would exceed the limit, both get the new value. Mesos
 * needs `force` for a limit below current usage.
 */
export function roleSettingAction(moment: TraceMoment, role: string, setting: RoleSetting, value: number | null) {
  if (setting === 'weight') return { do: 'setWeight', role, weight: value ?? 1 } as const
  const { guarantees, limits } = roleSettingsAt(moment, role)
  const wanted = { guarantee: parseCpus(guarantees), limit: parseCpus(limits), [setting]: value }
  const exceedsLimit = (wanted.guarantee ?? 0) > (wanted.limit ?? Infinity)
  return {
    do: 'setQuota',
    role,
    guarantees: withCpus(guarantees, exceedsLimit ? value : wanted.guarantee),
    limits: withCpus(limits, exceedsLimit ? value : wanted.limit),
    force: true,
  } as const
}

export function withTaskSetting(
  document: ScenarioDocument,
  framework: string,
  setting: TaskSetting,
  value: number,
): ScenarioDocument {
  const frameworks = document.frameworks.map((spec) =>
    spec.id === framework && spec.kind === 'batch'
      ? { ...spec, tasks: (spec.tasks ?? []).map((task, i) => (i === 0 ? { ...task, [setting]: value } : task)) }
      : spec,
  )
  return { ...document, frameworks }
}
