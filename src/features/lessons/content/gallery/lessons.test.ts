import { expect, it } from 'vitest'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { parseLesson } from '#model/lesson/parse.ts'
import { LESSONS } from '../lessons/index.ts'
import { LOST_REPORT } from '../lessons/lost-report.ts'
import { played } from '../lessons/runs.fixture.ts'
import { INCIDENTS } from './index.ts'
import { CHALLENGES, INCIDENT_LESSONS } from './lessons.ts'

it('has a lesson for each incident, under an id that no other lesson has', () => {
  const ids = INCIDENT_LESSONS.map(({ id }) => id)
  expect(ids.toSorted()).toEqual(INCIDENTS.map(({ id }) => id).toSorted())
  expect(LESSONS.filter(({ id }) => ids.includes(id))).toEqual([])
})

it.each([...INCIDENT_LESSONS, LOST_REPORT])('$title.en is a valid lesson document', (lesson) => {
  expect(parseLesson(JSON.stringify(lesson))).toEqual({ ok: true, value: lesson })
})

it.each([...INCIDENT_LESSONS.filter((lesson) => !CHALLENGES.includes(lesson)), LOST_REPORT])(
  '$title.en reaches each of its parts',
  async (lesson) => {
    const { partPositions } = await played(lesson)
    expect(partPositions.filter(({ stop }) => stop !== null)).toHaveLength(lesson.parts.length)
  },
)

// A placeholder in a solution's link would be judged as an edit of the app's command.
it.each(CHALLENGES)('$id has nothing that a link redacts', ({ scenario }) => {
  expect(redactForSharing(scenario).replaced).toEqual([])
})
