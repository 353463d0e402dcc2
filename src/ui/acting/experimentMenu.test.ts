import { editsBetween } from '#views/compare/edits.ts'
import { branchInComparison, closeComparison } from '#store/compare/comparing.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { experimentEntries } from './experimentMenu.ts'
import { userOf } from './user.fixture.ts'

it('compares with the run before the last action, which is the parent only at first', async () => {
  const { app, act, moment, branch } = await userOf('playground')
  const compareWithBefore = () => {
    experimentEntries(app, WORDS, moment().now, [], { mayCompare: true })[0].run()
    const { id, document } = branchInComparison(app.store.getState())
    closeComparison(app)
    return [id === branch().parent, ...editsBetween(branch().document, document).left.map((action) => action.do)]
  }
  await act({ do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'serve' } })
  const launched = app.store.getState().cursor
  await act({ do: 'drainAgent', agent: 'agent-1' })
  app.intents.seek(launched)
  await act({ do: 'scaleApp', framework: 'marathon', app: '/web', instances: 2 })
  expect(compareWithBefore()).toEqual([true, 'scaleApp'])
  await act({ do: 'addAgent', agent: { id: 'agent-4', resources: 'cpus:4;mem:4096' } })
  expect(compareWithBefore()).toEqual([false, 'addAgent'])
})

it('suggests a run without faults only if something happens in it', { tags: 'long' }, async () => {
  const { app, act, moment } = await userOf('playground')
  const labels = () => experimentEntries(app, WORDS, moment().now, [], { mayCompare: true }).map(({ label }) => label)
  await act({ do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'serve' } })
  await act({ do: 'cutLink', between: ['master', 'agent-1'] })
  await act({ do: 'healLink', between: ['master', 'agent-1'] })
  expect(labels()).toEqual([])
  await act({ do: 'scaleApp', framework: 'marathon', app: '/web', instances: 2 })
  expect(labels()).toEqual(['Compare with a run without faults'])
})
