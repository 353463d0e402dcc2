import { describe, expect, it } from 'vitest'
import { presetRecords, toggleSearchFilter, parseSearchText } from './query.ts'
import { declinedOffers, firstApp, Story } from '#facts/trace/trace.fixture.ts'

describe('the text of the search field', () => {
  it('consists of words and named filters', () => {
    expect(parseSearchText('Offer kind:decline lane:master app:/web refuseSeconds=5 is:lostAck')).toEqual({
      words: ['offer'],
      query: { kinds: ['decline'], lanes: ['master'], app: '/web', field: 'refuseSeconds=5' },
      presets: ['lostAck'],
    })
  })

  it('is treated as a word if it is not a filter', () => {
    expect(parseSearchText('kind:nothing is:maybe POST /v2/apps a:b ==')).toEqual({
      words: ['kind:nothing', 'is:maybe', 'post', '/v2/apps', 'a:b', '=='],
      query: {},
      presets: [],
    })
  })

  it('gets or loses a filter when it is toggled', () => {
    expect(toggleSearchFilter('offer', 'kind:offer')).toBe('offer kind:offer')
    expect(toggleSearchFilter('offer kind:offer', 'kind:offer')).toBe('offer')
  })
})

describe('presets for faults', () => {
  it('find unanswered offers at a moment', () => {
    const story = new Story()
    declinedOffers(story, 0, 5000)
    story.offer('late', 'agent-1')
    const sent = story.send('master', 'driver:marathon', 'ResourceOffersMessage', 3, {
      body: { offers: [{ id: 'late' }] },
    })
    const trace = story.into()
    expect(presetRecords(trace, 'unanswered', trace.count - 1)).toEqual([sent])
    expect(presetRecords(trace, 'unanswered', sent - 1)).toEqual([])
  })

  it('find lost acknowledgements', () => {
    const story = firstApp(0)
    const lost = story.lose('driver:marathon', 'master', 'ACKNOWLEDGE', { depth: 3 })
    const trace = story.into()
    expect(presetRecords(trace, 'lostAck', 0)).toEqual([trace.link[lost]])
  })
})
