// @vitest-environment happy-dom
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { TopBar } from './TopBar.tsx'

const tab = (name: string) => screen.getByRole<HTMLInputElement>('radio', { name })

it('has three tabs, and a choice of detail only within Messages', async () => {
  const { app, user } = await renderInApp(<TopBar screenSize="desktop" />)
  const names = screen.getAllByRole('radio').map((radio) => radio.parentElement.textContent)
  expect(names).toEqual(['Flow', 'Overview', 'Messages'])

  act(() => app.intents.setView({ depth: 3 }))
  expect(tab('Messages').checked).toBe(true)
  await user.click(tab('Overview'))
  expect(screen.queryByRole('button', { name: /^Detail/ })).toBe(null)

  await user.click(tab('Messages'))
  expect(app.page.getState()).toMatchObject({ view: 'sequence', depth: 3 })
  expect(screen.getByRole('button', { name: /^Detail/ }).textContent).toBe('Detail: Wire')
})

it('starts a presentation', async () => {
  const { app, user } = await renderInApp(<TopBar screenSize="desktop" />)
  await user.click(screen.getByRole('button', { name: 'Present' }))
  expect(app.panels.getState().presenting).toBe(true)
})
