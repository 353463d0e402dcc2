import { describe, expect, it } from 'vitest'
import { allEffectsOf, causeChainOf } from './causality.ts'
import { lostAcknowledgements, type Query, queryMatcher, unansweredOffers } from './select.ts'
import { firstApp, SCENARIO, Story } from '#facts/trace/trace.fixture.ts'

describe('search', () => {
  const story = new Story()
  story.pass('client', 'marathon', 'POST /v2/apps', 2, { body: { app: { id: '/web', cpus: 2 } } })
  story.pass('driver:marathon', 'master', 'DECLINE', 2, { body: { offerIds: ['O1'] } })
  story.pass(
    'execdriver:web.instance-00000000-0000-1000-8000-000000000000._app.1@agent-1',
    'agent-1',
    'StatusUpdateMessage',
    2,
  )
  story.lose('master', 'agent-1', 'StatusUpdateAcknowledgementMessage', { depth: 3 })
  const trace = story.into()
  const find = (query: Query) =>
    [...Array(trace.count).keys()].filter(queryMatcher({ trace, scenario: SCENARIO }, query))

  it('finds text in names and bodies', () => {
    expect(find({ text: 'decline' })).toEqual([2, 3])
    expect(find({ text: 'o1' })).toEqual([2])
  })

  it('filters by kind, lane, type and app together', () => {
    expect(find({ kinds: ['decline'], types: ['sent'] })).toEqual([2])
    expect(find({ lanes: ['agent-1'], types: ['sent'] })).toEqual([4, 6])
    expect(find({ app: '/web' })).toEqual([0, 4, 5])
    expect(find({ kinds: ['fault'] })).toEqual([7])
  })

  it('finds a field by its value, however deep', () => {
    expect(find({ field: 'cpus=2' })).toEqual([0])
    expect(find({ field: 'cpus=3' })).toEqual([])
  })

  it('finds acknowledgements that never arrived', () => {
    expect(lostAcknowledgements(trace)).toEqual([6])
  })

  it('finds unanswered offers', () => {
    const open = new Story()
    open.allocation('batch')
    open.offer('O1', 'agent-1')
    const sent = open.send('master', 'driver:marathon', 'ResourceOffersMessage', 3, {
      body: { offers: [{ id: 'O1' }] },
    })
    open.wait(3).end(sent, 'delivered', { from: 'master', to: 'driver:marathon', name: 'ResourceOffersMessage' })
    open.pass('driver:marathon', 'master', 'DECLINE', 2)
    open.offer('O1', 'agent-1', 'declined')
    const held = open.into()
    expect(unansweredOffers(held, 2)).toEqual([sent])
    expect(unansweredOffers(held, held.count - 1)).toEqual([])
  })
})

describe('causes', () => {
  const trace = firstApp(0).into()
  const sentOf = (name: string): number =>
    [...Array(trace.count).keys()].find(
      (i) => trace.typeOf(i) === 'sent' && trace.text(trace.name[i] as number) === name,
    ) ?? -1

  it('are found from a message back to its origin', () => {
    expect(causeChainOf(trace, sentOf('RunTaskMessage'))).toEqual(expect.arrayContaining([sentOf('ACCEPT')]))
  })

  it('are found from a message to its effects', () => {
    expect(allEffectsOf(trace, sentOf('ACCEPT'), trace.count)).toContain(sentOf('RunTaskMessage'))
  })
})
