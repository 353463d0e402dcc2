// @vitest-environment happy-dom
import { SIMPLIFICATIONS_TEXTS } from '#content/locales/features/simplifications.ts'
import { MESSAGE_ENTRIES } from '#model/messages/index.ts'
import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { Receipt } from './Receipt.tsx'

it('explains in Chinese where the simulation is simpler than Mesos', async () => {
  const { receipt } = MESSAGE_ENTRIES.find((entry) => entry.receipt.simplified !== undefined)
  await renderInApp(<Receipt receipt={receipt} />, { lang: 'zh' })
  const text = screen.getByRole('region').textContent
  const { en, zh } = SIMPLIFICATIONS_TEXTS
  expect(text).toContain(zh[Object.keys(en).find((key) => en[key] === receipt.simplified)])
  expect(text).not.toContain(receipt.simplified)
})
