// @vitest-environment happy-dom
import { EditorView } from 'codemirror'
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { historyOf } from '#facts/history/history.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { closeDialog, openDialog } from '#store/session/openPanels.ts'
import { useOpenPanels, useSession, useWords, WordsContext } from '../../../widgets/context.ts'
import { fill, renderInApp } from '../../../render.fixture.tsx'
import { Editor } from './Editor.tsx'

const showJson = () => fireEvent.click(screen.getByRole('radio', { name: 'JSON' }))

it('keeps invalid input in the form with its reason, and does not run it', { tags: 'long' }, async () => {
  const { user, branch } = await renderInApp(<Editor about={null} />)
  const before = branch().document
  const id = screen.getAllByRole<HTMLInputElement>('textbox', { name: 'ID' })[0]
  const [valid, markup] = [id.value, '<img src=x onerror=alert(1)>']
  const enter = async (text: string) => {
    await user.click(id)
    fill(id, text)
    await user.tab()
  }
  await enter(markup)
  expect(screen.getByRole('alert').textContent).toContain('/agents/0/id')
  expect(id.value).toBe(markup)
  expect(screen.getByRole('dialog').querySelector('img')).toBe(null)
  expect(branch().document).toBe(before)
  await enter(valid)
  expect(screen.queryByRole('alert')).toBe(null)
})

it('reports errors in Chinese, while programs get them in English', { tags: 'long' }, async () => {
  const { app } = await renderInApp(<Editor about={null} />, { lang: 'zh', link: '#/s/first-app?v=1&lang=zh' })
  showJson()
  const code = EditorView.findFromDOM(screen.getByRole('dialog'))
  act(() => code.dispatch({ changes: { from: code.state.doc.length, insert: 'x' } }))
  const firstError = () => screen.getAllByRole('listitem')[0].textContent
  await waitFor(() => expect(firstError()).toMatch(/第 \d+ 行第 \d+ 列.*应为文本结尾/))
  await expect(app.page.load({ version: 1, agents: [] })).rejects.toThrow('/frameworks: this key is missing')
})

const codeView = () => EditorView.findFromDOM(screen.getByRole('dialog'))

it('keeps the edited text when the language changes', { tags: 'long' }, async () => {
  const zh = makeWords('zh', await loadDictionary('zh'))
  function Translated() {
    const words = { en: useWords(), zh }[useSession(({ lang }) => lang)]
    return (
      <WordsContext value={words}>
        <Editor />
      </WordsContext>
    )
  }
  const { app } = await renderInApp(<Translated />)
  showJson()
  await act(async () => codeView().dispatch({ changes: { from: 0, insert: 'x' } }))
  await act(async () => app.intents.setLang('zh'))
  expect(codeView().state.sliceDoc(0, 2)).toBe('x{')
})

const replaceCode = (insert: string) =>
  act(async () => codeView().dispatch({ changes: { from: 0, to: codeView().state.doc.length, insert } }))

it('runs a pending edit of the JSON when it is closed', { tags: 'long' }, async () => {
  const { branch } = await renderInApp(<Editor />)
  showJson()
  await replaceCode(JSON.stringify({ ...branch().document, title: 'Mine' }))
  cleanup()
  expect(branch().document.title).toBe('Mine')
})

it('recognizes an app, and converts it to a scenario', { tags: 'long' }, async () => {
  const { branch } = await renderInApp(<Editor />)
  showJson()
  await replaceCode('{"id": "/web", "cmd": "sleep 600", }')
  fireEvent.click(await screen.findByText(TEXTS.en.import['mend.clean']))
  const convert = await screen.findByText(TEXTS.en.editor.makeScenario)
  expect(screen.getByRole('dialog').textContent).toContain(TEXTS.en.editor.isApps)
  fireEvent.click(convert)
  await waitFor(() => expect(JSON.stringify(branch().document)).toContain('"public_ip"'))
})

it('does not apply a pending edit to a run that has been opened since', { tags: 'long' }, async () => {
  const { app, branch } = await renderInApp(<Editor />)
  showJson()
  act(() => codeView().dispatch({ changes: { from: 0, insert: ' ' } }))
  act(() => void openScenarioInput(app.opener, { ...branch().document, seed: 99 }))
  cleanup() // Closing the editor runs what is pending.
  expect(branch().document.seed).toBe(99)
})

function enterAll(values: Readonly<Record<string, number | string>>, parent: HTMLElement = document.body): void {
  for (const [label, value] of Object.entries(values)) {
    const field = within(parent).getByLabelText<HTMLInputElement>(label)
    fill(field, String(value))
    fireEvent.blur(field)
  }
}

it('takes times in seconds, and says why it refuses a text', async () => {
  const { branch } = await renderInApp(<Editor />, { link: '#/s/playground?v=1' })
  fireEvent.click(screen.getByText('More'))
  enterAll({
    'Offer timeout, s': 1.5,
    'Shortest image pull, s': 90,
    'Time between pings, s': 'soon',
  })
  expect(screen.getByRole('alert').textContent).toContain('Enter a number')
  cleanup()
  expect(branch().document.master).toEqual({ offerTimeoutMs: 1500 })
  expect(branch().document.agents[0].imagePullMs).toEqual([90_000, 90_000])
})

// A team is its number of tasks, and the CPUs and GB of one.
it.each([
  {
    cpus: 18,
    gb: 36,
    teams: [
      [20, 2, 8],
      [20, 6, 2],
    ],
    split: [3, 2],
    order: 'ABABA',
  },
  {
    cpus: 10,
    gb: 20,
    teams: [
      [20, 3, 2],
      [20, 1, 5],
    ],
    split: [2, 3],
    order: 'ABBAB',
  },
  {
    cpus: 10,
    gb: 20,
    teams: [20, 26, 40, 50].map((count) => [count, 0.1, 0.125]),
    split: [20, 26, 27, 27],
    order: 'ABCDA',
  },
])(
  'gives the textbook’s $split for a DRF exercise entered in the form',
  { tags: 'long', timeout: 60_000 },
  async ({ cpus, gb, teams, split, order }) => {
    const { branch } = await renderInApp(<Editor />, { link: '#/s/fair-shares?v=1' })
    enterAll({ CPUs: cpus, 'Memory, MB': gb * 1024 })
    for (const [k, [count, taskCpus, taskGb]] of teams.entries()) {
      if (k >= 2) fireEvent.click(screen.getByText('Add a team'))
      const row = screen.getByLabelText(['analytics', 'builds', 'team-3', 'team-4'][k])
      enterAll({ ID: 'ABCD'[k], Tasks: count, 'CPUs per task': taskCpus, 'MB per task': taskGb * 1024 }, row)
    }
    cleanup()
    const launches = historyOf(overviewOfRun(branch().document)).tasks.map(({ framework }) => framework)
    expect(teams.map((_, k) => launches.filter((id) => id === 'ABCD'[k]).length)).toEqual(split)
    expect(launches.slice(0, 5).join('')).toBe(order)
  },
)

it('shows a long list of agents in parts', { tags: 'long', timeout: 60_000 }, async () => {
  const { app } = await renderInApp(<Editor />)
  const agents = Array.from({ length: 30 }, (_, n) => ({ id: `host${n}` }))
  act(() => void openScenarioInput(app.opener, { version: 1, agents, frameworks: [{ id: 'm', kind: 'marathon' }] }))
  fireEvent.click(screen.getByText('Show more (9 hidden)'))
  expect(document.querySelectorAll('[data-agent-row]')).toHaveLength(30)
})

const LATER = { do: 'submitApp', framework: 'marathon', app: { id: '/later', cmd: 'sleep 9' } }

/** Leaves a draft with another seed and a syntax error, does `meanwhile`, and corrects the error in a reopened editor. */
async function correctOldDraft(meanwhile) {
  function Closable() {
    return useOpenPanels(({ dialog }) => dialog) ? <Editor /> : null
  }
  const { app, branch } = await renderInApp(<Closable />, { link: '#/s/playground?v=1' })
  const replaceText = (insert) =>
    act(() => codeView().dispatch({ changes: { from: 0, to: codeView().state.doc.length, insert } }))
  const text = JSON.stringify({ ...branch().document, seed: 77 })
  act(() => openDialog(app.panels, 'editor'))
  showJson()
  replaceText(`${text}x`)
  act(() => closeDialog(app.panels))
  act(() => void meanwhile(app.intents, branch().document))
  act(() => openDialog(app.panels, 'editor'))
  replaceText(text)
  act(() => closeDialog(app.panels))
  return app.store.getState()
}

it('merges a corrected draft with the work done since', async () => {
  const { branches, current, drafts } = await correctOldDraft((intents) => intents.act(LATER, 'later'))
  expect(branches[current].document).toMatchObject({ seed: 77, actions: [LATER] })
  expect(drafts).toEqual({})
})

it('gives a corrected draft its own branch if it conflicts with the work done since', async () => {
  const { branches } = await correctOldDraft((intents, document) => intents.edit({ ...document, seed: 78 }, '', null))
  expect(Object.values(branches).map(({ document }) => document.seed)).toEqual([78, 77])
})

it('keeps the draft of a branch that is shown while the editor is open', async () => {
  const { app } = await renderInApp(<Editor />, { link: '#/s/playground?v=1' })
  act(() => app.intents.branchHere('copy'))
  act(() => void app.intents.act(LATER, 'later'))
  act(() => app.intents.setDraft('editor b0', '{ unfinished'))
  act(() => app.intents.switchBranch('b0'))
  expect(app.store.getState().drafts).toEqual({ 'editor b0': '{ unfinished' })
})

it('keeps a refused value while the JSON is shown', async () => {
  await renderInApp(<Editor />, { link: '#/s/playground?v=1' })
  enterAll({ CPUs: 'many' })
  showJson()
  fireEvent.click(screen.getByRole('radio', { name: 'Form' }))
  expect(screen.getByLabelText<HTMLInputElement>('CPUs').value).toBe('many')
  expect(screen.getByRole('alert').textContent).toContain('Enter a number')
})
