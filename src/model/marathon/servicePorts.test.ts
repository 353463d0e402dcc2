import { expect, it } from 'vitest'
import { validateAppsText } from '../import/validateApps.ts'
import { servicePortOnly } from './servicePorts.ts'

const SITE = {
  id: '/site',
  container: { type: 'DOCKER', docker: { image: 'httpd:2.4', network: 'HOST' } },
  ports: [80],
  healthChecks: [{ protocol: 'HTTP', path: '/', portIndex: 0 }],
}

it.each([
  [{}, 80],
  [{ requirePorts: true }, null],
  [{ ports: [0] }, null],
  [{ ports: [10_001] }, null],
  [{ cmd: 'serve $PORT0' }, null],
  [{ healthChecks: [{ protocol: 'HTTP', port: 80 }] }, null],
])('with %j, the port that checks miss is %s', (change, port) => {
  expect(servicePortOnly(validateAppsText(JSON.stringify({ ...SITE, ...change })).apps[0].app)).toBe(port)
})
