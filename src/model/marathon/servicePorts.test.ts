import { expect, it } from 'vitest'
import { validateAppsText } from '../import/validateApps.ts'
import { definitionWarnings } from '../warnings/definition.ts'
import { parseApp } from './answer.ts'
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

it.each([
  [{ cmd: './search --port 9200', ports: [9200] }, ['9200']],
  [{ args: ['./search', '--listen=0.0.0.0:9200'], portDefinitions: [{ port: 0 }, { port: 9200 }] }, ['9200']],
  [{ cmd: 'memcached -p 11211', ports: [11_211] }, ['11211']],
  [{ cmd: './search --port 9200', ports: [9200], requirePorts: true }, []],
  [{ cmd: './search --port $PORT0 --name 9200', ports: [9200] }, []],
  [{ cmd: 'java -Xmx9200m -jar search.jar', ports: [9200] }, []],
  [{ cmd: './search --rows 10000' }, []],
])('warns of the ports that the command line of %j names: %j', (keys, ports) => {
  const document = { id: '/search', ...keys }
  const warnings = definitionWarnings(document, parseApp(document).value)
  expect(warnings.filter(({ code }) => code === 'servicePort').map(({ params }) => params.port)).toEqual(ports)
})
