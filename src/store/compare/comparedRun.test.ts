import { must } from '#base/assert.ts'
import { expect, it, onTestFinished } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { addBranch } from '../session/branches.ts'
import { simulateComparedBranch } from './comparedRun.ts'

it('gives a new compared branch its goal without waiting for another change of the store', () => {
  const { app, work } = nearApp()
  const agents = [{ id: 'agent-1', resources: 'cpus:1;mem:128' }]
  const document = { version: 1, agents, frameworks: [{ id: 'marathon', kind: 'marathon' }], untilMs: 2000 } as const
  app.intents.openDocument(document, { name: 'main', base: null })
  work()
  const id = must(addBranch(app.opener.writer, { ...document, seed: 2 }, 'other'), 'the document is valid')
  onTestFinished(simulateComparedBranch(app, id))
  work()
  expect(app.store.getState().branches[id]?.halted).toBe('until')
})
