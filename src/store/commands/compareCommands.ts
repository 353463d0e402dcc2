/** Commands for comparing two branches (variants of a simulated run) side by side. */
import type { App } from '../app.ts'
import { type Command, defineCommands, hasRun } from './command.ts'
import {
  branchBeside,
  compareWith,
  comparisonStore,
  defaultComparedBranch,
  startComparison,
} from '../compare/comparing.ts'

const isComparing = ({ store }: App): boolean => branchBeside(store.getState()) !== undefined

/** Whether no comparison is open. */
export function isSingleRun(app: App): boolean {
  return !isComparing(app)
}

function toggle(app: App): void {
  const session = app.store.getState()
  const other = isComparing(app) ? null : defaultComparedBranch(session)
  if (other === null) compareWith(null)
  else startComparison(app, other)
  if (!isComparing(app) && session.branchIds.length < 2)
    app.intents.notify({ key: 'notice.onlyBranch', params: {}, tone: 'info' })
}

export const COMPARE_COMMANDS: readonly Command[] = defineCommands('view', {
  compare: { keys: ['c'], when: (app) => hasRun(app) && !app.store.getState().embed, run: toggle },
  nextDifference: { keys: ['J'], when: isComparing, run: () => comparisonStore.getState().goToDifference?.(1) },
  previousDifference: { keys: ['K'], when: isComparing, run: () => comparisonStore.getState().goToDifference?.(-1) },
})
