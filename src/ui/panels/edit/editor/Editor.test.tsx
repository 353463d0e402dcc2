// @vitest-environment happy-dom
import { EditorView } from 'codemirror'
import { act, cleanup, screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { useSession, useWords, WordsContext } from '../../../widgets/context.ts'
import { fill, renderInApp } from '../../../render.fixture.tsx'
import { Editor } from './Editor.tsx'

it('keeps invalid input in the form with its reason, and does not run it', async () => {
  const { user, branch } = await renderInApp(<Editor about={null} />)
  const before = branch().document
  await user.click(screen.getByRole('radio', { name: 'Form' }))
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

it('reports errors in Chinese, while programs get them in English', async () => {
  const { app } = await renderInApp(<Editor about={null} />, { lang: 'zh', link: '#/s/first-app?v=1&lang=zh' })
  const code = EditorView.findFromDOM(screen.getByRole('dialog'))
  act(() => code.dispatch({ changes: { from: code.state.doc.length, insert: 'x' } }))
  const firstError = () => screen.getAllByRole('listitem')[0].textContent
  await waitFor(() => expect(firstError()).toMatch(/第 \d+ 行第 \d+ 列.*应为文本结尾/))
  await expect(app.page.load({ version: 1, agents: [] })).rejects.toThrow('/frameworks: this key is missing')
})

const codeView = () => EditorView.findFromDOM(screen.getByRole('dialog'))

it('keeps the edited text when the language changes', async () => {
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
  await act(async () => codeView().dispatch({ changes: { from: 0, insert: 'x' } }))
  await act(async () => app.intents.setLang('zh'))
  expect(codeView().state.sliceDoc(0, 2)).toBe('x{')
})

it('does not apply a pending edit to a run that has been opened since', async () => {
  const { app, branch } = await renderInApp(<Editor />)
  act(() => codeView().dispatch({ changes: { from: 0, insert: ' ' } }))
  act(() => void openScenarioInput(app.opener, { ...branch().document, seed: 99 }))
  cleanup() // Closing the editor runs what is pending.
  expect(branch().document.seed).toBe(99)
})
