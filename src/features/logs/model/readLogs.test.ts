import { wordsFor } from '#content/locales/allLanguages.ts'
import { buildLogCaption, logChapters } from '#features/logs/narration/cases.ts'
import { logRows } from '#features/logs/views/rows.ts'
import * as fc from 'fast-check'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { LogCollector } from './collector.ts'
import { AGENT_LOG, F, marathon, MASTER_LOG, report, status, T } from './logs.fixture.ts'
import { looksLikeLog } from './looksLikeLog.ts'
import { readLogs } from './readLogs.ts'

const say = wordsFor('en', 'logs').t

const essence = ({ tasks, cause }) => [
  cause,
  tasks.map(({ id, updates, lastState }) => [id, updates.map((u) => u.state), lastState]),
]
const input = (bytes, name = 'a.log') => ({
  name,
  size: bytes.length,
  isInside: false,
  bytes: async (from, to) => bytes.subarray(from, to),
})
const described = (state, message) => marathon(`Received status update for task ${T}: ${state} (${message})`)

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
  ['a driver that has just begun', ['sched.cpp:341] No credentials provided. Attempting to register']],
  [
    'a kill that the old Docker executor reports as a failure',
    [
      `Got assigned task '${T}'`,
      `Asked to kill task ${T} of framework ${F}`,
      described('TASK_FAILED', 'Container exited with status 137'),
    ],
  ],
  [
    'a check that passes again',
    [
      described('TASK_RUNNING', ''),
      `Received health result: [Unhealthy(${T},v,timeout)]`,
      `Received health result: [Healthy(${T},v)]`,
    ],
  ],
  [
    'a scheduler that fails over',
    [`Framework ${F} (shop) at s@h disconnected`, `Processing DECLINE call for offers: [ O1 ] for framework ${F}`],
  ],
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
  expect(buildLogCaption(say, found, one).headline).toBe(
    'The launch stopped at step 8: the executor did not register in time.',
  )
})

it('says "last seen" where no line states a failure', () => {
  const found = report(AGENT_LOG.slice(0, 1))
  expect(buildLogCaption(say, found, logChapters(say, found)[0].cases[0]).headline).toBe(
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

  it('gives the same result for any prefix, wrapping, line end and size of pieces', async () => {
    const wrapping = fc.oneof(fc.constant(null), fc.constant('words'), fc.constantFrom(72, 80, 100, 120, 132))
    await fc.assert(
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
          const file = collector.addFile('a')
          for (let at = 0; at < text.length; at += size) file.write(text.slice(at, at + size))
          file.end()
          expect(essence(collector.report())).toEqual(clean)
        },
      ),
      { seed: 1, numRuns: 200 },
    )
  })

  it('joins a line that is broken anywhere in the words of its trouble', () => {
    const line = `Sending status update TASK_LOST for task job-1 of framework F1 'Task launched with invalid offers: O1'`
    const prose = `${'My scheduler loses jobs. '.repeat(6)}\n`
    for (let at = line.indexOf('Task launched') + 1; at < line.indexOf(': O1'); at += 1)
      expect(report([prose, line.slice(0, at), line.slice(at)]).cause, line.slice(at)).toBe('stale-offer')
  })

  it.each([
    ['no-break spaces and curly quotes', (text) => Buffer.from(text.replaceAll(' ', '\u00A0').replaceAll("'", '’'))],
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

  it('reads any text without an error, and takes no document for a log', async () => {
    const piece = fc.oneof(
      fc.string(),
      fc.constantFrom(...AGENT_LOG.flatMap((line) => line.split(' ')), '\n', '__proto__'),
    )
    await fc.assert(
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

it('numbers files of the same name', async () => {
  const { report: read } = await readLogs(['a', 'a (2)', 'a', 'a'].map((name) => input(Buffer.from('text'), name)))
  expect(read.files.map(({ name }) => name)).toEqual(['a', 'a (2)', 'a (3)', 'a (4)'])
})
