// @module-tag long
import { getOrAdd } from '#base/collections.ts'
import { makeRng, nextInt, type RngState } from '#base/rng.ts'
import { diagramSubjects, machineOfSubject, timelineTargets } from '#views/subjects/lessonSubject.ts'
import type { Cursor } from '#facts/settings/view.ts'
import { loadLessons } from '#features/lessons/content/lessons/index.ts'
import { LOST_REPORT } from '#features/lessons/content/lessons/lost-report.ts'
import { displayedRun } from '#features/lessons/ui/lessons/markSubject.ts'
import { type HasSubjects, type Lesson, subjectsOf } from '#model/lesson/document.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { describe, expect, it } from 'vitest'
import { ImpatientUser } from './impatience.fixture.ts'
import { chooseAnswer } from './lessonAnswer.ts'
import { goToPart } from './lessonPlay.ts'

/** These have tasks whose effects depend on when they are done. `impatience.test.ts` plays every lesson. */
const SAMPLE = ['twelve-steps', 'two-acknowledgements', 'rolling-upgrades', 'crashes', 'duplicate']
const lessons = [...(await loadLessons()).filter(({ id }) => SAMPLE.includes(id)), LOST_REPORT]
const MAX_JUMP_MS = 30_000

async function settle(user: ImpatientUser): Promise<void> {
  for (let n = 0; n < 3; n += 1) await user.watch()
}

function expectSubjects({ app }: ImpatientUser, source: HasSubjects, name: string): void {
  const session = app.store.getState()
  const shown = displayedRun(session, session.words)
  const subjects = subjectsOf(source)
  const ofKind = (...kinds: string[]) => subjects.filter(({ kind }) => kinds.includes(kind))
  const { records, lanes, states } = diagramSubjects(shown, subjects)
  expect([records.length, lanes.length, states.length], name).toEqual(
    ['row', 'lane', 'state'].map((kind) => ofKind(kind).length),
  )
  expect(timelineTargets(shown, shown.cursor, subjects), name).toHaveLength(ofKind('track', 'bar').length)
  for (const { id } of ofKind('chart', 'machines'))
    expect(machineOfSubject(shown.trace, shown.cursor, id), name).not.toBeNull()
}

/** Takes a lesson to its end, and returns where each part and each outcome of the last question was shown. */
async function takeLesson(lesson: Lesson, rng?: RngState): Promise<Cursor[]> {
  const user = new ImpatientUser(lesson, true)
  const { app } = user
  const stops: Cursor[] = []
  await settle(user)
  for (const [index, part] of lesson.parts.entries()) {
    const name = `part ${index + 1}`
    const { cursor } = app.store.getState()
    stops.push(cursor)
    expect(user.progress, name).toMatchObject({ part: index, strayActions: [] })
    expectSubjects(user, part, name)

    for (const fromMs of rng ? [0, cursor.at + 2] : []) {
      app.playback.seekTime(nextInt(rng, fromMs, cursor.at + MAX_JUMP_MS))
      await settle(user)
    }
    // The card follows the cursor, so the jump may have shown a later part.
    if (user.progress.part !== index) void goToPart(app, index)
    await settle(user)
    if (index === lesson.parts.length - 1) break
    if (part.task && rng && nextInt(rng, 0, 1) === 1) user.act(part.task.solution, true)
    else void user.press()
    await settle(user)
  }

  for (const [index, answer] of (lesson.parts.at(-1).question?.answers ?? []).slice(0, 2).entries()) {
    void chooseAnswer(app, index)
    await settle(user)
    stops.push(app.store.getState().cursor)
    expectSubjects(user, answer, answer.text.en)
  }
  return stops
}

const undisturbedStops = new Map<Lesson, Promise<Cursor[]>>()

describe.each(seeds(1, { nightly: 10 }))('seed %i', (seed) => {
  it.each(lessons)('a learner who moves the timeline sees each part of $title.en at its moment', async (lesson) => {
    const undisturbed = await getOrAdd(undisturbedStops, lesson, () => takeLesson(lesson))
    expect(await takeLesson(lesson, makeRng(seed, lesson.title.en))).toEqual(undisturbed)
  })
})
