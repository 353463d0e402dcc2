/**
 * A challenge is a lesson in which the learner must reach a goal by changing the scenario. These are its commands:
 * play to a time, retry, and open the next challenge.
 *
 * A branch is a variant of the scenario with its own simulated run. The first (root) branch starts with the lesson's
 * scenario. The cursor is the playback position: the index of a trace record (`ordinal`) and a time in ms (`at`).
 */
import { sameJson } from '#base/json.ts'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { attemptOutcomeMs } from '#features/lessons/views/attempt.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '#store/app.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import { learnerProgressStore } from './learning.ts'
import { beginLesson } from './lessonOpening.ts'
import { goToPart } from './lessonPlay.ts'
import { playTo, simulateUntil } from './lessonSearch.ts'

/** Replaces the scenario of the current branch, without making a new branch. */
function editInPlace({ store, intents }: App, scenario: ScenarioDocument): void {
  const { id, name } = currentBranch(store.getState())
  intents.edit(scenario, name, /* branch to overwrite */ id)
}

/** Plays the current run up to a virtual time, beyond the end of its scenario if necessary. */
export async function playToTime(app: App, atMs: number): Promise<void> {
  const { store, intents } = app
  const { document: scenario } = currentBranch(store.getState())
  intents.setPlaying(false)
  if ((scenario.untilMs ?? Infinity) <= atMs) editInPlace(app, { ...scenario, untilMs: null })
  // The worker simulates on until this callback returns a position.
  const position = await simulateUntil(app, () => {
    const { trace, simulatedUntilMs } = currentBranch(store.getState())
    return simulatedUntilMs > atMs ? { ordinal: trace.ordinalAt(atMs), at: atMs } : null
  })
  const isReached = position !== 'cancelled' && position !== 'missing'
  if (isReached) playTo(app, position)
}

/** Plays an attempt to the outcome of its action at `actionMs`, and at least to `minMs`. */
export async function playToOutcomeOfAttempt(app: App, actionMs: number, minMs: number): Promise<void> {
  app.intents.setPlaying(false)
  const outcome = await simulateUntil(app, () => {
    const session = app.store.getState()
    const { trace, scenario, halted, simulatedUntilMs } = currentBranch(session)
    const run = { trace, scenario, at: halted === null ? simulatedUntilMs : Infinity }
    const at = attemptOutcomeMs(pageOverviewOf(trace, scenario, session.words), run, actionMs)
    return at === null ? null : { ordinal: trace.ordinalAt(at), at }
  })
  if (outcome !== 'cancelled') await playToTime(app, Math.max(minMs, outcome === 'missing' ? actionMs : outcome.at))
}

/**
 * Resets the root branch to the lesson's scenario, and returns to the moment of the lesson's current part (page). No
 * attempt is lost: the reset can be undone, and other branches stay open.
 */
export async function retryChallenge(app: App, { scenario }: Lesson): Promise<void> {
  const { store, intents, panels, opener } = app
  const [rootId = ''] = store.getState().branchIds
  intents.switchBranch(rootId)
  intents.select(null)
  if (!sameJson(currentBranch(store.getState()).document, scenario)) editInPlace(app, scenario)
  await goToPart(app, panels.getState().part)
  // `seen` is the furthest record of the run that the learner has watched, and acting before it forks a new branch.
  // It is moved back to the cursor, so that the next attempt stays on the root branch.
  if (store.getState().current === rootId) opener.writer.setBranch(rootId, { seen: store.getState().cursor.ordinal })
}

/** Opens the next unsolved challenge after `id`, or the list if all are solved. */
export async function openNextChallenge(app: App, id: string): Promise<void> {
  const gallery = await app.opener.writer.lifetimes.loadForOpening(
    import('#features/lessons/content/gallery/lessons.ts'),
  )
  if (gallery === 'superseded') return
  const { CHALLENGES } = gallery
  const { lessons } = learnerProgressStore(app).getState()
  const start = CHALLENGES.findIndex((other) => other.id === id) + 1
  const wrappedAround = [...CHALLENGES.slice(start), ...CHALLENGES]
  const next = wrappedAround.find((other) => other.id !== id && !lessons[other.id]?.done)
  if (next) beginLesson(app, next)
  else openDialog(app.panels, 'learn', 'challenges')
}
