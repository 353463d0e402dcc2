import { expect, it } from 'vitest'
import { ambiguousIds, appName } from './appName.ts'

const submit = (framework, id) => ({ atMs: 0, do: 'submitApp', framework, app: { id } })

it('adds the framework only to an id that another framework uses', () => {
  const scenario = { actions: [submit('prod', 'web'), submit('prod', '/api'), submit('dev', '/web')] }
  expect(ambiguousIds(scenario)).toEqual(['/web'])
  expect(appName(scenario, 'prod', '/web')).toBe('/web (prod)')
  expect(appName(scenario, 'dev~2', '/web')).toBe('/web (dev)')
  expect(appName(scenario, 'prod', '/api')).toBe('/api')
  expect(appName(scenario, 'prod~2', '/api')).toBe('/api')
})

it('counts the apps that a framework starts with, and actions that are appended', () => {
  const scenario = { frameworks: [{ id: 'prod', apps: [{ id: '/web' }] }], actions: [] }
  expect(appName(scenario, 'prod', '/web')).toBe('/web')
  scenario.actions.push(submit('dev', '/web'))
  expect(appName(scenario, 'prod', '/web')).toBe('/web (prod)')
})
