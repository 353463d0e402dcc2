import { MARKER, SECRET_APP } from '#model/secrets/secrets.fixture.ts'
import { setNote } from '#store/session/note.ts'
import { expect, it } from 'vitest'
import { userOf, WEB } from '../acting/user.fixture.ts'
import { annotationsOf } from './annotations.ts'

it('has the note as typed, without control characters, and the default setup', async () => {
  const { app, act } = await userOf()
  await act(WEB)
  setNote(app.intents, app.store.getState(), '<b>Look</b>\u0001here')
  const expected = { note: '<b>Look</b> here', setup: ['3 agents; Mesos’ default settings'] }
  expect(annotationsOf(app.store.getState())).toEqual(expected)
})

it('names a changed setting, but no secret', async () => {
  const { app, act } = await userOf()
  await act({ ...WEB, app: SECRET_APP })
  const { setup } = annotationsOf(app.store.getState())
  expect(setup?.[0]).toMatch(/^3 agents; Minimum health capacity: 0% \(\/billing\)/)
  expect(setup?.[0]).not.toContain(MARKER)
})
