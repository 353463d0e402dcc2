// @module-tag long
/** Every way of playing an action ends at the same record, with the same headline. */
import { makeRng } from '#base/rng.ts'
import { runCommand } from '#store/commands/commands.ts'
import { suspendPlayback } from '#store/playback/interruption.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { MAX_SPEED } from '#store/session/intents.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { expect, it, vi } from 'vitest'
import { performUserAction } from './perform.ts'
import { randomEntry } from './randomSession.fixture.ts'
import { userOf, WEB } from './user.fixture.ts'

const ACTIONS = 4
const MAX_PRESSES = 200

async function wait({ work }, ms = 100) {
  work()
  await vi.advanceTimersByTimeAsync(ms)
  work()
}

const isPlaying = ({ app }) => app.store.getState().playing
const shown = ({ moment }) => ({ ordinal: moment().now.ordinal, headline: moment().result?.headline })

/** Stops at the first result that is not before the expected one. */
async function pressUntil(user, press, { ordinal }) {
  await wait(user)
  for (let n = 0; n < MAX_PRESSES && !(user.moment().isSummary && shown(user).ordinal >= ordinal); n += 1) {
    press(user.app.playback)
    await wait(user, 200)
  }
}

async function interrupt(user, pause) {
  await wait(user)
  if (!isPlaying(user)) return
  const resume = pause(user.app)
  await wait(user)
  if (resume) resume()
  else if (!user.moment().result) runCommand(user.app, 'play')
  await user.watch()
}

const WAYS = {
  'a pause': (user) => interrupt(user, (app) => void runCommand(app, 'play')),
  'a click on a sentence': (user) =>
    interrupt(user, ({ playback, store }) =>
      playback.jumpToRecord(playback.status.getState().narration?.lines[0]?.ordinal ?? store.getState().cursor.ordinal),
    ),
  'a look at Break it': (user) => interrupt(user, suspendPlayback),
  Skip: (user) => (user.app.playback.skipToResult(), user.watch()),
  Next: (user, expected) => (user.app.playback.step(1), pressUntil(user, (playback) => playback.step(1), expected)),
  'Play from the last row': async (user) => {
    await user.watch()
    if (user.app.playback.explainRowAtCursor()) runCommand(user.app, 'play')
    await user.watch()
  },
  'Next in Present': (user, expected) => pressUntil(user, (playback) => playback.playLaunchStep(false), expected),
  'Play in Present': async (user) => {
    await wait(user)
    if (!user.moment().result) runCommand(user.app, 'play')
    await user.watch()
  },
}

/** `begin` returns a function that performs the next action. */
async function expectOneResult(scenarioId, actionCount, begin) {
  const resultsBy = async (name, way, expected = []) => {
    const user = await userOf(scenarioId)
    user.app.intents.setSpeed(MAX_SPEED)
    user.app.panels.setState({ presenting: name.endsWith('Present') })
    const [act, results] = [begin(user), []]
    while (results.length < actionCount) {
      act()
      await way(user, expected[results.length])
      results.push(shown(user))
    }
    user.leave()
    return results
  }
  const expected = await resultsBy('Play', (user) => user.watch())
  expect(expected.map(({ headline }) => headline)).not.toContain(undefined)
  for (const [name, way] of Object.entries(WAYS)) expect(await resultsBy(name, way, expected), name).toEqual(expected)
}

it.each(seeds(1, { nightly: 3 }))('generated actions, seed %i', { timeout: 120_000 }, (seed) =>
  expectOneResult('playground', ACTIONS, (user) => {
    const rng = makeRng(seed, 'ways')
    return () => randomEntry(user, rng).run()
  }),
)

it('an action whose result lies beyond the end of the run', () =>
  expectOneResult('docker-app', 1, ({ app, work }) => {
    app.playback.toEnd()
    work()
    return () => performUserAction(app, WORDS, { do: 'crashAgent', agent: 'agent-1' })
  }))

it('a fault whose first row is its last', () =>
  expectOneResult('playground', 1, ({ app }) => {
    return () => performUserAction(app, WORDS, { do: 'cutLink', between: ['marathon', 'master'] })
  }))

it('a launch in the Messages diagram', () =>
  expectOneResult('playground', 1, ({ app }) => {
    app.intents.setView({ depth: 1 })
    return () => performUserAction(app, WORDS, WEB)
  }))

it('keeps the target of a branch while another is shown, and forgets it with Undo', async () => {
  const user = await userOf()
  const { app, branch, work } = user
  performUserAction(app, WORDS, WEB)
  await wait(user, 2000)
  const { id, target } = branch()
  app.intents.branchHere('other')
  app.intents.switchBranch(id)
  runCommand(app, 'play')
  await user.watch()
  expect(shown(user)).toEqual({ ordinal: target.ordinal, headline: expect.stringContaining('/web is running') })
  app.intents.undo()
  work()
  expect(branch().target).toBeNull()
})
