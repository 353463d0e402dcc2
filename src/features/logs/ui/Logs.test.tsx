// @vitest-environment happy-dom
import { fill, renderInApp } from '#ui/render.fixture.tsx'
import { cleanup, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { Logs } from './Logs.tsx'
import { pastedLog } from './openLogs.ts'

it('keeps a pasted log when the dialog closes, in memory only', async () => {
  vi.stubGlobal(
    'Worker',
    class {
      postMessage() {}
      terminate() {}
    },
  )
  onTestFinished(() => {
    vi.unstubAllGlobals()
    pastedLog.setState('')
  })
  const { app } = await renderInApp(<Logs />)
  fill(screen.getByRole('textbox'), 'I0102 master.cpp')
  cleanup()
  expect(app.store.getState().drafts).toEqual({})
  await renderInApp(<Logs />)
  expect(screen.getByRole('textbox').value).toBe('I0102 master.cpp')
})
