import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { SECRET_APP } from '#model/secrets/secrets.fixture.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { confirmReload, markUnsaved, warnOfUnsavedWork } from '#store/persistence/unsavedWork.ts'
import { afterEach, expect, it, vi } from 'vitest'
import { fileName } from './files.ts'
import { runFileName } from './savePicture.ts'
import { runAsWebPage, saveWebPage } from './webPage.ts'

const TEMPLATE = '<html><meta name="mesoscope-link" content="" /></html>'

afterEach(() => vi.unstubAllGlobals())

const SECRET = { ...FIRST_APP, actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app: SECRET_APP }] }

it.each([
  ['has everything', { documents: [FIRST_APP] }, true],
  ['replaces a value', { documents: [FIRST_APP, SECRET] }, false],
  ['includes the original values', { documents: [SECRET], includesSecrets: true }, true],
  ['leaves out the speaker notes', { documents: [FIRST_APP], omitsNotes: true }, false],
])('a web page that %s', async (_, contents, countsAsSaved) => {
  const { store } = nearApp().app
  const click = vi.fn()
  vi.stubGlobal('fetch', async () => new Response(TEMPLATE))
  vi.stubGlobal('document', { createElement: () => ({ click }) })
  const browser = { addEventListener: () => undefined, confirm: () => false }
  warnOfUnsavedWork(store, browser)
  markUnsaved(store, 'draft')
  const page = { fileName: 'a.html', createFragment: async () => '#/s/first-app', work: ['draft'], ...contents }
  expect(await saveWebPage(store, page)).toBe('saved')
  expect(click).toHaveBeenCalledOnce()
  expect(confirmReload(store, browser)).toBe(countsAsSaved)
})

it.each([
  ['The fourth API!', 'the-fourth-api'],
  ['主机故障：第 2 课', '主机故障-第-2-课'],
  ['../Café\u202E', 'café'],
  ['?', 'scenario'],
  ['𠮷'.repeat(100), '𠮷'.repeat(60)],
])('names a file after the title %s', (title, name) => {
  expect(fileName(title)).toBe(name)
})

it('names a saved page after its title', () => {
  const { app } = nearApp()
  app.intents.openDocument(FIRST_APP, { name: '', base: null })
  const page = runAsWebPage(app, app.store.getState(), null, false, { title: '/db was down for 82 s' })
  expect(page.fileName).toBe('db-was-down-for-82-s.html')
})

it('names a learner’s file after the challenge, and not like the task', () => {
  const { app } = nearApp()
  app.intents.openDocument(FIRST_APP, { name: '', base: null })
  app.panels.setState({ lesson: { title: 'The fourth API', scenario: FIRST_APP, parts: [{ goal: {} }] }, part: 0 })
  expect(runFileName(app, 'html')).toBe('the-fourth-api.html')
  app.intents.edit(SECRET, '', 'b0')
  expect(runFileName(app, 'html')).toBe('the-fourth-api-solution.html')
})
