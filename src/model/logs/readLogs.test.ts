import { LOGS_TEXTS } from '#content/locales/features/logs.ts'
import { wordsFor } from '#content/locales/words.ts'
import { captionOf, logChapters } from '#derive/logs/cases.ts'
import { logRows } from '#derive/logs/rows.ts'
import fc from 'fast-check'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { LogCollector } from './collector.ts'
import { AGENT_LOG, F, glog, marathon, MASTER_LOG, status, T } from './logs.fixture.ts'
import { looksLikeLog } from './matchLine.ts'
import { readLogs } from './readLogs.ts'

const say = wordsFor('en', LOGS_TEXTS).t

function report(...files) {
  const collector = new LogCollector()
  files.forEach((text, k) => collector.addFile(`${k}.log`)([text].flat().join('\n'), true))
  return collector.report()
}
const essence = ({ tasks, cause }) => [
  cause,
  tasks.map(({ id, updates, last }) => [id, updates.map((u) => u.state), last]),
]
const input = (bytes, name = 'a.log') => ({
  name,
  size: bytes.length,
  isInside: false,
  bytes: async (from, to) => bytes.subarray(from, to),
})
const described = (state, message) => marathon(`Received status update for task ${T}: ${state} (${message})`)

describe('a line alone names its trouble', () => {
  it.each([
    ['no-leader', 'Timed out waiting to connect to ZooKeeper. Forcing ZooKeeper session (sessionId=0) expiration'],
    ['scheduler-refused', "Refusing subscription of framework 'shop' at s@10.0.0.2:1: Role 'x' is not present"],
    ['agent-start-failed', 'EXIT with status 1: Failed to perform recovery: Incompatible agent info detected.'],
    ['agent-start-failed', 'Failed to initialize systemd: no runtime directory'],
    [
      'insufficient-resources',
      'Offer [O1]. Considering unreserved resources. Not all basic resources satisfied: cpus NOT SATISFIED (8.0 > 2.0)',
    ],
    ['insufficient-resources', 'Offer [O1]. cpu not in offer'],
    ['insufficient-resources', 'No matching offer for /shop (need cpus=9.0)'],
    ['constraint-unmet', 'Offer [O1]. Constraints for run spec [/shop] not satisfied.'],
    ['constraint-unmet', 'Offer [O1]. Constraints for app [/shop] not satisfied.'],
    ['port-unavailable', "Offer [O1]. Couldn't find host port 80 (of 80) in any offered range for run spec [/shop]"],
    ['port-unavailable', 'Offer [O1]. Insufficient ports in offer for run spec [/shop]'],
    ['backoff', 'Task launch delay for [/shop - 2026-01-01T00:00:00Z] is set to 4 seconds'],
    ['backoff', 'Task launch delay for [/shop] changed from [1 seconds] to [2 seconds].'],
    ['stale-offer', "ACCEPT call used invalid offers '[ O1 ]': Offer O1 is no longer valid"],
    [
      'invalid-task',
      `Sending status update TASK_ERROR for task ${T} of framework ${F} 'Task uses more resources than available'`,
    ],
    [
      'image-pull-failed',
      `Container 'c' for executor '${T}' of framework ${F} failed to start: Failed to run 'docker -H unix:///d.sock pull shop:9': exited with status 1`,
    ],
    ['image-pull-failed', "failed to start: Failed to 'docker pull shop': exit status = exited with status 1"],
    ['image-pull-failed', "failed to start: Failed to perform 'curl': curl: (6) Could not resolve host"],
    ['fetch-failed', "failed to start: Failed to fetch URIs for container 'c': exit status 256"],
    ['fetch-failed', "EXIT with status 1: Failed to fetch 'https://example.com/a.tgz': Error downloading resource"],
    ['fetch-failed', 'Failed to fetch: https://example.com/a.tgz'],
    ['fetch-failed', 'Failed to run mesos-fetcher: it exited'],
    ['container-start-failed', 'failed to start: None of the enabled containerizers (mesos) could create a container'],
    ['executor-timeout', `Terminating executor '${T}' of framework ${F} because it did not register within 1mins`],
    ['executor-timeout', `Terminating executor ''${T}' of framework ${F}' because it did not register within 1mins`],
    ['executor-exited', `Executor 'own' of framework ${F} exited with status 127`],
    ['staging-timeout', `Should kill: task [${T}] was staged 301s ago and has not yet started`],
    ['update-unacknowledged', `Resending task status update ${status('RUNNING')}`],
    ['command-failed', 'Command exited with status 3 (pid: 88)'],
    ['command-failed', 'Docker container run error: Container exited on error: exited with status 125'],
    ['out-of-memory', 'Memory limit exceeded: Requested: 96MB Maximum Used: 96MB'],
    ['out-of-memory', 'kernel: Memory cgroup out of memory: Kill process 7 (node) score 999 or sacrifice child'],
    ['health-check-failed', `Detected unhealthy instance [${T}] of app [/shop] version [v] on host [h]`],
    ['health-check-failed', `HTTP health check for task '${T}' failed 3 times consecutively`],
    ['health-check-failed', `Received health result: [Unhealthy(${T},2026,timeout)]`],
    ['health-check-failed', `Task [${T}] for app [/shop] was killed for failing too many health checks`],
    ['agent-lost', 'Marking agent S1 (node-1) unreachable: health check timed out'],
    ['agent-lost', `Sending status update ${status('LOST')} 'Slave node-1 removed'`],
    ['scheduler-gone', `Framework failover timeout, removing framework ${F} (shop)`],
    ['kill-unanswered', `No kill ack received for instance [${T}], retrying (3 attempts so far)`],
    ['task-failed', `Received status update for task ${T}: TASK_FAILED (disk quota reached)`],
    ['reason-not-logged', `Forwarding status update ${status('FAILED')}`],
  ])('%s: %s', (cause, line) => {
    for (const text of [line, glog('slave', line)]) {
      expect(looksLikeLog(text)).toBe(true)
      const found = report(text)
      expect([found.cause, found.evidence[0].line.line]).toEqual([cause, 1])
      const [chapter] = logChapters(say, found)
      expect(captionOf(say, found, chapter.cases[0]).sentences.join(' ')).toMatch(
        /^0\.log, line 1: “.+”.* Look next at /,
      )
    }
  })
})

it.each([
  [
    'an offer that was too small before the launch',
    [marathon('Offer [O1]. Not all basic resources satisfied: cpus NOT SATISFIED'), described('TASK_RUNNING', '')],
  ],
  ['a kill', [described('TASK_KILLED', 'Container exited with status 137')]],
  ['a command that exits with 0', [described('TASK_FINISHED', 'Command exited with status 0')]],
  [
    'an executor that is killed after its task',
    [`Handling status update ${status('FINISHED')}`, `Executor '${T}' of framework ${F} exited with status 1`],
  ],
  ['ZooKeeper that comes back', ['Timed out waiting to connect to ZooKeeper', 'Elected as the leading master!']],
  ['a driver that has just begun', ['Attempting to register without authentication']],
])('finds no trouble in %s', (_, lines) => expect(report(lines).cause).toBeNull())

it('blames the constraint, not the "insufficient resources" that follow it', () => {
  const lines = [
    'Constraints for run spec [/shop] not satisfied.',
    'Insufficient resources for [/shop] (need cpus=1.0',
  ].map(marathon)
  expect(report(lines).findings.map(({ cause }) => cause)).toEqual(['constraint-unmet'])
})

it('orders the steps of two logs by cause, and leaves those without a line pale', () => {
  const found = report(AGENT_LOG, MASTER_LOG)
  const [one] = logChapters(say, found)[0].cases
  const rows = logRows(say, one).map(
    ({ label, hops }) => `${hops.map(({ step, fate }) => `${step} ${fate}`).join()}|${label}`,
  )
  expect(rows.slice(3)).toEqual([
    '4 unseen|run /shop (no line)',
    '5 arrived|offers · 12:00:00.000',
    '6 arrived|accepts · 12:00:00.000',
    '7 arrived|launch /shop · 10:00:00.000',
    '8 lost|start /shop · 10:01:00.000',
    '|the executor did not register in time · 10:01:00.000',
    '10 arrived,11 arrived,12 unseen|TASK_FAILED · 12:01:00.000',
  ])
  expect(captionOf(say, found, one).headline).toBe(
    'The launch stopped at step 8: the executor did not register in time.',
  )
})

it('says "last seen" where no line states a failure', () => {
  const found = report(AGENT_LOG.slice(0, 1))
  expect(captionOf(say, found, logChapters(say, found)[0].cases[0]).headline).toBe(
    '/shop was last seen at step 7 of 12.',
  )
})

describe('logs as people have them', () => {
  const clean = essence(report(AGENT_LOG))
  const words = (line) => line.match(/\S.{0,70}(?=\s|$)/g).join('\n')
  const FRAMES = [
    (line) => `Jan  1 10:00:00 node-1 mesos-agent[7]: ${line}`,
    (line) => `\u001B[36magent_1  |\u001B[0m ${line}`,
    (line, k) => `agent.log:${k}:${line}`,
    (line) => `    ${line}`,
    (line) => `> ${line}`,
  ]

  it('gives the same result for any prefix, wrapping, line end and size of pieces', () => {
    const wrapping = fc.oneof(fc.constant(null), fc.constant('words'), fc.constantFrom(72, 80, 100, 120, 132))
    fc.assert(
      fc.property(
        fc.subarray(FRAMES),
        wrapping,
        fc.constantFrom('\n', '\r\n', '\r'),
        fc.integer({ min: 1, max: 500 }),
        (frames, wrap, end, size) => {
          const framed = AGENT_LOG.map((line, k) => frames.reduce((text, frame) => frame(text, k), line))
          // A terminal shows no colour codes.
          const shown =
            wrap === null ? framed : framed.map((line) => line.replaceAll('\u001B[36m', '').replaceAll('\u001B[0m', ''))
          const lines = shown.map((line) =>
            wrap === null
              ? line
              : wrap === 'words'
                ? words(line)
                : line.match(new RegExp(`.{1,${wrap}}`, 'g')).join('\n'),
          )
          const text = ['```', ...lines, '```', ''].join('\n').replaceAll('\n', end)
          const collector = new LogCollector()
          const write = collector.addFile('a')
          for (let at = 0; at < text.length; at += size) write(text.slice(at, at + size), false)
          write('', true)
          expect(essence(collector.report())).toEqual(clean)
        },
      ),
      { seed: 1, numRuns: 200 },
    )
  })

  it.each([
    ['gzip', (text) => gzipSync(text)],
    ['UTF-16', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
    ['Latin-1', (text) => Buffer.from(`München\n${text}`, 'latin1')],
    ['a line of 10 MB', (text) => Buffer.from(`${'Handling status update '.repeat(450_000)}\n${text}`)],
  ])('reads %s', async (_, saved) => {
    expect(essence((await readLogs([input(saved(AGENT_LOG.join('\n')))])).report)).toEqual(clean)
  })

  it('names a truncated gzip, and refuses a file past the limit without reading it', async () => {
    const huge = { ...input(Buffer.from('I0101'), 'huge.log'), size: 2 ** 31 }
    const { unreadable } = await readLogs([huge, input(gzipSync(AGENT_LOG.join('\n')).subarray(0, 90))])
    expect(unreadable.map(({ reason }) => reason.why)).toEqual(['tooLarge', 'damaged'])
  })

  it('reads any text without an error, and takes no document for a log', () => {
    const piece = fc.oneof(
      fc.string(),
      fc.constantFrom(...AGENT_LOG.flatMap((line) => line.split(' ')), '\n', '__proto__'),
    )
    fc.assert(
      fc.property(fc.array(piece, { maxLength: 80 }), (pieces) => {
        const { files } = report(pieces.join(' '))
        expect(files[0].understood).toBeLessThanOrEqual(files[0].lines)
      }),
      { seed: 1 },
    )
    for (const text of [
      '{"id":"/a","cmd":"echo Command exited with status 1",}',
      'id: /a\ncmd: echo Memory limit exceeded',
      'Dear team,\nit fails.',
    ])
      expect(looksLikeLog(text)).toBe(false)
  })
})
