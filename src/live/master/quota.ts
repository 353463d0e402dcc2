/** Quota over HTTP. Source: master/quota_handler.cpp, _status, update, _set, remove. */
import { formatMilli, quantities, resourcesOf } from '#model/resources.ts'
import { type Fields, fieldsOf, listOf, Reader, textOf } from '#model/scheduler/reader.ts'
import { readResources } from '#model/scheduler/resources.ts'
import { amountsJson, quotasOf } from '#sim/components/master/answers/roles.ts'
import type { MasterView } from '#sim/components/master/answers/view.ts'
import { quotaFault } from '#sim/components/master/quota.ts'
import type { Reply } from '../http.ts'
import { plain } from '../v1.ts'
import { type Master, performChecked } from './perform.ts'

interface Config {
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

const setQuota = (config: Config) => ({ do: 'setQuota', ...config })

/** `overcommitted`: status for guarantees that exceed the cluster. */
function applyConfigs(master: Master, configs: readonly Config[], isForced: boolean, overcommitted = 400): Reply {
  const { session, view } = master
  if (new Set(configs.map(({ role }) => role)).size < configs.length)
    return plain(400, 'Invalid QuotaConfig: a role appears more than once')
  if (session.whyInvalid(configs.map(setQuota))) return performChecked(master, configs.map(setQuota))
  const quotas = new Map([...view.books.quotas, ...configs.map((config) => [config.role, config] as const)])
  for (const config of configs) {
    const error = quotaFault({ ...view.books, quotas }, config)
    if (error === null) continue
    if (isForced) return plain(501, `The simulated master does not support 'force', and without it: ${error}`)
    return plain(error.startsWith('all guarantees') ? overcommitted : 400, `Invalid QuotaConfig: ${error}`)
  }
  // Each action is checked against the cluster's size, so old guarantees of later roles are given up first.
  const old = configs.slice(1).filter(({ role }) => (view.books.quotas.get(role)?.guarantees ?? '') !== '')
  return performChecked(master, [...old.map((config) => ({ ...config, guarantees: '' })), ...configs].map(setQuota))
}

/** Converts a protobuf map of scalars to text: `cpus:2;mem:512`. */
function amountsText(amounts: unknown): string {
  const entries = Object.entries(fieldsOf(amounts) ?? {})
  return entries.map(([name, scalar]) => `${name}:${String(fieldsOf(scalar)?.['value'])}`).join(';')
}

export function updateQuota(master: Master, { force, quota_configs }: Fields): Reply {
  const configs = listOf(quota_configs).map(({ role, guarantees, limits }) => ({
    role: textOf(role) ?? '',
    guarantees: amountsText(guarantees),
    limits: amountsText(limits),
  }))
  return applyConfigs(master, configs, force === true)
}

/** The older `QuotaRequest`, whose guarantee is also the limit. */
export function requestQuota(master: Master, request: unknown): Reply {
  const { role: given, guarantee, force } = fieldsOf(request) ?? {}
  const role = textOf(given) ?? ''
  const reader = new Reader()
  const resources = resourcesOf(readResources(reader, guarantee))
  const invalid = (why: string) => plain(400, `Failed to validate set quota request: ${why}`)
  if (reader.faults[0] !== undefined) return invalid(reader.faults[0])
  if (resources.length === 0 || resources.some((one) => one.ranges !== null || one.role !== '*' || one.revocable))
    return invalid("'guarantee' must be a list of unreserved, non-revocable scalar resources")
  if (quotasOf(master.view).has(role)) return invalid(`Cannot set quota for role '${role}' which already has quota`)
  const amounts = [...quantities(resources)].map(([name, milli]) => `${name}:${formatMilli(milli)}`).join(';')
  return applyConfigs(master, [{ role, guarantees: amounts, limits: amounts }], force === true, 409)
}

export function removeQuota(master: Master, role: string): Reply {
  if (!quotasOf(master.view).has(role)) return plain(400, `Failed to remove quota: Role '${role}' has no quota set`)
  return applyConfigs(master, [{ role, guarantees: '', limits: '' }], false)
}
