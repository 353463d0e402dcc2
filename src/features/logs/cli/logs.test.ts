import { shellForEach } from '#cli/shell.fixture.ts'
import { AGENT_LOG, glog, MASTER_LOG, T } from '#features/logs/model/logs.fixture.ts'
import { archive } from '#model/import/zip.fixture.ts'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'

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

const error = (message: string, severity = 'E') => glog('store', message).replace('I', severity)

it('quotes and counts the errors that it does not know, first unless a cause is proven', async () => {
  const lines = [
    MASTER_LOG[2],
    ...[1, 2, 3].map((n) => error(`Failed to rotate the key '${n}' of store-${n}`)),
    error('Failed to shutdown socket with fd 6'),
    glog('slave', 'The command printed ERROR: no such row'),
    error('Check failed: keys.contains(id)', 'F'),
  ]
  await shell.run('logs', shell.file('a.log', lines.join('\n')))
  expect(shell.out).toMatch(
    /^Mesoscope does not know this: 4 lines.*\n.*line 7: “Check failed.*\n.*line 2: .*\(3 times\)/,
  )
  expect(shell.out).not.toMatch(/states a failure|socket|no such row/)
})

it('puts them after a proven cause', async () => {
  await shell.run('logs', shell.file('a.log', [error('Failed to rotate the key'), ...AGENT_LOG].join('\n')))
  expect(shell.out).toMatch(/^\/shop: the executor did not register.*\nMesoscope does not know this error/s)
})

it('lists them in JSON', async () => {
  const lines = [
    '[2026-01-01 10:00:00,000] ERROR Cannot store (mesosphere.marathon.Store:1)',
    error('No key'),
    error('No key'),
  ]
  await shell.run('logs', shell.file('a.log', lines.join('\n')), '--format', 'json')
  expect(JSON.parse(shell.out)).toMatchObject({ cause: null, unexplained: [{ file: 'a.log', line: 1 }, { line: 2 }] })
})

it('quotes an unknown warning, and a trouble that ended', async () => {
  const lines = ['Timed out waiting to connect to ZooKeeper', 'Elected as the leading master!', error('Odd clock', 'W')]
  await shell.run('logs', shell.file('a.log', lines.join('\n')))
  expect(shell.out).toMatch(/since resolved: ZooKeeper.*\n1 warning was not understood.*“Odd clock”/)
})

it('keeps the end of a long command, and none of its variables', async () => {
  const run = `docker run -e KEY=hunter2 hunter2${' -e A=b'.repeat(2000)} shop`
  const line = error(
    `Failed to launch container: Failed to '${run}': exit status = 1 stderr = port is already allocated`,
  )
  await shell.run('logs', shell.file('a.log', [line, error('Cannot log in with {"password": "hunter2"}')].join('\n')))
  expect(shell.out).toContain('port is already allocated”')
  expect(shell.out).not.toContain('hunter2')
})

const POST = [
  'It never starts. I send this to http://marathon.example.com:8080/v2/apps',
  '```json',
  '{ "id": "/shop",',
  '  "cmd": "sleep 1000", "contraints": [] }',
  '```',
  'The agent says:',
  ...AGENT_LOG,
].join('\n')

it('reads the log of a post, and names its app', async () => {
  expect(await shell.run('logs', shell.file('post.txt', POST))).toBe(0)
  expect(shell.out).toMatch(/line 8: “Terminating.*The document \/shop \(post\.txt, line 3/s)
})

it.each([['import'], ['app', '--check']])(
  '%s takes the app of a post, and tells what its log says',
  async (...words) => {
    expect(await shell.run(...words, shell.file('post.txt', POST))).toBe(0)
    expect(shell.problems.join('\n')).toMatch(/post\.txt:3\n.*has a log \(\/shop: the executor did not register/)
    expect(shell.problems.join()).toMatch(words.length > 1 ? /post\.txt:4: warning: \/contraints/ : /app\/contraints/)
  },
)
