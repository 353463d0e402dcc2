/** Commands for comparing two branches. */
import type { App } from '../app.ts'
import { type Command, defineCommands, hasRun } from './command.ts'
import {
  branchBeside,
  compareWith,
  comparisonStore,
  defaultComparedBranch,
  startComparison,
} from '../compare/comparing.ts'

const isOpen = ({ store }: App): boolean => branchBeside(store.getState()) !== undefined

/** Whether one run is shown, with its cluster and the other views. */
export function isSingleRun(app: App): boolean {
  return !isOpen(app)
}

function toggle(app: App): void {
  const session = app.store.getState()
  const other = isOpen(app) ? null : defaultComparedBranch(session)
  if (other === null) compareWith(null)
  else startComparison(app, other)
  if (!isOpen(app) && session.branchIds.length < 2)
    app.intents.notify({ key: 'notice.onlyBranch', params: {}, tone: 'info' })
}

export const COMPARE_COMMANDS: readonly Command[] = defineCommands('view', {
  compare: { keys: ['c'], when: (app) => hasRun(app) && !app.store.getState().embed, run: toggle },
  nextDifference: { keys: ['J'], when: isOpen, run: () => comparisonStore.getState().goToDifference?.(1) },
  previousDifference: { keys: ['K'], when: isOpen, run: () => comparisonStore.getState().goToDifference?.(-1) },
})
