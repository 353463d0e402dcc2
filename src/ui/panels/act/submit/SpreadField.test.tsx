// @vitest-environment happy-dom
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { ShortForm } from './NewApp.tsx'

it('puts the agents into two racks in one step of Undo, and balances by them', async () => {
  const { app, user, work, branch } = await renderInApp(<ShortForm />)
  await act(async () => {
    app.intents.openDocument(PLAYGROUND, { name: 'main', base: null })
    work()
  })
  await user.selectOptions(screen.getByLabelText('Balance'), 'by rack: put the agents into two racks')
  act(work)
  expect(branch().scenario.agents.map(({ attributes }) => attributes.rack)).toEqual(['a', 'b', 'a'])
  expect(branch().undo).toEqual([PLAYGROUND])
  await screen.findByRole('option', { name: 'evenly by rack' })
  expect(screen.getByLabelText('Balance').value).toBe('rack')
})
