/** The settings that decide a framework's share, read from a scenario and written to its document. */
import { formatMilli, scalarMilli, toMilli } from '#model/resources.ts'
import type { RoleDocument, ScenarioDocument } from '#model/scenario/document.ts'
import type { FrameworkSpec, Scenario } from '#model/scenario/types.ts'

export type Setting = 'cpus' | 'mem' | 'count' | 'weight' | 'guarantee' | 'limit'

/** Values of the settings that apply: task sizes for the first kind of a batch framework's tasks, quota in CPUs or null. */
export type Settings = Readonly<Partial<Record<Setting, number | null>>>

export function settingsOf({ roles }: Scenario, spec: FrameworkSpec): Settings {
  const task = spec.kind === 'batch' ? spec.tasks[0] : undefined
  const [role = '*'] = spec.roles
  const { weight = 1, quota = null } = (Object.hasOwn(roles, role) ? roles[role] : undefined) ?? {}
  const cpusOf = (part: 'guarantees' | 'limits'): number | null =>
    quota?.[part].some(({ name }) => name === 'cpus') ? scalarMilli(quota[part], 'cpus') / 1000 : null
  return {
    ...(task ? { cpus: task.cpus, mem: task.mem, count: task.count ?? 1 } : {}),
    weight,
    // Mesos has no quota for the default role and for nested roles.
    ...(role === '*' || role.includes('/') ? {} : { guarantee: cpusOf('guarantees'), limit: cpusOf('limits') }),
  }
}

function withCpus(quantities: string | undefined, cpus: number | null | undefined): string {
  const others = (quantities ?? '').split(';').filter((part) => part.trim() !== '' && !/^\s*cpus\b/.test(part))
  return [...(typeof cpus === 'number' ? [`cpus:${formatMilli(toMilli(cpus))}`] : []), ...others].join(';')
}

/** A guarantee cannot exceed the limit, so the one that was not changed follows. */
function withQuota(
  role: RoleDocument,
  before: Settings,
  setting: 'guarantee' | 'limit',
  value: number | null,
): RoleDocument {
  const wanted = { ...before, [setting]: value }
  const isCrossed = (wanted.guarantee ?? 0) > (wanted.limit ?? Infinity)
  const guarantees = withCpus(role.quota?.guarantees, isCrossed ? value : wanted.guarantee)
  const limits = withCpus(role.quota?.limits, isCrossed ? value : wanted.limit)
  const { quota: _quota, ...rest } = role
  if (guarantees === '' && limits === '') return rest
  return { ...rest, quota: { ...(guarantees === '' ? {} : { guarantees }), ...(limits === '' ? {} : { limits }) } }
}

export interface Change {
  readonly spec: FrameworkSpec
  readonly setting: Setting
  readonly value: number | null
}

/** The document with a setting changed from the start of the run. */
export function withSetting(
  document: ScenarioDocument,
  scenario: Scenario,
  { spec, setting, value }: Change,
): ScenarioDocument {
  if (setting === 'cpus' || setting === 'mem' || setting === 'count') {
    const frameworks = document.frameworks.map((one) =>
      one.id === spec.id && one.kind === 'batch'
        ? { ...one, tasks: (one.tasks ?? []).map((task, n) => (n === 0 ? { ...task, [setting]: value } : task)) }
        : one,
    )
    return { ...document, frameworks }
  }
  const [name = '*'] = spec.roles
  const role = document.roles?.[name] ?? {}
  const changed =
    setting === 'weight' ? { ...role, weight: value ?? 1 } : withQuota(role, settingsOf(scenario, spec), setting, value)
  return { ...document, roles: { ...document.roles, [name]: changed } }
}
