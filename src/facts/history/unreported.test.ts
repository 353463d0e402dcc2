// @module-tag long
import { range } from 'd3'
import { expect, it } from 'vitest'
import { appStatusText } from '#ui/panels/inspect/apps/statusLine.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { act, cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { appsAt } from '../trace/seriesIndex.ts'
import { appStateAt } from '../why/appState.ts'
import { historyOf } from './history.ts'
import { hasUnreportedInstance } from './unreported.ts'

const container = (name) => ({ name, resources: { cpus: 1, mem: 64 }, exec: { command: { shell: 'sleep 600' } } })
const POD = { id: '/pair', containers: ['one', 'two'].map(container) }
const LOSS = { atMs: 1000, do: 'loseNext', from: 'agent-1', to: 'master', name: 'StatusUpdateMessage' }

const RUNS = {
  'an app': 'first-app',
  'a Docker app': 'docker-app',
  'a BCS process': 'bcs-launch',
  'a pod': cluster([act(2000, 'request', { method: 'POST', path: '/v2/pods', body: POD })], 9000),
  'a group': cluster(
    [
      act(2000, 'request', {
        method: 'POST',
        path: '/v2/groups',
        body: { id: '/g', apps: [{ id: 'a', cmd: 'sleep 99' }] },
      }),
    ],
    9000,
  ),
  'a batch job': {
    ...cluster([], 9000),
    frameworks: [{ id: 'etl', kind: 'batch', tasks: [{ id: 'load', count: 1, cpus: 1, mem: 64 }] }],
  },
  'an app whose update is lost': cluster(
    [LOSS, submit(2000, { id: '/web', constraints: [['hostname', 'IS', 'agent-1']] })],
    20_000,
  ),
}

it.each(Object.entries(RUNS))('calls %s started until its scheduler hears TASK_RUNNING', (_name, document) => {
  const { trace, scenario, overview } = read(document)
  const [workload] = historyOf({ trace, scenario }).workloads
  const start = workload.service.find(({ instances }) => instances > 0).ordinal
  const isReport = (k) =>
    trace.typeOf(k) === 'task' && trace.seenBy(k) === 'scheduler' && trace.nameAt(k) === 'TASK_RUNNING'
  const heard = range(trace.count).filter(isReport)[workload.tasks.length - 1]
  const unreported = range(trace.count).filter((ordinal) => hasUnreportedInstance(trace, workload, ordinal))
  expect(unreported).toEqual(range(start, heard))

  const resultAt = (ordinal) => overview.chaptersAt(ordinal).findLast(({ owner }) => owner).result
  expect(resultAt(start)).toBe('1 of 1 started')
  if (workload.kind === 'job') return
  expect(resultAt(heard - 1)).toBe('1 of 1 started')
  const lines = [start, heard - 1, heard].map((ordinal) => {
    const app = appStateAt({ trace, scenario, ordinal, at: trace.at[ordinal] }, appsAt(trace, ordinal)[0])
    return appStatusText(WORDS, app, null).full
  })
  expect(lines).toEqual(['started', 'started', 'running'].map((verb) => `1 of 1 ${verb} on ${workload.tasks[0].agent}`))
})
