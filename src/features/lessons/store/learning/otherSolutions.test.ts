// @module-tag long
import { explainWithFixes } from '#analysis/why/explainWithFixes.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { applyPatch } from '#model/patch.ts'
import { openBranch } from '#store/session/openBranch.ts'
import { currentBranch } from '#store/session/session.ts'
import { expect, it } from 'vitest'
import { ImpatientUser } from './impatience.fixture.ts'
import { chooseAnswer } from './lessonAnswer.ts'
import { loadBuiltInLesson } from './lessonOpening.ts'

async function pressNextUntil(user: ImpatientUser, partNumber: number): Promise<void> {
  for (let n = user.progress.part + 1; n < partNumber; n += 1) await Promise.all([user.press(), user.watch()])
  expect(user.progress).toMatchObject({ part: partNumber - 1, strayActions: [] })
}

async function learnerAt(id: string, partNumber: number): Promise<ImpatientUser> {
  const user = new ImpatientUser(await loadBuiltInLesson(id), true)
  await user.watch()
  await pressNextUntil(user, partNumber)
  return user
}

it.each([
  ['why-waiting', '/web', 'cpus', 2],
  ['tickets', '/proxy', 'acceptedResourceRoles', 1],
])(
  '%s accepts the fix of Why? for %s that changes %s, and plays to its last answer',
  async (id, app, key, runningAtEnd) => {
    const user = await learnerAt(id, 3)
    const now = () => ({ ...currentBranch(user.app.store.getState()), ...user.app.store.getState().cursor })
    const { fixes } = explainWithFixes(user.document, now(), { app })
    const fix = fixes.find(({ change }) => change[0].value.app?.[key])
    openBranch(user.app, applyPatch(user.document, fix.change).value, 'fix', { atMs: fix.launchesAtMs })
    await user.watch()
    expect(user.shownParts, JSON.stringify(fix.change)).toEqual([0, 1, 2, 3])
    await pressNextUntil(user, user.lesson.parts.length)
    await Promise.all([chooseAnswer(user.app, 0), user.watch()])
    expect(appsAt(now().trace, now().ordinal).find(({ point }) => point.id === app).point.running).toBe(runningAtEnd)
  },
)

it.each([
  ['twelve-steps', 4, { app: { id: '/web', cmd: 'serve', mem: 512 } }, { app: { id: '/api', cmd: 'serve', mem: 64 } }],
  ['who-is-next', 7, { role: 'A' }, {}],
  ['why-waiting', 3, { app: { id: '/web', cpus: 5 } }, { app: { id: '/web', cpus: 3 } }],
])('%s continues from part %i with the second attempt alone', async (id, n, wrong, right) => {
  const user = await learnerAt(id, n)
  const { solution } = user.lesson.parts[n - 1].task
  const { actions = [] } = user.document
  for (const change of [wrong, right]) {
    user.act({ ...solution, ...change }, false)
    await user.watch()
  }
  expect(user.document.actions).toMatchObject([...actions, { ...solution, ...right }])
  expect(user.app.store.getState().cursor).toEqual(user.progress.partPositions[n].stop)
  await pressNextUntil(user, user.lesson.parts.length)
})

it.each([true, false])('an answer waits its full time in a quiet cluster, reduced motion %s', async (reducedMotion) => {
  const user = await learnerAt('saying-no', 10)
  user.app.intents.setSettings({ reducedMotion })
  const { at } = user.app.store.getState().cursor
  await Promise.all([chooseAnswer(user.app, 0), user.watch()])
  expect(user.app.store.getState().cursor.at).toBe(at + 10_000)
})
