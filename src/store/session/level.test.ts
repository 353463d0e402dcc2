import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { MAX_FLOW_HOSTS } from './flow.ts'
import { chooseTab, reportTooManyHosts, tabOf } from './level.ts'

it('says why one more host switches from Flow to the Overview', () => {
  const { app } = nearApp()
  const agents = [{ id: 'agent', count: MAX_FLOW_HOSTS }]
  app.intents.openDocument({ ...PLAYGROUND, agents }, { name: '', base: null })
  chooseTab(app, 'flow')
  reportTooManyHosts(app)
  app.intents.act({ do: 'addAgent', agent: { id: 'extra' } }, 'extra')
  expect(tabOf(app.store.getState())).toBe(0)
  expect(app.store.getState().notices).toMatchObject([{ key: 'notice.tooManyForFlow', params: { count: 25 } }])
})
