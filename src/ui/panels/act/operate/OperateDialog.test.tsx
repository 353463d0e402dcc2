// @vitest-environment happy-dom
import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { fill, renderInApp } from '../../../render.fixture.tsx'
import { OperateDialog } from './OperateDialog.tsx'

it('reports an invalid value at its field, and performs no action', { tags: 'long' }, async () => {
  const { user, branch } = await renderInApp(<OperateDialog about="setQuota" />, {
    link: '#/s/two-frameworks?v=1&at=60',
  })
  const before = branch().document
  await user.selectOptions(screen.getAllByRole('combobox')[0], 'setWeight')
  for (const [value, error] of [
    ['two', 'this is not valid JSON'],
    ['', 'Fill in “Weight”.'],
    ['-2', '“Weight”: expected a number above 0'],
  ]) {
    fill(screen.getByRole('textbox', { name: 'Weight' }), value)
    await user.click(screen.getByRole('button', { name: 'Run' }))
    expect(screen.getByRole('alert').textContent).toContain(error)
  }
  expect(branch().document).toBe(before)
})

it('opens on the quota in a cluster that has only the default role', async () => {
  const { user, branch } = await renderInApp(<OperateDialog about="setQuota" />, { link: '#/s/playground?v=1' })
  await user.click(screen.getByRole('button', { name: 'Run' }))
  expect(branch().document.actions).toMatchObject([{ do: 'setQuota', role: 'new-role' }])
})

it.each([
  ['submitGroup', 'Group (JSON)'],
  ['submitApp', 'App'],
  ['cutLink', 'Endpoints (JSON list of two)'],
])('%s reports JSON of the wrong type at its field', { tags: 'long' }, async (name, label) => {
  const { user, branch } = await renderInApp(<OperateDialog about={name} />, { link: '#/s/playground?v=1' })
  const before = branch().document
  for (const value of ['', 'null', '5', '[null]']) {
    fill(screen.getByRole('textbox', { name: label }), value)
    await user.click(screen.getByRole('button', { name: 'Run' }))
    expect(screen.getByRole('alert').textContent, value).toContain(label)
  }
  expect(branch().document).toBe(before)
})
