import { describe, expect, it } from 'vitest'
import { parseScenario } from '../scenario/parse.ts'
import { appWarnings } from './apps.ts'

const APP = { id: '/web', cmd: 'serve', instances: 4, portDefinitions: [{ port: 0, name: 'http' }] }
const NO_SPARE = { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 }
const UPDATE = { do: 'updateApp', app: { id: '/web', cmd: 'serve v2' } }

function warningsOf(marathon, ...steps) {
  const actions = steps.map((step, i) => ({
    atMs: 1000 * i,
    ...(!step.do.endsWith('Master') && { framework: 'marathon' }),
    ...step,
  }))
  const frameworks = [{ id: 'marathon', kind: 'marathon', ...marathon }]
  const document = { version: 1, agents: [{ id: 'a' }], frameworks, actions }
  return Array.from(appWarnings(document, parseScenario(document).value), ({ code, path }) => `${code} ${path}`)
}

describe('the warning that an upgrade hangs', () => {
  const checked = { ...APP, healthChecks: [{ protocol: 'HTTP' }] }
  const hanging = { ...checked, upgradeStrategy: NO_SPARE }

  it('depends on the lower number of instances', () => {
    const shrink = { ...UPDATE, app: { ...UPDATE.app, instances: 2 } }
    expect(warningsOf({ apps: [checked] }, shrink)).toEqual([])
    expect(warningsOf({ apps: [hanging] }, shrink)).toEqual(['upgradeHangs /actions/0/app'])
  })

  it.each([
    [{ method: 'PUT', path: '/v2/apps/web', body: { cmd: 'v2' } }, '/body'],
    [{ method: 'PATCH', path: '/v2/apps/web', body: { cmd: 'v2' } }, '/body'],
    [{ method: 'PUT', path: '/v2/apps', list: [UPDATE.app] }, '/list/0'],
    [{ method: 'POST', path: '/v2/apps/web/restart' }, ''],
    [{ method: 'POST', path: '/v2/apps', body: { ...hanging, id: '/new' } }, '/body/upgradeStrategy'],
    [
      { method: 'PUT', path: '/v2/groups', body: { apps: [{ ...hanging, cmd: 'v2' }] } },
      '/body/apps/0/upgradeStrategy',
    ],
  ])('is given for the request %j', (request, path) => {
    expect(warningsOf({ apps: [hanging] }, { do: 'request', ...request })).toEqual([`upgradeHangs /actions/0${path}`])
  })

  it.each([{ body: { instances: 5 } }, { body: { cmd: 'v2' }, query: { partialUpdate: 'false' } }])(
    'is not given for a PUT with %j',
    (more) => {
      const put = { do: 'request', method: 'PUT', path: '/v2/apps/web', ...more }
      expect(warningsOf({ apps: [hanging] }, put)).toEqual([])
    },
  )
})
