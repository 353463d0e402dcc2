// @module-tag long
import { withAction } from '#model/scenario/edit.ts'
import { range } from 'd3'
import { expect, it } from 'vitest'
import { act, cluster, read } from '../chapters/chapters.fixture.ts'
import { after, pauseAfter, START, submit } from './result.fixture.ts'

const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, intervalSeconds: 5, delaySeconds: 5 }]
const submission = { ...submit('/web', { instances: 2, healthChecks }), atMs: 2000 }

it('explains a wait for an even spread over the agents in those words', () => {
  const web = after(START, submit('/web', { instances: 4, constraints: [['hostname', 'GROUP_BY', '3']] }))
  expect(after(web, { do: 'powerOff', agent: 'agent-3' }).lines).toContain(
    '/web must be spread evenly over 3 agents (hostname:GROUP_BY:3), and agent-3 is down.',
  )
})

it('says why a reconnection kills a working instance', () => {
  const between = ['agent-1', 'master']
  const web = after(START, submit('/web', { cpus: 2, mem: 3000, instances: 3 }))
  expect(after(web, { do: 'cutLink', between }, { do: 'healLink', between }).lines).toContain(
    'Marathon had given up on the instance while agent-1 was unreachable, so it killed it when the agent returned.',
  )
})

it('names Marathon’s own exit, for which a status waited after the master’s restart', () => {
  const { document, trace } = after(START, submit('/web', { container: { docker: { image: 'nginx' } } }))
  const atMs = trace.at[range(trace.count).find((i) => trace.nameAt(i) === 'RunTaskMessage')] + 10
  const crashed = pauseAfter(withAction(document, { do: 'crashMaster', atMs }), atMs)
  expect(after(crashed, { do: 'restartMaster' }).lines).toContain(
    'Marathon exits on purpose when the leading master changes, and was restarted 15 s later.',
  )
})

it('does not call the instances of a restart the old version', () => {
  const { chapters, overview, end } = read(cluster([submission, act(30_000, 'restartApp', { app: '/web' })], 34_000))
  expect(overview.captionAt(chapters.at(-1).id, end).sentences[0]).toContain('2 of 2 serving, not restarted yet')
})

it('keeps the result of an upgrade that the next one follows at once', () => {
  const update = (atMs, RELEASE) => act(atMs, 'updateApp', { app: { id: '/web', env: { RELEASE } }, force: true })
  const actions = [submission, update(30_000, '2')]
  const { result, toMs } = read(cluster(actions, 50_000)).chapters.at(-1)
  expect(result).toMatch(/^healthy after/)
  expect(read(cluster([...actions, update(toMs + 200, '3')], 50_000)).chapters.at(-2)).toMatchObject({
    result,
    isResultTrouble: false,
  })
})
