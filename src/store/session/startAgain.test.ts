import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { startAgain } from './startAgain.ts'
import { timelineView } from './timelineView.ts'

it('ends the zoom of the timeline', () => {
  const { app } = nearApp()
  app.intents.openDocument(PLAYGROUND, { name: '', base: null })
  timelineView.setState({ zoom: [1000, 2000] })
  startAgain(app)
  expect(timelineView.getState().zoom).toBeNull()
})
