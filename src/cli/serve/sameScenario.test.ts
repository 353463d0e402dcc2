import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { TestCluster } from '#live/cluster.fixture.ts'
import { BCS_CLUSTER, DCOS_CLUSTER } from '#model/import/dcos.ts'
import { withProcesses } from '#model/import/processes.ts'
import { submitOf, withSubmits } from '#model/import/submits.ts'
import { shellForEach } from '../shell.fixture.ts'
import { isSameScenario } from './sameScenario.ts'
import { sessionInFile } from './servedSession.ts'

const shell = shellForEach()
/** Each release wrote its file with `serve app.json --state FILE`, and was then sent the app /added. */
const STATES = path.join(import.meta.dirname, '__states__')
const APP = { id: '/web', cmd: 'sleep 9000', cpus: 0.5, mem: 256 }

it.each(readdirSync(STATES))('resumes %s with its app and its stored flags, and with no other app', async (name) => {
  const text = readFileSync(path.join(STATES, name), 'utf8')
  const open = (app) =>
    sessionInFile(shell.file(name, text), [shell.file('app.json', app)], { cwd: shell.folder, root: shell.folder })
  const { isResumed, initial, cluster, close } = await open(APP)
  const { apps } = new TestCluster(cluster).json('GET', '/v2/apps')
  close()
  expect([isResumed, initial.document]).toEqual([true, JSON.parse(text.split('\n')[1]).start])
  expect(Object.fromEntries(apps.map(({ id, tasksRunning }) => [id, tasksRunning]))).toEqual({ '/web': 1, '/added': 1 })
  for (const change of [{ id: '/other' }, { cpus: 1 }])
    await expect(open({ ...APP, ...change })).rejects.toThrow('holds a session of another scenario')
})

it('matches a stored post with its fragments and earlier versions, but not one with a further app', () => {
  const imported = (...apps) => withSubmits(DCOS_CLUSTER, apps.map(submitOf))
  expect(isSameScenario(imported(APP), imported({ ...APP, cpus: 1 }, APP, { instances: 4 }))).toBe(true)
  expect(isSameScenario(imported(APP), imported(APP, { ...APP, id: '/db' }))).toBe(false)
})

it.each([BCS_CLUSTER, DCOS_CLUSTER])('matches a stored $title cluster whose agents have no InnerIP', (cluster) => {
  const imported = (name) => withProcesses(cluster, [{ kind: 'process', metadata: { name } }])
  const stored = { ...imported('lobby'), agents: cluster.agents }
  expect([isSameScenario(imported('lobby'), stored), isSameScenario(imported('other'), stored)]).toEqual([true, false])
})
