import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { machineOfSubject, timelineTargets } from '#views/subjects/lessonSubject.ts'
import { STATE_MACHINES } from '#features/lessons/content/lessons/state-machines.ts'
import { parseLesson } from '#model/lesson/parse.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { subjectKey, subjectOptions } from './subjects.ts'

it('offers tracks, bars and charts that a lesson can hold and the player finds', () => {
  const parsed = parseScenario({ ...STATE_MACHINES.scenario, untilMs: 15_000 })
  if (!parsed.ok) throw new Error('the scenario is invalid')
  const { trace } = simulate(parsed.value)
  const moment = { trace, scenario: parsed.value, ordinal: trace.count - 1, at: 15_000 }
  const options = subjectOptions(makeWords('en', en).with('lessonEditor'), moment).filter(({ subject }) =>
    ['track', 'bar', 'chart'].includes(subject.kind),
  )
  expect(options.map(({ label }) => label)).toEqual(
    expect.arrayContaining([
      'Track of /web',
      expect.stringMatching(/^Bar of web\./),
      expect.stringMatching(/^Chart of instance web\..*, in Marathon$/),
    ]),
  )
  for (const { subject } of options) {
    const { ordinal } = moment
    const found =
      subject.kind === 'chart'
        ? machineOfSubject(trace, ordinal, subject.id)
        : (timelineTargets(moment, ordinal, [subject])[0] ?? null)
    expect(found, subjectKey(subject)).not.toBeNull()
    expect(parseLesson(JSON.stringify({ ...STATE_MACHINES, parts: [{ subject }] })).ok, subjectKey(subject)).toBe(true)
  }
})
