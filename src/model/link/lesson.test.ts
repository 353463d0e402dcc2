import { toBase64url } from '#base/base64url.ts'
import * as fc from 'fast-check'
import { bytesOfText } from '#base/platform.ts'
import { describe, expect, it } from 'vitest'
import { parseLesson } from '../lesson/parse.ts'
import { withAction } from '../scenario/edit.ts'
import { decodeLink } from './decode.ts'
import { encodeLink } from './encode.ts'
import { FIRST_APP_THEN } from './links.fixture.ts'
import { deflate, inflate } from './platform.fixture.ts'

const LESSON = {
  version: 1,
  kind: 'lesson',
  title: '谁来决定？',
  scenario: FIRST_APP_THEN,
  parts: [
    { moment: { ordinal: 107 }, text: '<b>One</b>\ntwo & three #4' },
    { question: { text: 'Why?', answers: [{ text: 'Yes', correct: true }, { text: 'No' }] } },
  ],
}

const open = (link: string) => decodeLink(link, inflate, () => FIRST_APP_THEN)

async function linkOf(source, { document = FIRST_APP_THEN, part = 0 } = {}) {
  const base = { id: 'first-app', document: FIRST_APP_THEN }
  const link = await encodeLink({ document, base, lesson: { source, part } }, deflate)
  return link.ok ? link.value : link.error.code
}

const packed = async (text: string) => `#/s/first-app?v=1&l=${toBase64url(await deflate(bytesOfText(text)))}`

describe('a lesson in a link', () => {
  it('is restored unchanged, with its part', async () => {
    const link = await linkOf(LESSON, { part: 1 })
    expect(link).toMatch(/^#\/s\/first-app\?v=1&p=2&l=[\w%-]+$/)
    const { lesson, problems } = await open(link)
    expect({ lesson, problems }).toEqual({ lesson: { source: LESSON, part: 1 }, problems: [] })
  })

  it('opens from a link that an earlier build wrote', async () => {
    const { lesson } = await open(
      '#/s/first-app?v=1&p=2&l=q1YqSy0qzszPU7Iy1FEqySzJSVWyUvLPSVHSUSpILCopVrKKrlYqSa0oAQnnpSrV6sC5IeX5SrWxtQA',
    )
    expect(lesson).toMatchObject({ part: 1, source: { title: 'Old', parts: [{ text: 'One' }, { text: 'Two' }] } })
    expect(parseLesson(lesson?.source).ok).toBe(true)
  })

  it("keeps its own scenario beside the learner's edited run", async () => {
    const document = withAction(FIRST_APP_THEN, { do: 'crashMaster', atMs: 9000 })
    const { lesson, scenario } = await open(await linkOf(LESSON, { document }))
    expect(scenario?.document.actions).toContainEqual({ do: 'crashMaster', atMs: 9000 })
    expect(lesson?.source).toEqual(LESSON)
  })

  it('is named by its id if it is built in, and a packed one cannot claim an id', async () => {
    expect(await linkOf('quota', { part: 2 })).toBe('#/s/first-app?v=1&lesson=quota&p=3')
    expect((await open('#/s/first-app?v=1&lesson=quota&p=x')).lesson).toEqual({ source: 'quota', part: 0 })
    expect((await open(await packed('{"id":"quota"}'))).lesson?.source).not.toHaveProperty('id')
  })

  it('leaves out stored pictures', async () => {
    const parts = [{ text: 'One', picture: { z: 'AAAA', width: 1, height: 1 } }]
    expect((await open(await linkOf({ ...LESSON, parts }))).lesson?.source).toEqual({
      ...LESSON,
      parts: [{ text: 'One' }],
    })
  })

  it('is reported wherever it is cut off, and its scenario still opens', async () => {
    const link = await linkOf(LESSON)
    for (let end = link.indexOf('&l=') + 3; end < link.length; end += 1) {
      const { lesson, scenario, problems } = await open(link.slice(0, end))
      expect([lesson, scenario?.base, problems.map(({ code }) => code)]).toEqual([
        undefined,
        'first-app',
        ['lessonDamaged'],
      ])
    }
  })

  it('is refused if it is too large, packed or unpacked', async () => {
    for (const link of [`#/s/first-app?v=1&l=${'A'.repeat(90_000)}`, await packed(`"${' '.repeat(3_000_000)}"`)])
      expect((await open(link)).problems).toMatchObject([{ code: 'lessonTooLarge' }])
    expect(await linkOf({ ...LESSON, title: 'x'.repeat(3_000_000) })).toBe('lessonTooLarge')
  })

  it(
    'gives a lesson or a problem for any JSON',
    { tags: 'long' },
    async () =>
      await fc.assert(
        fc.property(fc.oneof(fc.jsonValue(), fc.record({ scenario: fc.jsonValue() })), async (value) => {
          const { lesson, problems } = await open(await packed(JSON.stringify(value)))
          expect(problems).toHaveLength(lesson ? 0 : 1)
          expect(parseLesson(lesson?.source).ok).toBe(false)
        }),
        { seed: 32, numRuns: 100 },
      ),
  )
})
