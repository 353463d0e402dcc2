import { editableDefinition } from '#narration/repairs/repairs.ts'
import { appDefinitionAt } from '#facts/trace/seriesIndex.ts'
import { findDifference } from '#features/lessons/narration/unaskedChanges.ts'
import { currentBranch } from '#store/session/session.ts'
import { expect, it } from 'vitest'
import { ImpatientUser } from './impatience.fixture.ts'
import { returnToLesson } from './lessonUndo.ts'

const env = { MESOSCOPE_HEALTHY_AFTER: '2' }
const healthChecks = [{ protocol: 'MESOS_HTTP', path: '/', portIndex: 0, intervalSeconds: 2, timeoutSeconds: 1 }]
const solution = { do: 'updateApp', framework: 'marathon', app: { id: '/web', cpus: 2 } }
const task = { text: 'Request 2 CPUs.', solution, event: { type: 'action', where: { 'app.cpus': 2 } } }

const lessonWithTaskAt = (atMs: number) => ({
  version: 1,
  kind: 'lesson',
  id: 'built-in',
  title: 'Edit',
  scenario: {
    version: 1,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      { atMs: 2000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: './serve', env, healthChecks } },
    ],
  },
  parts: [{ moment: { atMs: 4000 } }, { moment: { atMs }, task }, { moment: { afterMs: 5000 } }, {}],
})

async function userAtTask(atMs: number) {
  const user = new ImpatientUser(lessonWithTaskAt(atMs), true)
  await user.watch()
  void user.press()
  await user.watch()
  return user
}

/** Sends the app's whole definition with these changes, as the form does. */
async function editedAtTask(changes: object, atMs = 8000) {
  const user = await userAtTask(atMs)
  const session = user.app.store.getState()
  const stored = appDefinitionAt(currentBranch(session).trace, 'marathon', '/web', session.cursor.ordinal)
  user.act({ ...solution, replace: true, app: { ...editableDefinition(stored), ...changes } }, true)
  await user.watch(20)
  return user
}

it('accepts the right edit of an app that already has a simulation variable', async () => {
  expect((await editedAtTask({ cpus: 2 })).progress).toMatchObject({ part: 2, strayActions: [] })
})

it.each([{ MESOSCOPE_HEALTHY_AFTER: 'never' }, {}])(
  'refuses an edit that also makes the variables %j',
  async (other) => {
    const { app, progress } = await editedAtTask({ cpus: 2, env: other })
    const difference = findDifference(currentBranch(app.store.getState()).trace, progress.strayActions[0], task)
    expect(difference).toEqual({ is: 'unasked', key: 'MESOSCOPE_HEALTHY_AFTER' })
  },
)

it('returns to a task at the very end of its run when a wrong edit is undone', async () => {
  const { progress } = await userAtTask(/* beyond the end */ 600_000)
  const user = await editedAtTask({ cpus: 2, mem: 100 }, progress.partPositions[1].stop.at)
  returnToLesson(user.app, user.lesson, 'back')
  await user.watch()
  expect(user.progress).toMatchObject({ part: 1, task: 'open', strayActions: [] })
  expect(user.app.store.getState().cursor).toEqual(user.progress.partPositions[1].stop)
})
