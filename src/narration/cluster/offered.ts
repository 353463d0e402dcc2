import type { NamedAmounts, Usage } from './agents.ts'
import { isStandardResource } from './amounts.ts'
import type { HeldResource } from '#facts/drf/order.ts'

/**
 * The part of a held resource that is only offered. The allocator charges a framework for its tasks and its offers
 * together (`held`): with 5 CPUs held and 3 used by tasks, 2 are offered. Because the allocator and the master learn of
 * changes at different moments, we also add up the offers themselves, and take the larger result.
 */
export function offeredAmount(usage: Usage, framework: string, amount: HeldResource): number {
  // The master does not know yet what the current allocation run has offered.
  const { resource, held, granted: justOffered } = amount
  if (!isStandardResource(resource)) return Math.min(held, justOffered) // `usage` has no custom resources.
  const amountIn = (byFramework: NamedAmounts): number => {
    const [, amounts] = byFramework.find(([name]) => name === framework) ?? []
    return amounts?.[resource] ?? 0
  }
  const heldButUnused = Math.round((held - amountIn(usage.usedBy)) * 1000) / 1000 // Rounds off floating-point errors.
  const sumOfOffers = amountIn(usage.offeredTo) + justOffered
  return Math.min(held, Math.max(heldButUnused, sumOfOffers))
}
