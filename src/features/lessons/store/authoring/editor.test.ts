import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { loadLessons } from '#features/lessons/content/lessons/index.ts'
import { viewOfPart } from '#model/lesson/lessonView.ts'
import { parseLesson } from '#model/lesson/parse.ts'
import { describe, expect, it, vi } from 'vitest'
import { subjectsOf } from '#model/lesson/document.ts'
import { endLesson } from '../learning/lessonOpening.ts'
import { decodeFragment } from '#store/links/link.ts'
import { openLink } from '#store/links/openLink.ts'
import { openBuiltIn } from '#store/links/opening.ts'
import { linkOfLesson } from '#store/links/writeLink.ts'
import RELEASED from '#store/persistence/released.fixture.json' with { type: 'json' }
import { nearApp } from '#store/nearApp.fixture.ts'
import { memoryStorage } from '#store/persistence/memoryStorage.ts'
import { currentBranch } from '#store/session/session.ts'
import { deleteDraft, listDrafts } from './draftStorage.ts'
import { closeEditor, editLesson, openDraft, previewLesson, openLessonEditor } from './editorOpening.ts'
import { currentMomentAndView } from './editorRun.ts'
import { lessonEditorStore } from './editorState.ts'
import { changeLesson, undoOrRedoLesson } from './draftChanges.ts'
import {
  playableLesson,
  insertParts,
  movePart,
  removePart,
  withMomentAndView,
  withPart,
  withText,
} from './lessonEdits.ts'

function browserWith(entries = {}) {
  const kept = new Map<string, string>(Object.entries(entries))
  const storage = {
    getItem: (key) => kept.get(key) ?? null,
    setItem: (key, text) => void kept.set(key, text),
    removeItem: (key) => void kept.delete(key),
  }
  return { storage, entryStorage: memoryStorage() }
}

async function opened(browser = browserWith(), link = '#/s/first-app?v=1') {
  const { app, work } = nearApp(browser)
  await openLink(app.opener, link, { restore: true })
  work()
  const editor = lessonEditorStore(app)
  const stored = async () => (await editor.allSaved, listDrafts(browser.entryStorage))
  return { app, work, browser, stored, lesson: () => editor.getState().draft?.lesson }
}

async function writing(browser = browserWith()) {
  const page = await opened(browser)
  await openLessonEditor(page.app)
  changeLesson(page.app, (lesson) => insertParts(lesson, 0, [{ moment: { ordinal: 50 }, text: 'One' }]), { part: 0 })
  return page
}

const crash = (app) => app.intents.act({ do: 'crashMaster' }, 'Crash')
const type = (app, text) => changeLesson(app, (lesson) => withPart(lesson, 0, { text }), { field: 'text' })

it.each(['flow', 'overview'])('a part that is written in the view %s keeps that view', async (figure) => {
  const { app } = await opened(browserWith(), `#/s/first-app?v=1&view=${figure}`)
  expect(currentMomentAndView(app.store.getState()).view).toEqual({ figure })
})

describe('a draft', () => {
  it('is stored from its first change on, and found again by its run', async () => {
    const first = await opened()
    await openLessonEditor(first.app)
    expect(await first.stored()).toEqual([])
    const { stored, browser } = await writing(first.browser)
    expect(await stored()).toHaveLength(1)
    const later = await opened(browser)
    await openLessonEditor(later.app)
    expect(later.lesson().parts).toMatchObject([{ text: 'One' }])
  })

  it('undoes the typing in one field as one step, and redoes it', async () => {
    const { app, lesson, stored } = await writing()
    for (const text of ['T', 'Tw', 'Two']) type(app, text)
    undoOrRedoLesson(app, 'undo')
    expect(lesson().parts[0].text).toBe('One')
    undoOrRedoLesson(app, 'redo')
    expect((await stored())[0].lesson.parts[0].text).toBe('Two')
  })

  it('is kept in both versions if two tabs change it', async () => {
    const one = await writing()
    const [draft] = await one.stored()
    const other = await opened(one.browser)
    await openDraft(other.app, draft, null)
    type(one.app, 'First tab')
    await one.stored()
    for (const text of ['Second', 'Second tab']) {
      type(other.app, text)
      await other.stored()
    }
    expect((await other.stored()).map(({ lesson }) => lesson.parts[0].text).toSorted()).toEqual([
      'First tab',
      'Second tab',
    ])
  })

  it('says so if it cannot be stored', async () => {
    const browser = browserWith()
    const { app } = await writing({
      ...browser,
      entryStorage: { ...browser.entryStorage, change: () => Promise.reject(new Error('no')) },
    })
    await lessonEditorStore(app).allSaved
    expect(lessonEditorStore(app).getState().saving).toBe('failed')
  })

  it('takes over what the author does to the run, but not what is done in a preview', async () => {
    const { app, work, lesson } = await writing()
    previewLesson(app, playableLesson(lesson()), 0)
    work()
    crash(app)
    endLesson(app)
    await vi.waitFor(() => expect(lessonEditorStore(app).getState().run).toBe('scenario'))
    expect(lesson().scenario).toEqual(FIRST_APP)
    expect(currentBranch(app.store.getState()).document).toEqual(FIRST_APP)
    crash(app)
    expect(lesson().scenario.actions).toContainEqual(expect.objectContaining({ do: 'crashMaster' }))
  })

  it('stays as it is when another scenario opens', async () => {
    const { app, stored } = await writing()
    await openLink(app.opener, '#/s/two-frameworks?v=1', { restore: false })
    expect(app.panels.getState().editor).toBe(null)
    expect((await stored())[0].lesson.scenario).toEqual(FIRST_APP)
  })
})

describe('a part that is moved to an earlier moment', () => {
  const row = (ordinal) => ({ kind: 'row', ordinal })
  const AGENT = { kind: 'agent', id: 'agent-1' }
  const generated = ['title', 'subject', 'showsResult']
  const lesson = { parts: [{ moment: { ordinal: 90 }, title: 'Late', subject: row(9), showsResult: true, generated }] }
  const shown = { moment: { ordinal: 20 }, title: 'Early', subject: row(20), generated }

  it.each([
    ['renews what the editor filled in', { text: 'Mine' }, ['Early', row(20), undefined]],
    ['keeps an edited headline', { title: 'Mine' }, ['Mine', row(20), undefined]],
    ['keeps a picked subject', { subject: AGENT }, ['Early', AGENT, undefined]],
    ['keeps a result that the author asked for', { showsResult: true }, ['Early', row(20), true]],
    ['drops a picked row that comes later', { subject: row(80) }, ['Early', row(20), undefined]],
    ['keeps everything of a stored lesson', { generated: undefined }, ['Late', row(9), true]],
  ])('%s', (_, edit, expected) => {
    const [part] = withMomentAndView(withPart(lesson, 0, edit), 0, shown).parts
    expect([part.title, ...subjectsOf(part), part.showsResult]).toEqual(expected)
  })
})

describe('a stored storyboard', () => {
  async function released() {
    const page = await opened(browserWith(RELEASED), '')
    page.app.intents.switchBranch('b1')
    return page
  }

  it('opens as a lesson with its pictures, captions and scenario, once', async () => {
    const { app, lesson, stored } = await released()
    const { frames, document } = currentBranch(app.store.getState())
    await openLessonEditor(app)
    const picture = { z: frames[0].z, width: 868, height: 362 }
    expect(lesson().parts).toEqual([{ moment: { ordinal: 170, atMs: 6000 }, title: 'The agent is gone', picture }])
    expect(lesson().scenario).toBe(document)
    expect(parseLesson(playableLesson(lesson())).ok).toBe(true)
    type(app, 'Mine')
    closeEditor(app)
    await openLessonEditor(app)
    expect(lesson().parts[0]).toMatchObject({ text: 'Mine', picture })
    expect(await stored()).toHaveLength(1)
  })

  it('brings along the title, note and question that were typed for its link', async () => {
    const { app, lesson } = await released()
    app.intents.setDraft('briefing', JSON.stringify({ title: 'Lost', note: 'Watch', question: 'Why?', until: '180' }))
    await openLessonEditor(app)
    expect(lesson()).toMatchObject({
      title: 'Lost',
      parts: [
        { title: 'The agent is gone', text: 'Watch' },
        { moment: { ordinal: 180 }, question: { text: 'Why?' } },
      ],
    })
  })

  it('does not come back after its lesson was deleted', async () => {
    const { app, browser, lesson, stored } = await released()
    await openLessonEditor(app)
    await deleteDraft(browser.entryStorage, (await stored())[0].id)
    closeEditor(app)
    await openLessonEditor(app)
    expect(lesson().parts).toEqual([])
  })
})

describe('any lesson', () => {
  it('passes through the editor and a link without loss', { tags: 'long' }, async () => {
    const { app, lesson } = await opened()
    for (const { id, ...original } of await loadLessons()) {
      await editLesson(app, { id, ...original }, {})
      const link = await decodeFragment(await linkOfLesson(playableLesson(lesson()), true))
      expect(link.lesson?.source, id).toEqual(original)
    }
  })

  it('keeps the other language of an edited text', () => {
    expect(withText({ en: 'One', zh: '一' }, 'en', 'Two')).toEqual({ en: 'Two', zh: '一' })
  })

  it('keeps the views and moments that its parts inherit when they are moved or removed', () => {
    const parts = [{ view: { depth: 2 }, moment: { ordinal: 5 } }, { text: 'Inherits' }]
    const lesson = { view: { figure: 'sequence' }, parts }
    for (const after of [movePart(lesson, 1, -1), removePart(lesson, 0)]) {
      expect(viewOfPart(after, 0)).toEqual({ figure: 'sequence', depth: 2 })
      expect(after.parts[0]).toMatchObject({ text: 'Inherits', moment: { ordinal: 5 } })
    }
  })

  it('loses only its blank optional fields when it is finished', () => {
    const question = { text: 'Why?', answers: [{ text: '', correct: true }, { text: ' ' }], explanation: '' }
    const draft = {
      version: 1,
      kind: 'lesson',
      title: '',
      scenario: FIRST_APP,
      parts: [{ title: '', text: 'One', question }],
    }
    expect(playableLesson(draft).parts).toEqual([{ text: 'One', question: { text: 'Why?' } }])
    expect(parseLesson(playableLesson(draft)).ok).toBe(true)
  })

  it('keeps the text of a callout that has no title', () => {
    const callouts = [
      { lane: 'master', title: '', text: 'It makes offers.' },
      { lane: 'client', title: ' ' },
    ]
    const { parts } = playableLesson({ title: 'A', parts: [{ callouts }] })
    expect(parts[0].callouts).toEqual([{ lane: 'master', title: 'It makes offers.' }])
  })
})

describe('a draft whose scenario is still loading', () => {
  const SLOW = { version: 1, kind: 'lesson', title: 'slow', scenario: { ...FIRST_APP, seed: 99 }, parts: [] } as const

  it('gives way to a scenario that is opened later', async () => {
    const { app, lesson } = await opened()
    await Promise.all([editLesson(app, SLOW, {}), openBuiltIn(app.opener, 'playground')])
    expect([app.store.getState().base, app.panels.getState().editor, lesson()]).toEqual(['playground', null, undefined])
  })

  it('gives way to a later draft for the open scenario', async () => {
    const { app, lesson } = await opened()
    await Promise.all([
      editLesson(app, SLOW, {}),
      editLesson(app, { ...SLOW, title: 'later', scenario: FIRST_APP }, {}),
    ])
    expect([lesson()?.title, currentBranch(app.store.getState()).document]).toEqual(['later', FIRST_APP])
  })
})
