import { expect, it } from 'vitest'
import { act, cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { runOf } from './diagram.fixture.ts'
import type { DiagramRow } from './types.ts'

const { rows, trace } = runOf(
  cluster([submit(10_000, { id: '/web' }), act(20_000, 'destroyApp', { app: '/web' })], 25_000),
)
const colorOf = ({ colorOwner }: DiagramRow): string => colorOwner?.app ?? colorOwner?.framework ?? 'grey'

it('gives the Overview’s rows the phase, colour and block of their kind', () => {
  const styleOf = (kind: string) =>
    new Set(
      rows({ figure: 'overview' })
        .filter(({ events }) => events?.kind === kind)
        .map((row) => `${row.phase} ${colorOf(row)} ${row.block ?? '-'}`),
    )
  const kinds = ['subscribe', 'action', 'revive', 'offer', 'accept', 'decline', 'launch', 'status', 'kill']
  expect(kinds.map((kind) => [...styleOf(kind)].join(', '))).toEqual([
    'connect grey -',
    'request /web task, request /web -',
    'request grey -',
    'offer marathon offer',
    'decision /web task',
    'decision grey -',
    'launch /web task',
    'status /web -',
    'other grey -',
  ])
})

it.each([
  ['offerCallback', 'message marathon'],
  ['ResourceOffersMessage', 'message marathon'],
  ['ACCEPT', 'message /web'],
  ['DECLINE', 'decline grey'],
  ['StatusUpdateMessage', 'status /web'],
  ['ACKNOWLEDGE', 'message grey'],
  ['KILL', 'message grey'],
])('draws %s at Wire as: %s', (name, style) => {
  const all = rows({ figure: 'sequence', depth: 3, follow: { kind: 'all' } })
  const named = all.filter(({ hops, records }) => hops.length > 0 && trace.nameAt(records[0]) === name)
  expect(new Set(named.map((row) => `${row.shape} ${colorOf(row)}`))).toEqual(new Set([style]))
})

it('labels a message that a lesson adds to the Overview in plain words', () => {
  const sent = [...Array(trace.count).keys()].find(
    (i) => trace.typeOf(i) === 'sent' && trace.nameAt(i) === 'ACKNOWLEDGE',
  )
  const row = rows({ figure: 'overview', revealed: [sent] }).find(({ records }) => records.includes(sent))
  expect(row).toMatchObject({ label: 'acknowledge update: “starting”', phase: 'status' })
})

it('says when a decline is about the old version of an app', () => {
  const update = act(20_000, 'updateApp', { app: { id: '/big', cpus: 1 }, force: true })
  const run = runOf(cluster([submit(10_000, { id: '/big', cpus: 60 }), update], 30_000))
  const declines = run.rows({ figure: 'sequence', depth: 1 }).filter(({ label }) => label.includes('needs 60 CPUs'))
  const versions = declines.map(({ atMs, label }) => `${atMs > 20_000} ${label.includes('the old version of /big')}`)
  expect(new Set(versions)).toEqual(new Set(['false false', 'true true']))
})
