// @vitest-environment happy-dom
import { EditorView } from 'codemirror'
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { fill, renderInApp } from '../../../render.fixture.tsx'
import { Editor } from './Editor.tsx'

it('keeps invalid input in the form with its reason, and does not run it', async () => {
  const { user, branch } = await renderInApp(<Editor about={null} />)
  const before = branch().document
  await user.click(screen.getByRole('radio', { name: 'Form' }))
  const resources = screen.getByRole<HTMLInputElement>('textbox', { name: 'Resources' })
  const [valid, markup] = [resources.value, 'cpus:<img src=x onerror=alert(1)>']
  const enter = async (text: string) => {
    await user.click(resources)
    fill(resources, text)
    await user.tab()
  }
  await enter(markup)
  expect(screen.getByRole('alert').textContent).toContain('/agents/0/resources')
  expect(resources.value).toBe(markup)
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
