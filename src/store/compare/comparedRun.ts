/** While two branches (variants of a scenario) are compared, has the worker simulate the second as far as is needed. */
import { combineCallbacks } from '#base/collections.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { App } from '../app.ts'
import { LOOK_AHEAD_MS } from '../session/lookAhead.ts'
import { type Branch, currentBranch } from '../session/session.ts'
import { comparisonStore } from './comparing.ts'

/** A goal is a time and a record count; the worker stops at either. This many records past the cursor are allowed. */
const AHEAD_RECORDS = 20_000
/** The worker gets a new goal only when the target time has moved by this much. */
const SLACK_MS = 2000

function openInWorker({ store, client, opener: { writer } }: App, { id, document }: Branch): void {
  const epoch = writer.nextEpoch()
  // The worker must know the run first, because changing the store can trigger `updateGoal`.
  client.openInBackground(id, epoch, printScenario(document), store.getState().current)
  writer.setBranch(id, { epoch })
}

/** Keeps the goal of branch `id` up to date. The returned function ends the updates; the last goal stays in force. */
export function simulateComparedBranch(app: App, id: string): () => void {
  const { store, client } = app
  let requested: { readonly epoch: number; readonly untilMs: number; readonly isNeeded: boolean } | null = null
  const updateGoal = (): void => {
    const session = store.getState()
    const branch = session.branches[id]
    if (!branch || session.current === id) return
    // `epoch` numbers the versions of a branch that the worker was given; 0 means none yet.
    if (branch.epoch === 0) {
      openInWorker(app, branch)
      return updateGoal()
    }
    const { neededMs } = comparisonStore.getState()
    const isNeeded = branch.simulatedUntilMs < neededMs
    const untilMs = isNeeded ? neededMs + SLACK_MS : session.cursor.at + LOOK_AHEAD_MS
    const isSameKind = requested?.epoch === branch.epoch && requested.isNeeded === isNeeded
    if (requested && isSameKind && Math.abs(requested.untilMs - untilMs) < SLACK_MS) return
    requested = { epoch: branch.epoch, untilMs, isNeeded }
    const cursorOrdinal = branch.trace.ordinalAt(session.cursor.at)
    const records = Math.max(currentBranch(session).trace.count, cursorOrdinal + AHEAD_RECORDS)
    client.setGoal(id, untilMs, isNeeded ? Number.MAX_SAFE_INTEGER : records, /* at lower priority */ true)
  }
  updateGoal()
  return combineCallbacks(store.subscribe(updateGoal), comparisonStore.subscribe(updateGoal))
}
