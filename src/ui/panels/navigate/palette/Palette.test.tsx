// @vitest-environment happy-dom
import { screen, within } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { fill, renderInApp } from '../../../render.fixture.tsx'
import { Palette } from './Palette.tsx'

function found(query: string): readonly string[] {
  fill(screen.getByRole('searchbox'), query)
  const rows = within(screen.getByRole('list')).queryAllByRole('button')
  return rows.map((row) => row.querySelector('span')?.textContent ?? '')
}

it('finds the verbs of the menus, and runs them', async () => {
  const link = '#/s/first-app?v=1&at=400&view=overview'
  const { app, user, branch } = await renderInApp(<Palette about={null} />, { link })
  await vi.waitFor(() => expect(app.store.getState().cursor.ordinal).toBe(400))
  expect(found('crash')).toEqual(expect.arrayContaining(['Crash Marathon', 'Crash agent-1’s process']))
  expect(found('quota')).toEqual([expect.stringMatching(/^Set a role’s quota/)])
  expect(found('branch')[0]).toBe('Branch from here')
  expect(found('framework')).toEqual(expect.arrayContaining([expect.stringContaining('BCS')]))
  expect(found('scale my-app')).toEqual([expect.stringMatching(/^Scale/)])
  expect(found('drain')[0]).toMatch(/^Drain agent-1/)
  await user.type(screen.getByRole('searchbox'), '{Enter}')
  expect(branch().document.actions?.at(-1)).toMatchObject({ agent: 'agent-1' })
})

it('omits the commands for single lanes, and those that do nothing in the Overview', async () => {
  await renderInApp(<Palette about={null} />)
  expect(found('').filter((name) => /a lane|one lane|Time scale|symbols/.test(name))).toEqual([])
})

it('finds a command by its words in any order', async () => {
  const { app, user } = await renderInApp(<Palette about={null} />, { link: '#/s/first-app?v=1&view=sequence' })
  expect(found('detail more')[0]).toBe('More detail')
  await user.type(screen.getByRole('searchbox'), '{Enter}')
  await vi.waitFor(() => expect(app.page.getState().depth).toBe(2))
})
