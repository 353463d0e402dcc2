import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { packedCompared, readCompared } from '#model/link/compared.ts'
import { URL_LIMITS } from '#model/link/types.ts'
import { withDcosTimeouts } from '#model/settings/dcosTimeouts.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import { recipientOf } from '#store/links/received.fixture.ts'
import { linkOf } from '#store/links/writeLink.ts'
import { compareWithDocument } from '#store/compare/without.ts'
import { deflate, inflate } from '#store/links/deflate.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { parseWorkspace, savedWork } from '#store/persistence/workspace.ts'
import { openBranch } from '#store/session/openBranch.ts'
import { revise } from '#store/session/revise.ts'
import { expect, it, onTestFinished } from 'vitest'
import { sideNames } from './sideNames.ts'

const words = makeWords('en', en)
const OPENED = { ...PLAYGROUND, actions: [{ atMs: 20_000, do: 'powerOff', agent: 'agent-1' }] }

function open() {
  const { app } = nearApp()
  app.intents.openDocument(OPENED, { name: 'main', base: null })
  const names = () => {
    const { branches } = app.store.getState()
    return Object.values(sideNames(words, branches, { left: 'b0', right: 'b1' }, (id) => branches[id].name))
  }
  return { app, names }
}

it.each([
  ['the DC/OS timeouts', withDcosTimeouts(OPENED)],
  ['a weight', { ...OPENED, roles: { prod: { weight: 3 } } }],
  ['a removed action', { ...OPENED, actions: [] }],
])('calls the edited run After: %s', (_, edited) => {
  const { app, names } = open()
  revise(app.opener.writer, edited)
  compareWithDocument(app, OPENED, 'Before the edit')
  expect(names()).toEqual(['After', 'Before the edit'])
})

it('calls a parent Before only until its own past is edited', () => {
  const { app, names } = open()
  openBranch(app, { ...OPENED, seed: 7 }, 'Seed 7', { pausedAtMs: 0 })
  expect(names()).toEqual(['Before', 'Seed 7'])
  app.intents.switchBranch('b0')
  revise(app.opener.writer, withDcosTimeouts(OPENED))
  expect(names()).toEqual(['main', 'Seed 7'])
})

it('calls a parent Before only until it is edited at the cursor', () => {
  const { app, names } = open()
  openBranch(app, { ...OPENED, seed: 7 }, 'Seed 7', { pausedAtMs: 0 })
  app.intents.switchBranch('b0')
  app.intents.edit({ ...OPENED, untilMs: 90_000 }, 'Longer', 'b0')
  expect(names()).toEqual(['Before', 'Seed 7'])
  app.intents.edit(withDcosTimeouts(OPENED), 'Edited', 'b0')
  expect(names()).toEqual(['main', 'Seed 7'])
})

it('calls neither branch Before or After once the older one is edited', () => {
  const { app, names } = open()
  revise(app.opener.writer, { ...OPENED, seed: 7 })
  compareWithDocument(app, OPENED, 'Before the edit')
  app.intents.switchBranch('b1')
  revise(app.opener.writer, withDcosTimeouts(OPENED))
  expect(names().join()).not.toMatch(/Before|After/)
})

it('stores which branch is older, and recognises that of an earlier release', () => {
  const { app } = open()
  compareWithDocument(app, { ...OPENED, seed: 7 }, 'Renamed')
  const saved = { version: 1, ...savedWork(app.store.getState()) }
  expect(parseWorkspace(saved, 'id').branches[1].relation).toBe('older')
  const branches = [saved.branches[0], { ...saved.branches[1], relation: undefined, name: 'Before the edit' }]
  expect(parseWorkspace({ ...saved, branches }, 'id').branches[1].relation).toBe('older')
})

it('gives the recipient of a link the names that the sender sees', async () => {
  const { app } = open()
  const twoPings = { ...OPENED, master: { maxAgentPingTimeouts: 2 } }
  const drained = { ...twoPings, actions: [{ ...OPENED.actions[0], do: 'drainAgent' }] }
  openBranch(app, twoPings, 'Missed pings: 2', { pausedAtMs: 0 })
  openBranch(app, drained, 'Drain agent-1', { pausedAtMs: 0 })
  app.intents.compareWith('b1')
  const namesIn = ({ branches, current, comparedWith }) =>
    sideNames(words, branches, { left: current, right: comparedWith }, (id) => branches[id].name)
  comparisonStore.setState({ names: namesIn(app.store.getState()), namedIds: ['b2', 'b1'] })
  onTestFinished(() => comparisonStore.setState({ names: null }))
  const recipient = await recipientOf(await linkOf(app.store.getState()))
  expect(namesIn(recipient.session())).toEqual({ left: 'Drain agent-1', right: 'Power off agent-1' })
})

it('keeps in a link which branch is older', async () => {
  const compared = { document: { ...OPENED, seed: 7 }, names: [null, 'Renamed'], relation: 'older' }
  const packed = await packedCompared(OPENED, compared, deflate, URL_LIMITS)
  expect((await readCompared(OPENED, packed, inflate, URL_LIMITS)).value).toMatchObject(compared)
})
