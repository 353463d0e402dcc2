// @vitest-environment happy-dom
import { wordsFor } from '#content/locales/allLanguages.ts'
import { SubmitDialog } from '#ui/panels/act/submit/SubmitDialog.tsx'
import { appEditor } from '#ui/panels/act/submit/editing.fixture.tsx'
import { screen, waitFor } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { appFormControls } from './appFormControls.ts'
import { markNextControl } from './markControl.ts'

async function editFor(change: object) {
  const { start, choose, user } = await appEditor({ submit: SubmitDialog })
  start({ id: '/web', cmd: './serve', cpus: 1, mem: 64 })
  onTestFinished(markNextControl(appFormControls(wordsFor('en'), { id: '/web', ...change })))
  choose('Edit')
  return user
}

async function expectMarked(element: HTMLElement) {
  await waitFor(() => expect(document.querySelector('[data-task-control]')).toBe(element))
  expect(element.closest('details:not([open])')).toBeNull()
}

it('leads through each field that a task changes, opens its section, and ends at Update', async () => {
  const user = await editFor({ cpus: 2, upgradeStrategy: { minimumHealthCapacity: 0.5, maximumOverCapacity: 1 } })
  for (const [label, text] of [
    ['CPUs', '2'],
    [/^Minimum health/, '0.5'],
  ]) {
    const field = await screen.findByLabelText(label)
    await expectMarked(field)
    await user.clear(field)
    await user.type(field, text)
  }
  await expectMarked(screen.getByRole('button', { name: 'Update app' }))
})

it('opens at Add a variable if the task needs a new one', async () => {
  await editFor({ env: { RELEASE: '2' } })
  await expectMarked(await screen.findByRole('button', { name: 'Add a variable', hidden: true }))
})

it('points at the JSON for a key without a field', async () => {
  await editFor({ killSelection: 'OLDEST_FIRST' })
  await expectMarked(await screen.findByRole('tab', { name: 'JSON' }))
})
