// @module-tag long
import { CONCLUSIONS } from '#content/scenarios/conclusions.ts'
import { EXAMPLES } from '#content/scenarios/examples.ts'
import { LESSONS } from '#features/lessons/content/lessons/index.ts'
import { concludedScenarioOf } from '#store/links/builtIn.ts'
import { returnToRow } from '#store/playback/conclusion.ts'
import { hasReachedAnswer } from '#store/playback/example.ts'
import { startAgain } from '#store/session/startAgain.ts'
import { expect, it } from 'vitest'
import { userOf } from '../acting/user.fixture.ts'
import { exampleAtStart } from '../caption/Example.tsx'

const MAX_WATCH_MS = 20_000
const SLOW = { timeout: 120_000 }

function expectGolden(name: string, entries: readonly string[]): Promise<void> {
  return expect(`${entries.join('\n\n')}\n`).toMatchFileSnapshot(`__golden__/${name}.txt`, '`npm run golden` writes it')
}

it('plays each example from its question to the reviewed answer, without a pause', SLOW, async () => {
  const entries = []
  for (const example of EXAMPLES) {
    const { id, lesson, document } = example
    const { app, watch, at, read, moment, leave } = await userOf(id)
    expect(exampleAtStart(app.store.getState())).toBe(example)
    app.page.play()
    expect.soft(await watch(), id).toBeLessThanOrEqual(MAX_WATCH_MS)
    expect(hasReachedAnswer(app.store.getState(), example), id).toBe(true)
    expect(at(), id).toBeGreaterThan(document.actions?.at(-1).atMs ?? 0)
    expect(moment().result, id).not.toBeNull()
    expect(LESSONS.map((one) => one.id)).toContain(lesson)
    entries.push([`# ${id} (${at() / 1000} s)`, ...read()].join('\n'))
    startAgain(app)
    expect(exampleAtStart(app.store.getState())).toBe(example)
    leave()
  }
  await expectGolden('answers', entries)
})

it('returns from each conclusion to the reviewed row', SLOW, async () => {
  const entries = []
  for (const [id, { row }] of Object.entries(CONCLUSIONS).filter(([key]) => key !== 'large')) {
    const { app, work, at, moment, leave } = await userOf(id)
    for (let round = 0; round < 3; round += 1) {
      app.playback.toEnd()
      work()
    }
    expect(concludedScenarioOf(app.store.getState())).toBe(id)
    returnToRow(app, row)
    expect.soft(moment().isSelected, id).toBe(true)
    entries.push(`# ${id} (${at() / 1000} s)\n${moment().row?.label}`)
    leave()
  }
  await expectGolden('conclusions', entries)
})
