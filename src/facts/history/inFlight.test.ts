import { expect, it } from 'vitest'
import { OVERVIEW, playground, submit, WEB } from '#views/contents/contents.fixture.ts'

const SUBMIT = submit({ ...WEB, instances: 1 })
const NETWORK = { network: { latencyMs: [5, 5] } }
const { trace: plain } = playground([SUBMIT], 12_000, NETWORK)

function sentAt(name: string): number {
  const isWanted = (i: number) =>
    plain.typeOf(i) === 'sent' && plain.nameAt(i) === name && !plain.fromAt(i).startsWith('exec')
  return plain.at[plain.type.findIndex((_, i) => isWanted(i))]
}

it.each([
  ['RunTaskMessage', { do: 'crashMaster' }, 'The launch'],
  ['ACCEPT', { do: 'crashScheduler', framework: 'marathon' }, 'The accept'],
  ['StatusUpdateMessage', { do: 'powerOff', agent: 'agent-1' }, 'The status update'],
])('says that %s was on its way at %j', (name, fault, subject) => {
  const run = playground([SUBMIT, { ...fault, atMs: sentAt(name) + 2 }], 12_000, NETWORK)
  const end = run.trace.count - 1
  const remarked = (view) =>
    run
      .diagram(view)
      .chaptersAt(end)
      .flatMap(({ id }) => run.rows(view, end, id))
      .filter(({ remark }) => remark === 'already on its way')
  expect(remarked(OVERVIEW).map(({ caption }) => caption.headline)).toContain(`${subject} was already on its way`)
  expect(remarked({ depth: 1 }).length).toBeGreaterThan(0)
})
