/** Quota over HTTP. Source: master/quota_handler.cpp, _status, update, _set, remove. */
import { asObject, asObjects, asText, type Fields } from '#base/json.ts'
import { formatMilli, quantities, resourcesOf } from '#model/resources.ts'
import { type ParseErrors } from '#model/scheduler/reader.ts'
import { readResources } from '#model/scheduler/resources.ts'
import { amountsJson, quotasOf } from '#sim/components/master/answers/roles.ts'
import type { MasterView } from '#sim/components/master/answers/view.ts'
import { quotaError } from '#sim/components/master/quota.ts'
import type { Reply } from '../http.ts'
import { textReply } from '../v1.ts'
import { type Master, performChecked, refusalReply } from './perform.ts'

/** Amounts are texts such as `cpus:2;mem:512`; '' means none. */
interface QuotaConfig {
  readonly role: string
  readonly guarantees: string
  readonly limits: string
}

const scalars = (text: string) => Object.entries(amountsJson(text)).map(([name, value]) => [name, { value }] as const)

/** The message `QuotaStatus`. */
export function quotaStatus(view: MasterView): object {
  const quotas = [...quotasOf(view)]
  return {
    infos: quotas.map(([role, { guarantees }]) => ({
      role,
      guarantee: scalars(guarantees).map(([name, scalar]) => ({ name, type: 'SCALAR', scalar })),
    })),
    configs: quotas.map(([role, { guarantees, limits }]) => ({
      role,
      guarantees: Object.fromEntries(scalars(guarantees)),
      limits: Object.fromEntries(scalars(limits)),
    })),
  }
}

const invalidConfig = (error: string) => textReply(400, `Invalid QuotaConfig: ${error}`)
const firstError = (errors: readonly (string | null)[]) => errors.find((error) => error !== null) ?? null
const USE_FORCE = "(use 'force' flag to bypass this check)"

// The master's `quotaError` makes three checks at once, but Mesos answers each in its own way. Each of the next three
// functions selects one check, by passing a config that cannot fail the others.

/** Why a config is invalid in itself, such as a guarantee above its limit; or null. */
function configError({ data }: MasterView, configs: readonly QuotaConfig[]): string | null {
  return firstError(configs.map((config) => quotaError(data, { ...config, force: true })))
}

/** Why a role already uses more than its new limit; or null. */
function limitBelowUsageError({ data }: MasterView, configs: readonly QuotaConfig[]): string | null {
  return firstError(configs.map((config) => quotaError(data, { ...config, guarantees: '' })))
}

/** Why the guarantees of all roles, with these configs, exceed the cluster; or null. */
function capacityError({ data }: MasterView, configs: readonly QuotaConfig[]): string | null {
  const quotas = new Map([...data.quotas, ...configs.map((config) => [config.role, config] as const)])
  const errors = [...quotas].map(([role, { guarantees }]) =>
    quotaError({ ...data, quotas }, { role, guarantees, limits: '' }),
  )
  return firstError(errors)
}

/** Sets all quotas, unless one is invalid or `check` refuses them. */
function applyConfigs(master: Master, configs: readonly QuotaConfig[], check: () => Reply | null): Reply {
  const { session, view } = master
  if (new Set(configs.map(({ role }) => role)).size < configs.length)
    return invalidConfig('a role appears more than once')
  const invalid = session.checkBatch(configs.map((config) => ({ do: 'setQuota', ...config })))
  if (invalid) return refusalReply(invalid)
  const error = configError(view, configs)
  const refusal = error === null ? check() : invalidConfig(error)
  if (refusal) return refusal
  // The request is accepted, and becomes one action per role. The master would check each action again, with the other
  // roles still unchanged, so we force those that it might refuse.
  const actions = configs.map((config) => {
    const isForced = configs.length > 1 || quotaError(view.data, config) !== null
    return { do: 'setQuota', ...config, ...(isForced ? { force: true } : {}) }
  })
  return performChecked(master, actions)
}

/** Converts a protobuf map of scalars to text: `cpus:2;mem:512`. */
function amountsText(amounts: unknown): string {
  const entries = Object.entries(asObject(amounts) ?? {})
  return entries.map(([name, scalar]) => `${name}:${String(asObject(scalar)?.['value'])}`).join(';')
}

export function updateQuota(master: Master, { force, quota_configs }: Fields): Reply {
  const configs = asObjects(quota_configs).map(({ role, guarantees, limits }) => ({
    role: asText(role) ?? '',
    guarantees: amountsText(guarantees),
    limits: amountsText(limits),
  }))
  return applyConfigs(master, configs, () => {
    if (force === true) return null
    const error = limitBelowUsageError(master.view, configs) ?? capacityError(master.view, configs)
    return error === null ? null : invalidConfig(`${error} ${USE_FORCE}`)
  })
}

/** The older `QuotaRequest`, whose guarantee is also the limit. */
export function requestQuota(master: Master, request: unknown): Reply {
  const { role: given, guarantee, force } = asObject(request) ?? {}
  const role = asText(given) ?? ''
  const parseErrors: ParseErrors = []
  const resources = resourcesOf(readResources(parseErrors, guarantee))
  const invalid = (why: string) => textReply(400, `Failed to validate set quota request: ${why}`)
  if (parseErrors[0] !== undefined) return invalid(parseErrors[0])
  if (resources.length === 0 || resources.some((item) => item.ranges !== null || item.role !== '*' || item.revocable))
    return invalid("'guarantee' must be a list of unreserved, non-revocable scalar resources")
  if (quotasOf(master.view).has(role)) return invalid(`Cannot set quota for role '${role}' which already has quota`)
  const amounts = [...quantities(resources)].map(([name, milli]) => `${name}:${formatMilli(milli)}`).join(';')
  const configs = [{ role, guarantees: amounts, limits: amounts }]
  return applyConfigs(master, configs, () => {
    const error = force === true ? null : capacityError(master.view, configs)
    return error === null ? null : textReply(409, `Quota guarantees overcommit the cluster ${USE_FORCE}: ${error}`)
  })
}

export function removeQuota(master: Master, role: string): Reply {
  if (!quotasOf(master.view).has(role)) return textReply(400, `Failed to remove quota: Role '${role}' has no quota set`)
  return applyConfigs(master, [{ role, guarantees: '', limits: '' }], () => null)
}
