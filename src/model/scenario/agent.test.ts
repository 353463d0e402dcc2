import { formatResources } from '#model/resources.ts'
import { describe, expect, it } from 'vitest'
import { parseScenario } from './parse.ts'

function resourcesOf(resources: string): string {
  const parsed = parseScenario({ version: 1, agents: [{ id: 'a', resources }], frameworks: [] })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return formatResources(parsed.value.agents[0]?.resources ?? [])
}

describe('the resources of an agent', () => {
  it.each([
    ['that says nothing of ports have Mesos’ own', 'cpus:2;mem:2048', 'cpus:2;mem:2048;ports:[31000-32000]'],
    ['that are all reserved, too', 'cpus(web):1;mem(web):32', 'cpus(web):1;mem(web):32;ports:[31000-32000]'],
    ['that names ports are as written', 'cpus:1;mem:32;ports(web):[1-2]', 'cpus:1;mem:32;ports(web):[1-2]'],
    ['with a role named reports have the default ports', 'cpus(reports):2', 'cpus(reports):2;ports:[31000-32000]'],
    ['with revocable ports have no others', 'cpus:1;ports{REV}:[1-2]', 'cpus:1;ports{REV}:[1-2]'],
    ['that wants no ports have none', 'cpus:2;mem:2048;ports:[]', 'cpus:2;mem:2048'],
  ])('%s', (_, written, has) => expect(resourcesOf(written)).toBe(has))
})

describe('the initial state of an agent', () => {
  const parse = (agent: object) =>
    parseScenario({ version: 1, agents: [{ id: 'a', ...agent }], frameworks: [{ id: 'f', kind: 'batch' }] })
  const tasks = (resources: string) => [{ id: 't', framework: 'f', resources }]

  it('has one error for each task without an id', () => {
    const task = { framework: 'f', resources: 'cpus:0.1' }
    expect(parse({ tasks: [task, task] }).error).toHaveLength(2)
  })

  it('must fit into the default resources if the agent names none', () => {
    expect(parse({ tasks: tasks('cpus:1') }).ok).toBe(true)
    expect(parse({ reserved: 'cpus(prod):1' }).ok).toBe(true)
    expect(parse({ tasks: tasks('cpus:2') }).ok).toBe(false)
  })

  it('may use the default ports', () => {
    expect(parse({ resources: 'cpus:2', tasks: tasks('ports:[31000-31000]') }).ok).toBe(true)
    expect(parse({ resources: 'cpus:2;ports:[]', tasks: tasks('ports:[31000-31000]') }).ok).toBe(false)
  })

  it('includes an earlier id if the agent has only reservations', () => {
    expect(parse({ resources: 'cpus:2', reserved: 'cpus(prod):1' })).toMatchObject({
      value: { agents: [{ agentId: 'earlier-S0' }] },
    })
  })
})
