import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parseLesson } from '../lesson/parse.ts'
import { MAX_BRIEFING_LENGTHS, readBriefing, sanitizeLinkText } from './briefing.ts'
import { briefingLesson } from './briefingLesson.ts'
import { decodeLink } from './decode.ts'
import { FIRST_APP_THEN } from './links.fixture.ts'
import { inflate } from './platform.fixture.ts'
import type { LinkBriefing, DecodedLink } from './types.ts'

const BRIEFING: LinkBriefing = {
  title: 'Who decides?',
  note: 'Watch messages 2 and 3.\nThen say it in one sentence.',
  question: '调度器为什么拒绝？',
  until: { ordinal: 240, at: 9004, name: 'OFFERS', checksum: null },
}

function open(link: string): Promise<DecodedLink> {
  return decodeLink(link, inflate, () => FIRST_APP_THEN)
}

describe('the briefing in a link', () => {
  it('is read from readable keys', async () => {
    const { title, note, question } = BRIEFING
    const link = encodeURI(`#/s/first-app?v=1&title=${title}&note=${note}&ask=${question}&to=240@9004:OFFERS`)
    expect(await open(link)).toMatchObject({ briefing: BRIEFING, problems: [] })
  })

  it('may be written by hand, each key alone', async () => {
    const opened = await open('#/s/first-app?v=1&at=100&to=240&ask=Why?')
    expect(opened.briefing).toEqual({
      title: '',
      note: '',
      question: 'Why?',
      until: { ordinal: 240, at: -1, name: '', checksum: null },
    })
    expect((await open('#/s/first-app?v=1&at=100')).briefing).toBeUndefined()
    expect((await open('#/s/first-app?v=1&to=soon&title=')).briefing).toBeUndefined()
  })

  it('loses invisible characters and excess length, and keeps markup as text', () => {
    expect(sanitizeLinkText('a\u202Eb\u0000c', 9)).toBe('a b c')
    expect(sanitizeLinkText('one\r\ntwo', 9)).toBe('one two')
    expect(sanitizeLinkText('one\r\ntwo', 9, true)).toBe('one\ntwo')
    expect(sanitizeLinkText('😀'.repeat(9), 3)).toBe('😀😀😀')
    expect(readBriefing({ title: '<img src=x onerror=alert(1)>' })?.title).toBe('<img src=x onerror=alert(1)>')
    expect(readBriefing({ note: 'x'.repeat(9999) })?.note).toHaveLength(MAX_BRIEFING_LENGTHS.note)
  })

  it('is a valid lesson, whatever its texts', async () => {
    const words = fc.string({ unit: 'binary', maxLength: 400 })
    await fc.assert(
      fc.property(words, words, words, (title, note, ask) => {
        const briefing = readBriefing({ title, note, ask, to: '9' })
        expect(parseLesson(briefingLesson(briefing, null, FIRST_APP_THEN)).ok).toBe(true)
      }),
      { numRuns: 30 },
    )
  })
})
