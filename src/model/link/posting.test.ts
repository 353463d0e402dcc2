/** Links in GitHub's Markdown, and in programs that take the rest of a sentence for a part of the link. */
import * as fc from 'fast-check'
import { marked } from 'marked'
import { describe, expect, it } from 'vitest'
import type { Lesson } from '../lesson/document.ts'
import { withAction } from '../scenario/edit.ts'
import { decodeLink } from './decode.ts'
import { encodeLink } from './encode.ts'
import { FIRST_APP_THEN } from './links.fixture.ts'
import { deflate, inflate } from './platform.fixture.ts'
import type { LinkParts } from './types.ts'

const PAGE = 'https://example.org/mesoscope/'
const BASE = { id: 'first-app', document: FIRST_APP_THEN }
const POSITION = { ordinal: 137, at: 3012, name: 'POST /v2/apps (1)', checksum: '0a1b2c3d' }
const SENTENCE_ENDS = ['', '.', ', and then', '!', '?', ':', ';', ').', '...', '。', '，请看第二步。', '）', '”', '？']

const open = (link: string) => decodeLink(link, inflate, () => FIRST_APP_THEN)
const crashedAt = (atMs: number) => withAction(FIRST_APP_THEN, { atMs, do: 'crashAgent', agent: 'agent-1' })

async function linkOf(parts: LinkParts): Promise<string> {
  const link = await encodeLink(parts, deflate)
  if (!link.ok) throw new Error(link.error.message)
  return PAGE + link.value
}

/** The address that a click on the first link opens, escaped as a browser does. */
function linkInMarkdown(markdown: string): string {
  const [, href = ''] = /href="([^"]*)"/.exec(marked.parse(markdown, { async: false })) ?? []
  return new URL(href.replaceAll('&amp;', '&')).href
}

const aText = fc.string({ unit: fc.constantFrom(...'ab1 _-~*.,:;!?()[]\'"&'), minLength: 1, maxLength: 6 })
const aDocument = fc.nat(1e6).map(crashedAt)
const aLesson = aText.map((title): Lesson => ({
  kind: 'lesson',
  version: 1,
  title,
  scenario: FIRST_APP_THEN,
  parts: [],
}))
const aLink: fc.Arbitrary<LinkParts> = fc.record(
  {
    document: fc.oneof(fc.constant(FIRST_APP_THEN), aDocument),
    base: fc.constantFrom(BASE, BASE, null),
    position: fc.constant(POSITION),
    view: fc.record(
      {
        lang: fc.constant('zh'),
        selection: aText.map((id) => `of:${id}`),
        markers: aText.map((name) => `3@9:${name}。`),
      },
      { requiredKeys: [] },
    ),
    compared: fc.option(fc.record({ document: aDocument, names: fc.tuple(aText, aText) }), { freq: 2 }),
    lesson: fc.option(fc.record({ source: fc.oneof(fc.constant('drf'), aLesson), part: fc.nat(2) }), { freq: 2 }),
  },
  { requiredKeys: ['document', 'base', 'position'] },
)

describe('a link in a sentence', () => {
  it('opens unchanged, whether Markdown removes the end of the sentence or it stays', { tags: 'long' }, async () => {
    await fc.assert(
      fc.property(aLink, fc.constantFrom(...SENTENCE_ENDS), async (parts, end) => {
        const link = await linkOf(parts)
        expect(link).toMatch(/[\da-z]$/i)
        expect(linkInMarkdown(`See ${link} for more.`)).toBe(link)
        const original = await open(link)
        expect(original).toMatchObject({ problems: [], view: parts.view ?? {}, position: POSITION })
        expect(await open(linkInMarkdown(`See ${link}${end}`))).toEqual(original)
        expect(await open(link + end.split(' ')[0])).toEqual(original)
      }),
      { numRuns: 200 },
    )
  })

  it.each(['#/s/first-app.', '#/s/first-app。', '#/s/first-app?v=1%E3%80%82', '#/s/first-app?'])(
    'opens as %s',
    async (link) => {
      expect(await open(link)).toEqual(await open('#/s/first-app?v=1'))
    },
  )

  it('opens unchanged if Chinese words follow it without a space', async () => {
    const ends = ['', '?v=1', '?v=1&at=37', '?v=1&depth=2', '?v=1&lang=zh', '?v=1&sel=ev:37', '?v=1&lesson=drf&p=2']
    ends.push('?v=1&panel=machines', '?v=1&panel=all-machines')
    const packed = await Promise.all([BASE, null].map((base) => linkOf({ document: crashedAt(5), base })))
    const links = [...ends.map((end) => `${PAGE}#/s/first-app${end}`), ...packed]
    const words = fc.string({ unit: fc.constantFrom(...'链接，a2。é') }).map((rest) => `这个${rest}`)
    await fc.assert(
      fc.property(fc.constantFrom(...links), words, async (link, rest) => {
        for (const posted of [link + rest, new URL(link + rest).href])
          expect(await open(posted)).toEqual(await open(link))
      }),
    )
  })

  it.each(['&amp;', '&amp;amp;', '&amp%3B'])('opens unchanged if its & has become %s', async (escaped) => {
    const link = await linkOf({
      document: crashedAt(5),
      base: BASE,
      position: POSITION,
      view: { markers: '3@9:&amp;' },
    })
    expect(await open(link.replaceAll('&', escaped))).toEqual(await open(link))
  })

  it('keeps a Chinese name at its end', async () => {
    expect((await open('#/s/first-app?v=1&sel=of:task:任务')).view.selection).toBe('of:task:任务')
  })

  it('keeps the punctuation of a text at its end', async () => {
    expect((await open('#/s/first-app?v=1&ask=Why?')).briefing?.question).toBe('Why?')
    expect((await open('#/s/first-app?v=1&m=3@9:Done!')).view.markers).toBe('3@9:Done!')
  })
})

it('restores the final underscore that Markdown has dropped from a link of an earlier release', async () => {
  const link = `${PAGE}#/s/first-app?v=1&x=FchNCsIwEAbQq8i3HqgtIjo7D-AJShbTJMVB80MnRaT07tLd443jmdCJb1qygcYN0p4GHob7lRAKGLZOSdujVhDmRVL8luUNRpJF2qtkEKRW8AYNYHRhAsGnw_aJsZ40z5q1_Y6uq4F7QooJ3A83gmZrkn008GXfnXN_`
  const posted = linkInMarkdown(`See ${link} for more.`)
  expect(posted).toBe(link.slice(0, -1))
  expect(await open(posted)).toEqual({ ...(await open(link)), problems: [] })
})
