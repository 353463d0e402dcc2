/** Validates quotas. Source: quota.cpp, validate; quota_handler.cpp, QuotaTree, _update. */
import { errorText } from '#model/errors/text.ts'
import { formatMilli, quantities } from '#model/resources.ts'
import { parseQuantities, type Quantities } from '../../allocator/quantities.ts'
import { toResources } from '../resourceText.ts'
import type { MasterData } from './data.ts'
import { usageByRole } from './usage.ts'
import type { QuotaRecord } from './registry.ts'
import { roleError } from './roleNames.ts'

interface QuotaRequest extends QuotaRecord {
  readonly role: string
  readonly force?: boolean
}

/** Returns the reason why a quota cannot be set, or null. `force` skips the checks against the cluster. */
export function quotaError(data: MasterData, request: QuotaRequest): string | null {
  const error = roleError(request.role)
  if (error !== null) return error
  if (request.role.includes('/')) return 'quota is for top-level roles only'
  const guarantees = parseQuantities(request.guarantees)
  if (!guarantees.ok) return errorText(guarantees.error)
  const limits = parseQuantities(request.limits)
  if (!limits.ok) return errorText(limits.error)
  const invalid = guaranteeAboveLimitError(guarantees.value, limits.value)
  if (invalid !== null || request.force === true) return invalid
  return capacityError(data, request.role, guarantees.value) ?? consumptionError(data, request.role, limits.value)
}

function guaranteeAboveLimitError(guarantees: Quantities, limits: Quantities): string | null {
  for (const [name, amount] of guarantees)
    if (amount > (limits.get(name) ?? Number.POSITIVE_INFINITY)) return `the guarantee of ${name} is above its limit`
  return null
}

function add(sums: Map<string, number>, amounts: Iterable<readonly [string, number]>): void {
  for (const [name, amount] of amounts) sums.set(name, (sums.get(name) ?? 0) + amount)
}

/** Checks that all guarantees together fit the registered agents. */
function capacityError(data: MasterData, role: string, guarantees: Quantities): string | null {
  const total = new Map<string, number>()
  for (const agent of data.agents.values()) add(total, quantities(agent.total))
  const wanted = new Map(guarantees)
  for (const [other, quota] of data.quotas) {
    const parsed = parseQuantities(quota.guarantees)
    if (other !== role && parsed.ok) add(wanted, parsed.value)
  }
  for (const [name, amount] of wanted)
    if (guarantees.has(name) && amount > (total.get(name) ?? 0))
      return `all guarantees of ${name} are ${formatMilli(amount)}, the cluster has ${formatMilli(total.get(name) ?? 0)}`
  return null
}

/** Whether `name` is the role itself or a role below it. */
export function isWithin(name: string, role: string): boolean {
  return name === role || name.startsWith(`${role}/`)
}

/** Consumed quota of a role and those below it: their reservations, plus the unreserved resources of their tasks. */
export function consumedQuota(data: MasterData, role: string): Map<string, number> {
  const consumed = new Map<string, number>()
  for (const agent of data.agents.values()) {
    add(consumed, quantities(agent.total.filter((entry) => isWithin(entry.role, role))))
    for (const part of usageByRole(agent))
      if (isWithin(part.role, role)) {
        const unreserved = toResources(part.resources).filter((entry) => entry.role === '*' && !entry.revocable)
        add(consumed, quantities(unreserved))
      }
  }
  return consumed
}

function consumptionError(data: MasterData, role: string, limits: Quantities): string | null {
  const consumed = consumedQuota(data, role)
  for (const [name, limit] of limits)
    if ((consumed.get(name) ?? 0) > limit)
      return `the role consumes ${formatMilli(consumed.get(name) ?? 0)} ${name}, more than the limit`
  return null
}
