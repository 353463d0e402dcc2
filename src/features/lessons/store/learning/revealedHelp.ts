/** How much of a goal's help was revealed in this tab, so that a reload keeps it. Goals are told apart by a hash. */
import { hashText } from '#base/rng.ts'
import type { Goal } from '#model/lesson/goal.ts'
import { tryStorage } from '#store/persistence/failure.ts'

function keyOf(goal: Goal): string {
  return `mesoscope.hints.${hashText(JSON.stringify(goal))}`
}

export function revealedHelp(goal: Goal): number {
  const count = Number(tryStorage(() => sessionStorage.getItem(keyOf(goal))))
  return Number.isSafeInteger(count) ? Math.max(0, count) : 0
}

export function saveRevealedHelp(goal: Goal, count: number): void {
  tryStorage(() => sessionStorage.setItem(keyOf(goal), String(count)))
}
