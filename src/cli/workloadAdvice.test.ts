// @module-tag long
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const input = (name) =>
  JSON.parse(readFileSync(path.join(import.meta.dirname, '__files__/advice', `${name}.json`), 'utf8'))

async function output(command, document) {
  shell.out = ''
  expect(await shell.run(...command.split(' '), shell.file('input.json', document))).toBe(0)
  return shell.out.replaceAll('\u00a0', ' ')
}
const explain = (id, document) => output(`explain --app ${id} --format text`, document)
const summary = (document) => output('run --format summary', document)

it.each([
  ['checkassumed', '/site', /health check is not executed, and is assumed to pass.*MESOSCOPE_HEALTHY_AFTER/],
  ['podname', '/shop', /the container seeder exited with an error/],
  ['podfetch', '/shop', /files of the container seeder could not be fetched.*under artifacts/],
  ['podsize', '/shop', /- Request 5,450 MB for front and 10,901 MB for search: 1 of 1/],
  [
    'podcheck',
    '/shop',
    /has been waiting.*container search did not pass .* 20 s.*again and again.*grace period of 300 s/s,
  ],
  ['innerip', 'lobby', /2 of 2 running.*assumes a BCS cluster/s],
  [
    'bcsfix',
    'lobby',
    /InnerIP are: 192.0.2.1, 192.0.2.2.*Add an agent with a new InnerIP value.*resubmit it.*all 3 are.*Drop the constraint InnerIP UNIQUE/s,
  ],
  ['closest', '/store', /No agent that satisfies hostname:UNIQUE offers 1 CPU\.\nOn small, 2 things/],
  ['default-ports', '/web', /set ports:\[8080-8080,31000-32000\] in --resources/],
  ['group-fix', '/prod/web', /role slave_public \(on DC\/OS 2, .*enforceRole to false on \/prod/],
  ['own-role', '/prod/web', /It accepts only resources of role prod, and no suitable agent offers any\.\nIf you/],
])('explains %s', async (name, id, expected) => {
  expect(await explain(id, input(name))).toMatch(expected)
})

it('assumes nothing about a check whose result the app sets', async () => {
  const app = { ...input('checkassumed'), env: { MESOSCOPE_HEALTHY_AFTER: '1' } }
  expect(await explain('/site', app)).not.toContain('assumed to pass')
})

it('blames the accepted roles of an app without ports too', async () => {
  const app = { ...input('own-role'), portDefinitions: [] }
  expect(await explain('/prod/web', app)).toContain('It accepts only resources of role prod')
})

describe('a pod', () => {
  it.each([{ MESOSCOPE_HEALTHY_AFTER: 'never' }, { MESOSCOPE_PULL: 'fail' }, { MESOSCOPE_MEMORY: '900' }])(
    'has its failing container named in either position: %j',
    async (environment) => {
      const pod = input('podcheck')
      Object.assign(pod.containers[1], { environment, image: { kind: 'DOCKER', id: 'example/search:1' } })
      for (const containers of [pod.containers, pod.containers.toReversed()])
        expect(await summary({ ...pod, containers })).toContain('The container search failed.')
    },
  )

  it('is explained by the grace period of the killed container', async () => {
    const pod = input('podcheck')
    pod.containers[0].healthCheck.gracePeriodSeconds = 500
    expect(await explain('/shop', pod)).toContain('within a grace period of 20 s')
  })
})

describe('a BCS process', () => {
  it.each([
    [
      { name: 'rack', operate: 'CLUSTER', type: 4, set: { item: ['b'] } },
      /constraint to rack CLUSTER a.*agent with rack b/s,
    ],
    [{ name: 'rack', operate: 'UNLIKE', type: 3, text: { value: 'a' } }, /agent in a new rack.*all 3 are/],
    [{ name: 'rack', operate: 'MAXPER', type: 3, text: { value: '1' } }, /2 agents, each with a new rack.*all 3 are/],
    [{ name: 'speed', operate: 'GREATER', type: 1, scalar: { value: 5 } }, /speed are: 2.*agent with speed 6/s],
  ])('gets fixes for %j', async (entry, expected) => {
    const scenario = input('bcsfix')
    for (const agent of scenario.agents) agent.attributes = { rack: 'a', speed: '2' }
    scenario.actions[0].process.constraint.intersectionItem[0].unionData = [entry]
    expect(await explain('lobby', scenario)).toMatch(expected)
  })

  it('finds an InnerIP beside an app, and has its check assumed', async () => {
    const process = input('innerip')
    process.spec.template.spec.processes[0].healthChecks = [{ type: 'COMMAND', command: { value: 'exit 1' } }]
    const post = [input('checkassumed'), process].map((one) => `And then\n${JSON.stringify(one)}`).join('\n')
    expect(await explain('lobby', post)).toMatch(
      /0 of 2 instances serving.* 2 instances are running, but not healthy yet.*assumed to pass.*DC\/OS cluster/s,
    )
  })
})

it('does not propose a port that DC/OS uses', async () => {
  const fixes = (await explain('/dns', input('system-port'))).match(/^- [^:]*/gm)
  expect(fixes).toEqual(['- Use any free host port'])
})

it('offers a port in each rack for rack:UNIQUE', async () => {
  const scenario = input('default-ports')
  scenario.agents = ['a', 'b'].map((rack) => ({ id: rack, count: 2, attributes: { rack } }))
  Object.assign(scenario.actions[0].app, { instances: 2, constraints: [['rack', 'UNIQUE']] })
  expect(await explain('/web', scenario)).toMatch(/Offer port 8080 on 2 agents.*2 of 2 are running/)
})

it('says how much of an imported cluster’s free resources is reserved', async () => {
  const task = { id: 'lb', framework: 'batch', resources: 'cpus(edge):1;mem(edge):1024' }
  const agents = [
    { id: 'private', agentId: 'S0', resources: 'cpus:2;mem:2048' },
    { id: 'public', agentId: 'S1', resources: 'cpus(edge):4;mem(edge):4096', tasks: [task] },
  ]
  const frameworks = [{ id: 'batch', kind: 'batch', role: 'edge', frameworkId: 'F0' }]
  expect(await summary({ version: 1, agents, frameworks })).toContain(
    '5 CPUs, 5 GB free (3 CPUs, 3 GB of that reserved)',
  )
})
