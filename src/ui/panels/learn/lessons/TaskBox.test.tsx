// @vitest-environment happy-dom
import { QUOTA } from '#content/lessons/quota.ts'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { useOpenPanels } from '../../../widgets/context.ts'
import { OperateDialog } from '../../act/operate/OperateDialog.tsx'
import { TaskBox } from './TaskBox.tsx'

const { task } = QUOTA.parts.find((part) => part.task)

function TaskOrForm() {
  const dialog = useOpenPanels((panels) => panels.dialog)
  return dialog ? (
    <OperateDialog about={dialog.about} />
  ) : (
    <TaskBox task={task} state="open" isPlayBlocked={false} formatText={() => ''} />
  )
}

it.each([
  [QUOTA.id, 2],
  [undefined, 0],
])('fills in the form only for a built-in lesson: id %s', async (id, filled) => {
  const { app, user } = await renderInApp(<TaskOrForm />)
  act(() => app.panels.setState({ lesson: { ...QUOTA, id } }))
  await user.click(await screen.findByRole('button', { name: 'Open the form' }))
  await screen.findByRole('dialog')
  expect(screen.queryAllByDisplayValue('cpus:4;mem:2048')).toHaveLength(filled)
})
