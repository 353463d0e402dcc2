// @module-tag long
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { addressBarFragment } from '#store/links/writeLink.ts'
import { watching, WORDS } from '#store/playback/watching.fixture.ts'
import { withActionAfter } from '#store/session/userEdits.ts'
import { expect, it, vi } from 'vitest'
import { EXAMPLES, exampleAppDocument } from '../panels/act/submit/examples.ts'
import { menuEntries } from '../panels/navigate/palette/entries.ts'
import { actionContextAt } from './actionContext.ts'
import { componentActionMenu } from './actionMenus.ts'
import { addTeams } from './additionMenu.ts'
import { playbackMoment } from '#store/session/session.ts'
import { taskMenuEntries } from './workMenus.ts'

function seek({ app, work }, atMs: number): void {
  app.playback.seekTime(atMs)
  work()
}

const flattened = (items) =>
  items.flatMap((item) => (item.submenu ? flattened(item.submenu().flatMap((group) => group.items)) : item))

/** Runs every entry without applying it, and expects that Share would replace nothing afterwards. */
function checkEveryEntry({ app, branch, at }): readonly string[] {
  const now = playbackMoment(app.store.getState())
  const lanes = ['master', ...[...now.scenario.agents, ...now.scenario.frameworks].map(({ id }) => id), 'daemon']
  const entries = [
    ...menuEntries(app, WORDS).filter(({ place }) => ![WORDS.t('depth.label'), WORDS.t('group.page')].includes(place)),
    ...flattened(lanes.flatMap((id) => componentActionMenu(app, WORDS, id)).flatMap(({ items }) => items)),
    ...actionContextAt(now).tasks.flatMap(({ task: id, framework }) =>
      taskMenuEntries(app, WORDS, { id, framework, isRunning: true, hasVolume: true }),
    ),
    { label: 'Let two teams compete', run: () => addTeams(app, WORDS) },
  ]
  const checked = []
  let label = ''
  const check = (document): boolean => {
    expect(redactForSharing(document).replaced, label).toEqual([])
    checked.push(label)
    return false
  }
  vi.spyOn(app.intents, 'act').mockImplementation((action) => check(withActionAfter(branch().document, action, at())))
  vi.spyOn(app.intents, 'applyAction').mockImplementation(check)
  vi.spyOn(app.intents, 'edit').mockImplementation(check)
  for (const entry of entries) {
    label = entry.label
    entry.run?.()
  }
  return checked
}

it.each(['running-cluster', 'docker-app', 'resident-app', 'racks', 'two-frameworks', 'bcs-launch'])(
  'no menu entry adds a value that Share replaces to %s',
  async (id) => {
    const user = await watching(id)
    seek(user, 30_000)
    expect(checkEveryEntry(user).length).toBeGreaterThan(10)
  },
)

it.each(EXAMPLES)('the example %s stays public after every menu entry', async (example) => {
  const user = await watching()
  seek(user, 5000)
  const body = exampleAppDocument(example, user.branch().scenario, new Set())
  const action =
    example === 'pod' ? { do: 'request', method: 'POST', path: '/v2/pods', body } : { do: 'submitApp', app: body }
  user.app.intents.act({ ...action, framework: 'marathon' }, '')
  seek(user, 40_000)
  const labels = checkEveryEntry(user)
  expect(labels).toContainEqual(
    expect.stringMatching(example === 'big' || example === 'crash' ? /^(Upgrade|Roll back)/ : /^Upgrade/),
  )
})

it.each([/^Upgrade/, /broken/])('the address stays a link after the menu entry %s', async (label) => {
  const user = await watching('running-cluster')
  seek(user, 30_000)
  menuEntries(user.app, WORDS)
    .find((entry) => label.test(entry.label))
    .run()
  await user.watch()
  expect(user.branch().document.actions.at(-1).do).toBe('updateApp')
  expect(await addressBarFragment(user.app.store.getState())).not.toContain('kept')
})
