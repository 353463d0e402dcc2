import { expect, it } from 'vitest'
import { SAYING_NO } from '#features/lessons/content/lessons/saying-no.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { beginLesson } from './lessonOpening.ts'

it('starting a lesson closes the list of lessons, but no other dialog', () => {
  const { app } = nearApp()
  openDialog(app.panels, 'learn')
  beginLesson(app, SAYING_NO)
  expect(app.panels.getState()).toMatchObject({ lesson: SAYING_NO, dialog: null })
  openDialog(app.panels, 'palette')
  beginLesson(app, SAYING_NO)
  expect(app.panels.getState().dialog?.name).toBe('palette')
})
