import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { decodeLink } from './decode.ts'
import { MAX_INTRO_LENGTH, withIntro } from './intro.ts'
import { FIRST_APP_THEN } from './links.fixture.ts'
import { inflate } from './platform.fixture.ts'

const LINK = '#/s/first-app?v=1&at=240&view=overview'
const open = (link: string) => decodeLink(link, inflate, () => FIRST_APP_THEN)
const anyText = fc.string({ unit: 'binary', maxLength: 400, size: 'max' })

async function expectSameRun(link: string) {
  const { intro, ...run } = await open(link)
  expect(run).toEqual(await open(LINK))
  for (const text of [intro?.title ?? '', intro?.headline ?? '', intro?.note ?? '']) {
    expect([...text].length).toBeLessThanOrEqual(MAX_INTRO_LENGTH)
    expect(text).not.toMatch(/[\p{Cc}\u202A-\u202E\u2066-\u2069\uFFFD]/u)
  }
  return intro
}

describe('the title, the headline and the note of a link', () => {
  it('arrive as they were written', async () => {
    const words = {
      title: '<i>Tuesday</i> & 周二_',
      headline: '/web 中断了 86 秒',
      above: 'After agent-1 lost power',
      note: '<b>50% & more</b> #3 🙂',
    }
    expect(await expectSameRun(withIntro(LINK, words))).toEqual(words)
  })

  it('are left out if they are empty, and never come last', () => {
    expect(withIntro(LINK, { title: ' ', headline: '', note: ' ' })).toBe(LINK)
    expect(withIntro('#/s/first-app?v=1', { note: 'Hi' })).toBe('#/s/first-app?say=SGk&v=1')
  })

  it('are ignored in a link with a lesson', async () => {
    for (const key of ['lesson=twelve-steps', 'l=AAAA', 'title=A', 'note=A', 'ask=A'])
      expect((await open(withIntro(`${LINK}&${key}`, { headline: 'The answer', note: 'Hi' }))).intro).toBeUndefined()
  })

  it('are cut and cleaned, whatever the sender writes', async () =>
    await fc.assert(
      fc.property(anyText, anyText, anyText, async (headline, above, note) => {
        const intro = await expectSameRun(withIntro(LINK, { title: note, headline, above, note }))
        expect(intro?.isNoteDamaged).toBeUndefined()
      }),
      { seed: 1 },
    ))

  it('never keep the run from opening, however they are damaged', () => {
    const bytes = fc.uint8Array({ maxLength: 2000, size: 'max' }).map((data) => Buffer.from(data).toString('base64url'))
    const punctuation = fc.string({ unit: fc.constantFrom(...'%#?=/+ .-_AE4\n，') })
    const value = fc.oneof(bytes, punctuation, anyText).map((text) => text.replaceAll('&', ''))
    return fc.assert(
      fc.property(value, value, fc.boolean(), async (h, say, isLast) => {
        const pairs = `name=${say}&h=${h}&say=${say}`
        await expectSameRun(isLast ? `${LINK}&${pairs}` : LINK.replace('&view', () => `&${pairs}&view`))
      }),
      { seed: 1, numRuns: 300 },
    )
  })

  it('are cut if they are too long, and a damaged note is marked', async () => {
    const long = Buffer.from('长'.repeat(100_000)).toString('base64url')
    expect(await expectSameRun(`${LINK}&say=${long}`)).toMatchObject({ note: '长'.repeat(MAX_INTRO_LENGTH) })
    expect(await expectSameRun(`${LINK}&say=%E4`)).toMatchObject({ note: '', isNoteDamaged: true })
  })
})
