import { expect, it } from 'vitest'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { LOST_REPORT } from '#features/lessons/content/lessons/lost-report.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { tabTitle } from './tabTitle.ts'

it('names the lesson, or else the scenario', () => {
  const { app } = nearApp()
  app.intents.openDocument(FIRST_APP, { name: '', base: null })
  expect(tabTitle(app)).toBe('First app: the 12 steps · Mesoscope')
  app.panels.setState({ lesson: { ...LOST_REPORT, title: 'Lost reports' } })
  expect(tabTitle(app)).toBe('Lost reports · Mesoscope')
})
