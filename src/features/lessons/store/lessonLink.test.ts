import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { DEMO } from '#features/lessons/content/lessons/demo.ts'
import { findPartPositions } from '#features/lessons/views/lessonProgress.ts'
import { parseLesson } from '#model/lesson/parse.ts'
import { applyPatch, makePatch } from '#model/patch.ts'
import { withAction } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { describe, expect, it, vi } from 'vitest'
import { decodeFragment } from '#store/links/link.ts'
import { openLink } from '#store/links/openLink.ts'
import { lessonForAddressBar, lessonForSharedLink } from '#store/links/playingLesson.ts'
import { addressBarFragment, linkOfLesson } from '#store/links/writeLink.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { isLessonText, playLessonFile } from './lessonLink.ts'
import RELEASED_LINKS from './releasedLinks.fixture.json'

const submit = (id, password) => ({
  do: 'submitApp',
  framework: 'marathon',
  app: { id, cmd: 'sleep 1000', env: { PASSWORD: password } },
})
const lessonOf = (parts, scenario = PLAYGROUND) => ({ version: 1, kind: 'lesson', title: 'Mine', scenario, parts })

/** Opens a link and waits for its lesson or its notice. */
async function opened(link: string, { stopsAtNotice = true, until = (_panels) => true } = {}) {
  const { app, work } = nearApp()
  await openLink(app.opener, link, { restore: false })
  await vi.waitFor(
    () => {
      work()
      const { lesson, isSeekingPart } = app.panels.getState()
      expect(until(app.panels.getState())).toBe(true)
      expect((lesson !== null && !isSeekingPart) || (stopsAtNotice && app.store.getState().notices.length > 0)).toBe(
        true,
      )
    },
    { timeout: 60_000 },
  )
  return { ...app.store.getState(), ...app.panels.getState() }
}

describe('a link with a title, a note and a question', () => {
  it('plays as a lesson, at its moment and in its view', async () => {
    const { lesson, cursor, view, selection } = await opened(
      '#/s/first-app?v=1&at=62&depth=2&sel=ev:60&to=107&title=Who&note=Watch&ask=Why',
    )
    expect(lesson.title).toBe('Who')
    expect(lesson.parts).toEqual([
      { moment: { ordinal: 62 }, text: 'Watch' },
      { moment: { ordinal: 107 }, question: { text: 'Why' } },
    ])
    expect([cursor.ordinal, view.figure, view.depth, selection]).toEqual([
      62,
      'sequence',
      2,
      { kind: 'record', ordinal: 60, showsResult: true },
    ])
  })

  it.each(['title=Who', 'note=Watch', 'ask=Why', 'to=107'])('is a valid lesson with only %s', async (key) => {
    expect(parseLesson((await opened(`#/s/first-app?v=1&${key}`)).lesson).ok).toBe(true)
  })
})

describe('a lesson in a link or a file', () => {
  // The playground opens at 10 s, so its cursor has no record until the worker has simulated that far.
  it.each(['worker', 'network'])('opens at its moment with a slow %s', async (slow) => {
    const { app, work } = nearApp()
    const link = await linkOfLesson(
      lessonOf([{ moment: { atMs: 93_000 } }], withAction(PLAYGROUND, { ...submit('/web', ''), atMs: 11_000 })),
      true,
    )
    await openLink(app.opener, link, { restore: false })
    if (slow === 'network') work()
    await vi.waitFor(() => expect(app.panels.getState().lesson).not.toBeNull(), { timeout: 60_000 })
    await vi.waitFor(() => {
      work()
      expect(app.panels.getState().isSeekingPart).toBe(false)
    })
    expect(app.store.getState().cursor.at).toBe(93_000)
  })

  it('lists its errors, and does not play', async () => {
    const { lesson, notices } = await opened(await linkOfLesson(lessonOf([{ text: 'x'.repeat(5000) }]), true))
    expect(lesson).toBe(null)
    expect(notices).toMatchObject([{ key: 'notice.link.lesson', details: [{ path: '/parts/0/text' }] }])
  })

  it('is reported if its link is cut off', async () => {
    const link = await linkOfLesson(lessonOf([{ text: 'One' }]), true)
    expect((await opened(link.slice(0, -20))).notices).toMatchObject([{ key: 'notice.link.lessonDamaged' }])
  })

  it('is shared without its speaker notes, which only the own address keeps', async () => {
    const parts = [{ text: 'Why?', notes: 'Because.' }]
    const panels = await opened(await linkOfLesson(lessonOf(parts), true))
    expect(lessonForSharedLink(panels).source.parts).toEqual([{ text: 'Why?' }])
    expect(lessonForAddressBar(panels).source.parts).toEqual(parts)
  })

  it('reports an unknown id', async () => {
    expect((await opened('#/s/first-app?v=1&lesson=gone')).notices).toMatchObject([
      { key: 'notice.link.unknownLesson' },
    ])
  })

  it('is recognized in a file that was cut off, but not in the label of an app', async () => {
    const cut = JSON.stringify(lessonOf([{ text: 'One' }])).slice(0, 90)
    expect([cut, '{"id":"/web","labels":{"kind":"lesson"}}'].map(isLessonText)).toEqual([true, false])
    const { app } = nearApp()
    await playLessonFile(app, cut, 'mine.json')
    expect(app.store.getState().notices).toMatchObject([{ key: 'notice.import.lesson', params: { name: 'mine.json' } }])
  })
})

describe('secrets in a lesson', () => {
  const scenario = withAction(PLAYGROUND, { ...submit('/db', 'in-scenario'), atMs: 11_000 })
  const change = makePatch(scenario, withAction(scenario, { ...submit('/fix', 'in-solution'), atMs: 12_000 }))
  const parts = [
    { task: { text: 'Do', event: { type: 'action' }, solution: submit('/task', 'in-task') } },
    { question: { text: 'Which?', answers: [{ text: 'This', actions: [submit('/answer', 'in-answer')] }] } },
    { goal: { conditions: [{ kind: 'deployed', app: '/fix' }], solution: { text: 'So', change } } },
  ]
  const SECRETS = /in-(scenario|solution|task|answer)/g

  it('are replaced in its scenario, tasks, answers and solutions, which still apply', async () => {
    const link = await decodeFragment(await linkOfLesson(lessonOf(parts, scenario), false))
    expect(JSON.stringify(link).match(SECRETS)).toBe(null)
    const { value } = parseLesson(link.lesson.source)
    expect(parseScenario(applyPatch(value.scenario, value.parts[2].goal.solution.change).value).ok).toBe(true)
  })

  it('are included on request', async () => {
    const { lesson } = await decodeFragment(await linkOfLesson(lessonOf(parts, scenario), true))
    expect(new Set(JSON.stringify(lesson).match(SECRETS)).size).toBe(4)
  })

  it('stay out of the address', async () => {
    const { app } = nearApp()
    await openLink(app.opener, '#/s/playground?v=1', { restore: false })
    const address = (own) => addressBarFragment(app.store.getState(), { source: lessonOf(own), part: 0 })
    expect(await address(parts.slice(0, 1))).toMatch(/^#\/kept\//)
    expect(await address([{ text: 'Harmless', notes: 'The answer is B' }])).toMatch(/^#\/kept\//)
    expect(await address([{ text: 'Harmless' }])).toMatch(/&l=/)
  })
})

it('addresses a lesson that is too large for a link by its workspace, except in an embedded page', async () => {
  const { app } = nearApp()
  await openLink(app.opener, '#/s/playground?v=1', { restore: false })
  const text = Array.from({ length: 30_000 }, (_, n) => Math.sin(n)).join(' ')
  const address = (embed) =>
    addressBarFragment({ ...app.store.getState(), embed }, { source: lessonOf([{ text }]), part: 0 })
  expect(await address(false)).toMatch(/^#\/kept\//)
  expect(await address(true)).toBeNull()
})

it.each(RELEASED_LINKS)('opens a link of $release at the moment of part $part of $id', async ({ id, part, link }) => {
  const shown = await opened(link, { stopsAtNotice: false })
  expect([shown.lesson.id, shown.part + 1]).toEqual([id, part])
  const { stop } = findPartPositions(shown.lesson, shown.branches[shown.current].trace)[shown.part]
  expect(shown.cursor.ordinal).toBe(stop.ordinal)
})

it('names a built-in lesson in the address, and opens its ending again', async () => {
  const page = await opened(`${await linkOfLesson({ ...DEMO, id: undefined }, true)}&p=${DEMO.parts.length}`)
  const address = await addressBarFragment(page, lessonForAddressBar({ ...page, lesson: DEMO, isAtEnding: true }))
  expect(address).toContain('lesson=demo')
  const { lesson, part } = await opened(address, { until: ({ isAtEnding }) => isAtEnding })
  expect([lesson, part]).toEqual([DEMO, DEMO.parts.length - 1])
})
