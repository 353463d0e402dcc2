/** "Lose this message": makes the branch without the message and the later actions, and plays it to its result. */
import type { Words } from '#content/locales/words.ts'
import { patternKeysOf } from '#facts/records/messageTarget.ts'
import { findResult, PAUSE_AFTER_MS } from '#views/moment/findResult.ts'
import { findMessage } from '#facts/recovery/messages.ts'
import { actionsWithLoss, type Launch, type Loss, type LossAnswer } from '#model/loss.ts'
import type { Action } from '#model/scenario/types.ts'
import { createStore } from 'zustand/vanilla'
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import type { BranchName } from '../session/branchName.ts'
import { currentBranch, type Selection, type Session } from '../session/session.ts'
import { editInNewBranch } from '../session/userEdits.ts'
import { waitForRecords } from '../session/waitForRecords.ts'

/** The branch lasts at least this long after its result. */
const AFTER_RESULT_MS = 30_000

interface LossState {
  /** Set while a worker searches for the result, which decides how long the branch must be. */
  readonly search: { readonly simulatedMs: number; readonly cancel: () => void } | null
  /** What was selected when a branch was made, such as the map. The way back restores it. */
  readonly origin: { readonly loss: Action; readonly selection: Selection | null } | null
}

export const lossStore = createStore<LossState>(() => ({ search: null, origin: null }))

/** Whether the user has left the moment at which they asked. */
export function hasMovedOn(now: Session, before: Session): boolean {
  const hasOtherRun = now.lifetime !== before.lifetime || now.current !== before.current
  // A restored cursor changes its ordinal by itself, to the newest record of its time, while the records arrive.
  const { ordinal, at } = now.cursor
  const hasStepped = ordinal !== before.cursor.ordinal && ordinal !== currentBranch(now).trace.ordinalAt(at)
  return hasOtherRun || now.playing || at !== before.cursor.at || hasStepped
}

interface ChosenLoss {
  readonly loss: Loss
  readonly launch: Launch | null
  readonly known?: LossAnswer | undefined
}

export async function playLoss(
  app: App,
  words: Words,
  { loss, launch, known }: ChosenLoss,
  name: BranchName,
): Promise<void> {
  const { store, intents, playback, opener } = app
  intents.setPlaying(false)
  lossStore.getState().search?.cancel()
  const answer = known ?? (await searchResult(app, loss, launch))
  if (!answer) return
  const { document, trace } = currentBranch(store.getState())
  const sent = findMessage(trace, loss.message, loss.atMs)
  if (sent === null) return
  const action = { ...patternKeysOf(trace, sent), do: loss.do }
  const actions = actionsWithLoss(document.actions ?? [], action)
  const untilMs = Math.max(document.untilMs ?? 0, answer.resultAtMs + AFTER_RESULT_MS)
  lossStore.setState({ origin: { loss: action, selection: store.getState().selection } })
  if (!editInNewBranch(opener.writer, { ...document, actions, untilMs }, name)) return
  playback.seekTime(loss.atMs - 1)
  const atMs = answer.resultAtMs + Math.max(...PAUSE_AFTER_MS)
  const branch = await waitForRecords(opener.writer, { atMs }, { endsOnEdit: true, endsOnSeek: true })
  if (!branch) return
  // The worker has found the time of the result, so no outcome is awaited.
  const found = findResult({ ...branch, at: atMs }, words, null, () => ({ atMs: answer.resultAtMs, isFinal: true }))
  intents.playTo({ ordinal: found.momentIn(store.getState().view).now.ordinal, isFinal: true })
}

/** Undefined if the search fails, or if the user cancels it, moves on or edits the run. */
async function searchResult(app: App, loss: Loss, launch: Launch | null): Promise<LossAnswer | undefined> {
  const { document } = currentBranch(app.store.getState())
  const question = { kind: 'losses', text: JSON.stringify(document), launch, losses: [loss] } as const
  const controller = new AbortController()
  const cancel = (): void => controller.abort()
  const showProgress = (simulatedMs: number): void => lossStore.setState({ search: { simulatedMs, cancel } })
  showProgress(0)
  // An edit may keep the cursor, yet give the id to another message. A live cluster only gains later actions.
  const isEdited = (now: Session): boolean => !isLive(now) && currentBranch(now).document !== document
  const unsubscribe = app.store.subscribe((now, before) => (hasMovedOn(now, before) || isEdited(now)) && cancel())
  const { signal } = controller
  const reply = await app.workers.ask(question, { signal, onPart: ({ simulatedMs }) => showProgress(simulatedMs) })
  unsubscribe()
  if (lossStore.getState().search?.cancel === cancel) lossStore.setState({ search: null })
  if (signal.aborted) return undefined
  if (reply.ok) return reply.answer.answers[0]
  app.intents.notify({
    key: 'notice.actionImpossible',
    params: { action: loss.do, why: String(reply.answer) },
    tone: 'error',
  })
  return undefined
}
