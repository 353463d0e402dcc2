// @module-tag long
import { must } from '#base/assert.ts'
import { SCENARIOS } from '#content/scenarios/index.ts'
import { lossMapOf } from '#views/loss/map.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { lossOf } from '#facts/recovery/messages.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it, vi } from 'vitest'
import { loseMessage } from '../panels/explain/loss/loseMessage.ts'
import { userOf, WEB } from './user.fixture.ts'

const MAX_WATCH_MS = 20_000
const PATH_LENGTH = 3
const TIMEOUT_MS = 600_000

/** What the user reads at a pause, under a title. */
async function entryOf(user, title: string): Promise<string> {
  const lines = user.read()
  const labels = (await user.suggestions()).map(({ label }) => label)
  const tryNext = labels.length > 0 ? [`Try next: ${labels.join(' · ')}`] : []
  return [`# ${title} (${user.at() / 1000} s)`, ...lines, ...tryNext].join('\n')
}

async function follow(user, label: string, title: string): Promise<void> {
  const entries = await user.suggestions()
  must(
    entries.find((entry) => entry.label === label),
    `${title} is suggested`,
  ).run()
  expect.soft(await user.watch(), `the time to watch ${title}`).toBeLessThanOrEqual(MAX_WATCH_MS)
}

function expectGolden(name: string, entries: Iterable<string>): Promise<void> {
  const text = `${[...entries].join('\n\n')}\n`
  return expect(text).toMatchFileSnapshot(`__golden__/${name}.txt`, '`npm run golden` writes it')
}

it('gives the reviewed result on each path of suggestions in the playground', { timeout: TIMEOUT_MS }, async () => {
  const entries = new Map<string, string>()
  /** `start`: a scenario and a cursor to open, as a link would. `steps` lead from there to the end of `path`. */
  async function visit(path: readonly string[], start, steps: readonly string[]): Promise<void> {
    const title = ['Submit /web', ...path].join(' > ')
    const user = await userOf()
    if (start) user.app.intents.openDocument(start.document, { name: '', base: 'playground', at: start.cursor })
    else await user.act(WEB)
    for (let round = 0; round < 3; round += 1) user.work()
    for (const label of steps) await follow(user, label, title)
    entries.set(title, await entryOf(user, title))
    const labels = path.length < PATH_LENGTH ? (await user.suggestions()).map(({ label }) => label) : []
    const { branchIds, cursor } = user.app.store.getState()
    const here = { document: user.branch().document, cursor }
    user.leave()
    // A link holds only one branch, so the steps that have made another are taken again.
    for (const label of labels)
      await (branchIds.length === 1
        ? visit([...path, label], here, [label])
        : visit([...path, label], start, [...steps, label]))
  }
  await visit([], null, [])
  expect.soft([...entries.values()].filter((text) => text.includes('no result'))).toEqual([])
  await expectGolden('experiments', entries.values())
})

it('gives the reviewed result for each row of the map of lost messages', { timeout: TIMEOUT_MS }, async () => {
  const user = await userOf()
  await user.act(WEB)
  const { app, work, watch } = user
  const { id, trace, scenario } = user.branch()
  const { launch, messages } = lossMapOf(scanOf(trace, scenario), user.moment().chapter.id)
  const entries = []
  for (const sent of messages) {
    loseMessage(app, WORDS, lossOf(trace, sent), launch)
    for (let round = 0; round < 10 && !app.store.getState().playing; round += 1) {
      await vi.advanceTimersByTimeAsync(0)
      work()
    }
    const state = trace.bodyString(sent, 'state')
    const title = `Lose ${trace.nameAt(sent)}${state ? ` (${state})` : ''} to ${trace.toAt(sent).split(/[:@]/)[0]}`
    expect.soft(await watch(), `the time to watch ${title}`).toBeLessThanOrEqual(MAX_WATCH_MS)
    entries.push(await entryOf(user, title))
    app.intents.closeBranch(app.store.getState().current)
    expect(app.store.getState().current).toBe(id)
  }
  await expectGolden('losses', entries)
})

it(
  'gives the reviewed result at the end of each scenario, and after its first suggestion',
  { timeout: TIMEOUT_MS },
  async () => {
    const entries = []
    for (const { id } of SCENARIOS.filter(({ document }) => document.untilMs !== undefined)) {
      const user = await userOf(id)
      for (let round = 0; round < 3; round += 1) {
        user.app.playback.toEnd()
        user.work()
      }
      entries.push(await entryOf(user, id))
      const [first] = await user.suggestions()
      if (first) {
        await follow(user, first.label, `${id} > ${first.label}`)
        entries.push(await entryOf(user, `${id} > ${first.label}`))
      }
      user.leave()
    }
    await expectGolden('scenarios', entries)
  },
)
