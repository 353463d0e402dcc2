import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { openBranch } from '../session/openBranch.ts'
import { closeBranch, undoOrRedoOneStep } from '../session/undo.ts'
import { branchKey, markSaved, warnOfUnsavedWork } from './unsavedWork.ts'

function openRun() {
  const { app, work } = nearApp()
  const listeners = new Map()
  warnOfUnsavedWork(app.store, { addEventListener: (name, listener) => listeners.set(name, listener) })
  app.intents.openDocument({ ...FIRST_APP, untilMs: 1000 }, { name: '', base: null })
  work()
  const leave = () => {
    const event = { isPrevented: false, returnValue: '', preventDefault: () => (event.isPrevented = true) }
    listeners.get('beforeunload')(event)
    return event
  }
  const addBranch = () => {
    openBranch(app, { ...FIRST_APP, untilMs: 1000, seed: 99 }, 'other', { pausedAtMs: 0 })
    return app.store.getState().current
  }
  const save = () => markSaved(app.store, branchKey(app.store.getState()))
  return { app, leave, addBranch, save, warns: () => leave().isPrevented }
}

it('warns from a change until it is saved, also in browsers that need a return value', () => {
  const { app, leave, save, warns } = openRun()
  app.intents.seek({ ordinal: 5, at: 0 })
  expect(warns()).toBe(false)
  app.intents.renameBranch('b0', 'mine')
  expect(leave()).toMatchObject({ isPrevented: true, returnValue: true })
  save()
  expect(warns()).toBe(false)
})

it('warns until each changed branch is saved', () => {
  const { app, addBranch, save, warns } = openRun()
  addBranch()
  app.intents.renameBranch('b0', 'renamed from another branch')
  save()
  expect(warns()).toBe(true)
  app.intents.switchBranch('b0')
  save()
  expect(warns()).toBe(false)
})

it('does not warn of a closed branch until Undo reopens it', () => {
  const { app, addBranch, save, warns } = openRun()
  closeBranch(app.opener.writer, addBranch(), 'undo')
  expect(warns()).toBe(false)
  undoOrRedoOneStep(app.opener.writer, 'undo')
  expect(warns()).toBe(true)
  save()
  expect(warns()).toBe(false)
})

it('keeps warning of a run after another one is opened', () => {
  const { app, warns } = openRun()
  app.intents.renameBranch('b0', 'mine')
  app.intents.openDocument(FIRST_APP, { name: '', base: 'first-app' })
  expect(warns()).toBe(true)
})
