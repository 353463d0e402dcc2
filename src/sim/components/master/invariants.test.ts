import { describe, expect, it } from 'vitest'
import { addToWindow, makeWindow, removeFromWindow } from '#base/window.ts'
import { resourcesOf } from '#model/resources.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { addAgent } from '../../allocator/agents.ts'
import type { WorldView } from '../../kernel/definition.ts'
import { AllocatorData, type FilterEntry } from '../allocator/data.ts'
import { type AgentRecord, type FrameworkRecord, MasterData, type OfferRecord } from './data.ts'
import { MASTER_INVARIANTS } from './invariants.ts'
import { addOfferToAgent } from './offerIndex.ts'

const parsed = parseScenario({ version: 1, agents: [{ id: 'a', resources: 'cpus:4' }], frameworks: [] })
if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
const scenario = parsed.value

function anAgent(): AgentRecord {
  return {
    key: 'a',
    name: 'a',
    id: 'S0',
    info: { hostname: 'a', port: 5051, resources: 'cpus:4', attributes: {}, checkpoint: true },
    attributes: {},
    domain: undefined,
    total: resourcesOf('cpus:4'),
    reserved: [],
    capabilities: [],
    tasks: new Map(),
    executors: new Map(),
    offer: null,
    furtherOffers: null,
    killed: new Map(),
    operations: new Set(),
    used: new Map(),
    registered: true,
    seriesId: null,
    registeredAt: 0,
    reregisteredAt: null,
    machine: null,
  }
}

/** Creates a master and an allocator with consistent data for one agent. */
function aWorld() {
  const master = new MasterData()
  const allocator = new AllocatorData(scenario)
  const agent = anAgent()
  master.agents.set(agent.id, agent)
  addAgent(allocator.state, { agent: 'a', resources: agent.total })
  const view: WorldView = {
    now: 0,
    scenario,
    dataOf: (id) => (id === 'master' ? master : id === 'allocator' ? allocator : null),
    stateOf: () => 'outstanding',
    ids: () => [],
  }
  const faults = (): string[] => MASTER_INVARIANTS.flatMap(({ check }) => check(view) ?? [])
  return { master, allocator, agent, faults }
}

const FRAMEWORK: FrameworkRecord = {
  key: 'f',
  name: 'f',
  id: 'F',
  info: {
    user: 'root',
    name: 'f',
    hostname: '',
    roles: ['*'],
    failoverTimeout: 0,
    checkpoint: false,
    capabilities: [],
  },
  pid: 'driver:f',
  v1: false,
  suppressed: [],
  constraints: null,
  tasks: new Map(),
  unreachable: new Map(),
  completed: new Map(),
  registeredAt: 0,
  reregisteredAt: 0,
  unregisteredAt: null,
  offerCount: 0,
  machine: null,
}

function anOffer(agent: AgentRecord, id: string): OfferRecord {
  const machine = { id: 'master/offer:O0', state: { value: 'outstanding' }, gone: false }
  const resources = resourcesOf('cpus:4')
  const number = Number(id.slice(-1))
  return {
    id,
    key: `O${number}`,
    number,
    machine,
    framework: FRAMEWORK,
    agent,
    role: '*',
    resources,
    resourcesText: 'cpus:4',
  }
}

describe('the invariants', () => {
  it('report nothing for consistent data', () => {
    expect(aWorld().faults()).toEqual([])
  })

  it('detect resources that were not released', () => {
    const { agent, faults } = aWorld()
    agent.used.set('F', resourcesOf('cpus:1'))
    expect(faults()).toEqual(['a uses cpus:1, its tasks ', 'a: tasks use cpus:1, the allocator says '])
  })

  it('detect resources that are offered twice', () => {
    const { master, agent, faults } = aWorld()
    for (const id of ['M-O0', 'M-O1']) {
      const offer = anOffer(agent, id)
      addToWindow(master.offers, offer)
      addOfferToAgent(agent, offer)
    }
    expect(faults()[0]).toBe('a has cpus:4, of which cpus:8 is held')
  })

  it('detect an offer that its framework does not have', () => {
    const { master, agent, faults } = aWorld()
    const offer = anOffer(agent, 'M-O0')
    addToWindow(master.offers, offer)
    addOfferToAgent(agent, offer)
    expect(faults().at(-1)).toBe('1 offers are out, frameworks have 0, agents 1')
  })

  it('detect an ignored filter, but not one set by the answer to the offer', () => {
    const { allocator, faults } = aWorld()
    const grant = { framework: 'F', role: '*', agent: 'a', resources: resourcesOf('cpus:2'), stage: 2 as const }
    const of = { framework: 'F', nameId: 7, role: '*', agent: 'a' }
    const filter = {
      type: 'filter' as const,
      id: 0,
      ...of,
      resources: 'cpus:4',
      setAfterRun: 1,
      timer: null,
      windowIndex: 0,
    }
    allocator.lastRun = { run: 2, at: 0, grants: [grant] }
    const own = makeWindow<FilterEntry>()
    addToWindow(own, filter)
    allocator.filters.set('F', own)
    expect(faults()).toEqual(['F refused cpus:4 of a and is offered it'])
    removeFromWindow(own, 0)
    addToWindow(own, { ...filter, setAfterRun: 2 })
    expect(faults()).toEqual([])
  })

  it('are not checked while messages between master and allocator are pending', () => {
    const { master, agent, faults } = aWorld()
    agent.total = resourcesOf('cpus:3')
    expect(faults()).toEqual(['a: cpus:3 is free, the allocator says cpus:4'])
    master.callsToAllocator = 1
    expect(faults()).toEqual([])
  })
})
