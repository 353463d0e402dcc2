import { expect, it } from 'vitest'
import { gameProcess } from '#content/scenarios/bcs.ts'
import { act, cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { stepThrough } from '../steps/steps.fixture.ts'
import { rowText, runOf, WORDS } from './diagram.fixture.ts'
import type { DiagramRow, RowSpan } from './types.ts'

const MESSAGES = { depth: 1, followsOne: true } as const
const INSIDE = { depth: 2 } as const
const nginx = (more = {}, type = 'DOCKER') =>
  submit(10_000, { id: '/web', instances: 2, container: { type, docker: { image: 'nginx' } }, ...more })
const container = (name: string) => ({ name, resources: { cpus: 1, mem: 64 }, image: { kind: 'DOCKER', id: name } })
const pod = { id: '/pair', containers: [container('main'), container('side')] }
const slowToStop = submit(1000, { id: '/web', instances: 2, cmd: "trap '' TERM; sleep 1000" })

const spanText = ({ lane, label, exit, bar }: RowSpan): string[] =>
  exit ? [`× ${lane} ${exit} ${label}`.trim()] : bar && label ? [`▮ ${lane}: ${label}`] : []

const textOf = (rows: readonly DiagramRow[]): string =>
  rows
    .flatMap((row) => [
      ...(row.startsPhase ? [`# ${row.phase}`] : []),
      rowText(row) + (row.creates ? ` ▭ ${row.creates}` : ''),
      ...row.spans.flatMap(spanText),
    ])
    .join('\n')
    .replaceAll('\u00a0', ' ')

function lastChapter(document: unknown) {
  const run = runOf(document)
  const body = (view, cursor = run.end) => {
    const model = run.diagram(view)
    return model.bodyAt(model.defaultChapterAt(cursor), cursor)
  }
  const rows = (view, cursor = run.end) => body(view, cursor).slice(0, Infinity)
  return { ...run, body, rows, text: (view, cursor = run.end) => textOf(rows(view, cursor)) }
}

const docker = lastChapter(cluster([nginx()], 20_000))

it.each([
  ['a Docker launch', cluster([nginx()], 20_000), INSIDE],
  ['a failed pull', cluster([nginx({ env: { MESOSCOPE_PULL: 'fail' } })], 19_000), MESSAGES],
  ['a pod', cluster([act(10_000, 'request', { method: 'POST', path: '/v2/pods', body: pod })], 20_000), MESSAGES],
  ['a slow kill', cluster([slowToStop, act(20_000, 'scaleApp', { app: '/web', instances: 1 })], 26_000), INSIDE],
  ['a BCS launch', 'bcs-launch', MESSAGES],
  ['a BCS stop', 'bcs-stop', INSIDE],
])('shows who starts whom, and what takes the time, in %s', (_, document, view) => {
  expect(lastChapter(document).text(view)).toMatchSnapshot()
})

it('draws a shared pull once, and names it before it has ended', () => {
  const view = { depth: 1, follow: { kind: 'all' } }
  expect(docker.text(view).match(/docker pull nginx · /g)).toHaveLength(1)
  const cursor = docker.trace.ordinalAt(12_000)
  expect(docker.text(view, cursor).match(/docker pull.*/g)).toEqual(['docker pull nginx'])
  expect(docker.rows(view, cursor).at(-1).spans).toHaveLength(1)
})

it.each([
  ['PULL', /^The image pull on agent-\d fails after/],
  ['FETCH', /^Fetching files on agent-\d fails after/],
])('says that a %s fails, unless an exercise hides the cause', (step, headline) => {
  const app = nginx({ fetch: [{ uri: 'https://example.org/a.tgz' }], env: { [`MESOSCOPE_${step}`]: 'fail' } })
  const run = runOf(cluster([app], 22_000))
  const headlines = (words) => stepThrough(run, MESSAGES, words).map((stop) => stop.step.headline)
  expect(headlines(WORDS)).toContainEqual(expect.stringMatching(headline))
  expect(headlines({ ...WORDS, hidesCauses: true })).not.toContainEqual(expect.stringMatching(headline))
})

it('places a pull between its steps, also after a reconciliation', () => {
  const pull = stepThrough(runOf(cluster([nginx()], 20_000)), MESSAGES, WORDS).find(({ row }) => row.workMs)
  expect(JSON.stringify(pull.step)).toContain('between steps 7 and 8')
})

it('gives each status update its own bar at Wire', () => {
  const states = docker.text({ depth: 3 }).match(/(?<=waits for the acknowledgement of )\w+(?= · \d+ ms)/g)
  expect(states).toEqual(['TASK_STARTING', 'TASK_RUNNING'])
})

it('has no docker commands in a Mesos container', () => {
  const text = lastChapter(cluster([nginx({}, 'MESOS')], 20_000)).text(INSIDE)
  expect(text).toMatch(/pulls nginx · [^]*▭ mesos-executor[^]*fork/)
  expect(text).not.toContain('docker')
})

it('marks the exit of a crashed process as unplanned, but not that of its executor', () => {
  const run = runOf(cluster([submit(1000, { id: '/web', cmd: 'sleep 5; exit 1' })], 19_000))
  const exits = textOf(run.rows({ ...INSIDE, follow: { kind: 'all' } })).match(/× \w+ \w*planned/g)
  expect(exits).toEqual(['× task unplanned', '× executor planned'])
})

it('does not call an executor gone above its last call', () => {
  const run = lastChapter(cluster([slowToStop, act(20_000, 'scaleApp', { app: '/web', instances: 1 })], 26_000))
  const marks = run.rows(INSIDE).flatMap((row) => row.marks ?? [])
  expect(marks.filter(({ state }) => state === 'gone')).toMatchObject([{ hidesText: true }])
})

it('ends a lifeline in red when its host loses power', () => {
  const run = runOf(cluster([nginx({ instances: 1 }), { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }], 21_000))
  expect(textOf(run.rows(MESSAGES))).toContain('× executor unplanned')
})

it('draws the download of a package on the lifeline of the BCS daemon', () => {
  const action = {
    atMs: 5000,
    do: 'submitProcess',
    framework: 'bcs',
    process: gameProcess({ simulate: { cached: false } }),
  }
  const run = lastChapter({ ...cluster([action], 30_000), frameworks: [{ id: 'bcs', kind: 'bcs' }] })
  expect(run.text(INSIDE)).toMatch(/daemon\) downloads the package · [^]*daemon\) unpacks the package · /)
})

it.each([INSIDE, { depth: 3 }])('skips the asides with Next, but shows a selected or current message: %o', (depth) => {
  const asides = docker.rows(depth).filter(({ fold }) => fold?.isAside)
  expect(asides).toHaveLength(depth === INSIDE ? 4 : 5)
  const { nextStop } = docker.diagram(depth)
  const visited = []
  for (let stop = nextStop(-1); stop; stop = nextStop(stop.ordinal)) {
    const body = docker.body(depth, stop.ordinal)
    visited.push(...body.slice(body.newest, body.newest + 1)[0].records)
  }
  const open = asides.map(({ fold }) => fold.ordinal)
  for (const record of asides.flatMap(({ records }) => records)) {
    expect(visited).not.toContain(record)
    const arrival = Math.max(record, docker.trace.outcomeOrdinal[record])
    const views = [{ revealed: [record] }, { open }].map((view) => docker.body({ ...depth, ...view }))
    for (const body of [...views, docker.body(depth, arrival)]) {
      const [row] = body.slice(body.indexOf(record), Infinity)
      expect([row.records, row.fold]).toEqual([[record], undefined])
    }
  }
})

it.each(['loseNext', 'delayNext'])('keeps a message of an aside visible after %s', (fault) => {
  const action = { atMs: 9000, do: fault, from: 'marathon', to: 'master', name: 'RECONCILE' }
  const run = runOf(cluster([{ ...action, ...(fault === 'delayNext' && { byMs: 300 }) }, nginx()], 20_000))
  expect(textOf(run.rows(MESSAGES))).toMatch(/RECONCILE.* !(?:lost|delayed)/)
})

it('keeps the declines while an instance is waiting for resources', () => {
  const run = runOf(cluster([submit(10_000, { id: '/web', instances: 4, cpus: 3 })], 14_000))
  expect(textOf(run.rows(MESSAGES))).toMatch(/DECLINE.*needs 3/)
})
