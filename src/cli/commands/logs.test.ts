import { archive } from '#model/import/zip.fixture.ts'
import { AGENT_LOG, MASTER_LOG, T } from '#model/logs/logs.fixture.ts'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { shellForEach } from '../shell.fixture.ts'

const shell = shellForEach()
const agentLog = () => shell.file('agent.log', AGENT_LOG.join('\n'))

it('prints the step, the line and the log to look at next', async () => {
  expect(await shell.run('logs', agentLog())).toBe(0)
  expect(shell.out).toMatch(/stopped at step 8.*agent\.log, line 2: “Terminating executor.*Look next at.*3 of 3 lines/s)
})

it('reads the logs of a bundle, and cites lines by file', async () => {
  const files = [
    { name: 'node/dcos-mesos-master.service', text: MASTER_LOG.join('\n'), method: 8 },
    { name: 'node/dcos-mesos-slave.service', text: AGENT_LOG.join('\n'), method: 8 },
    { name: 'node/5050-master_state.json', text: '{}', method: 0 },
  ]
  writeFileSync(path.join(shell.folder, 'bundle.zip'), archive(files))
  expect(await shell.run('logs', 'bundle.zip', '--format', 'json')).toBe(0)
  expect(JSON.parse(shell.out)).toMatchObject({
    tasks: { [T]: { states: ['TASK_FAILED'], last: 'TASK_FAILED' } },
    cause: 'executor-timeout',
    evidenceLines: [],
    evidence: [{ file: 'bundle.zip/node/dcos-mesos-slave.service', line: 2 }],
  })
  expect(shell.problems.join()).toContain('1 other file')
})

it('refuses a text that is no log', async () => {
  expect(await shell.run('logs', shell.file('note.txt', 'Dear team, it fails.'))).toBe(2)
  expect(shell.problems.join()).toContain('note.txt has no line of Mesos')
})

it.each([['run'], ['import'], ['explain', '--app', '/a'], ['app', '--check']])(
  '%s points to it',
  async (command, ...more) => {
    expect(await shell.run(command, agentLog(), ...more)).not.toBe(0)
    expect(shell.out + shell.problems.join()).toContain('mesoscope logs')
  },
)
