/** Commands for comparing two branches (variants of a simulated run) side by side. */
import type { App } from '../app.ts'
import { type Command, defineCommands, hasRun } from './command.ts'
import {
  branchInComparison,
  closeComparison,
  comparisonStore,
  defaultComparedBranch,
  startComparison,
} from '../compare/comparing.ts'

const isComparing = ({ store }: App): boolean => branchInComparison(store.getState()) !== undefined

export const isSingleRun = (app: App): boolean => !isComparing(app)

function toggle(app: App): void {
  if (isComparing(app)) return closeComparison(app)
  const otherBranch = defaultComparedBranch(app.store.getState())
  if (otherBranch !== null) return startComparison(app, otherBranch)
  app.intents.notify({ key: 'notice.onlyBranch', params: {}, tone: 'info' })
}

export const COMPARE_COMMANDS: readonly Command[] = defineCommands('view', {
  compare: { keys: ['c'], when: (app) => hasRun(app) && !app.store.getState().embed, run: toggle },
  nextDifference: { keys: ['J'], when: isComparing, run: () => comparisonStore.getState().goToDifference?.(1) },
  previousDifference: { keys: ['K'], when: isComparing, run: () => comparisonStore.getState().goToDifference?.(-1) },
})
