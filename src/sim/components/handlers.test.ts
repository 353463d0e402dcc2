import { describe, expect, it } from 'vitest'
import { MESSAGE_ENTRIES, messageEntry } from '#model/messages/index.ts'
import type { SentBy } from '#model/messages/channels.ts'
import { allNodes, exitsAndEntries, initialDescendants, selfAndAncestors } from '../charts/topology.ts'
import type { Role } from '#model/roles.ts'
import type { Api, Definition } from '../kernel/definition.ts'
import { declaredEvents, on, type Received } from '../kernel/handlers.ts'
import { CLUSTER } from './index.ts'

/** The events by which a chart runs each of its actions. */
function eventsByAction({ machine }: Definition): Map<string, Set<string>> {
  const events = new Map<string, Set<string>>()
  const note = (actions: readonly unknown[], event: string): void => {
    for (const name of actions)
      if (typeof name === 'string') events.set(name, (events.get(name) ?? new Set()).add(event))
  }
  for (const node of [machine.root, ...initialDescendants(machine.root)]) note(node.entry, 'start')
  for (const leaf of allNodes(machine.root).filter(({ type }) => type !== 'compound')) {
    for (const node of selfAndAncestors(leaf)) {
      for (const edge of [...(node.always ?? []), ...[...node.transitions.values()].flat()]) {
        const event = edge.eventType ?? ''
        const { exits, entries } = exitsAndEntries(edge, leaf)
        for (const left of exits) note(left.exit, event)
        note(edge.actions, event)
        for (const entered of entries) note(entered.entry, event)
      }
    }
  }
  return events
}

describe('the handlers of messages', () => {
  it('run only at the events that they declare, in every chart', () => {
    const wrong: string[] = []
    let handlers = 0
    for (const [kind, definition] of CLUSTER.definitions) {
      const events = eventsByAction(definition)
      for (const [name, effect] of Object.entries(definition.effects)) {
        const declared = declaredEvents(effect)
        if (declared === null) continue
        handlers += 1
        for (const event of events.get(name) ?? [])
          if (!declared.has(event)) wrong.push(`${kind}: ${name} runs at '${event}', declared are ${[...declared]}`)
      }
    }
    expect(wrong).toEqual([])
    expect(handlers).toBeGreaterThan(150)
  })
})

/**
 * Kinds of component by role, if they differ from its name. Clients are omitted: they read all responses and events
 * from their stream.
 */
const KINDS: Readonly<Partial<Record<Role, readonly string[]>>> = {
  driver: ['driver', 'library', 'external', 'bcs'],
  scheduler: ['marathon', 'batch', 'hoarder', 'external', 'bcs'],
  execdriver: ['execdriver', 'exec-library', 'process-driver'],
  executor: ['command-executor', 'docker-executor', 'custom-executor', 'default-executor', 'process-executor'],
  daemon: ['process-daemon'],
  registry: ['registry'],
}

/** Messages that no component handles. */
const IGNORED = [
  'driver InverseOffersMessage',
  'driver RescindInverseOfferMessage',
  'execdriver 200',
  'executor reregistered',
  'scheduler executorLost',
  'scheduler slaveLost',
]

describe('a message of the catalogue', () => {
  it('is an event in the chart of its receiver', () => {
    const heard = new Map<string, Set<string>>()
    for (const [kind, { machine }] of CLUSTER.definitions)
      heard.set(kind, new Set(allNodes(machine.root).flatMap((node) => [...node.transitions.keys()])))
    const deaf = MESSAGE_ENTRIES.filter(
      ({ name, to }) => to !== 'client' && !(KINDS[to] ?? [to]).some((kind) => heard.get(kind)?.has(name) === true),
    )
    expect([...new Set(deaf.map(({ name, to }) => `${to} ${name}`))].sort()).toEqual(IGNORED)
  })
})

describe('the types of messages', () => {
  type AgentApi = Api<object, SentBy['agent']>
  const register = (api: AgentApi): void => {
    const status = 0
    api.send('master', 'ExitedExecutorMessage', { slaveId: 'S0', frameworkId: 'F', executorId: 'E', status })
    // @ts-expect-error the body has no status
    api.send('master', 'ExitedExecutorMessage', { slaveId: 'S0', frameworkId: 'F', executorId: 'E' })
    // @ts-expect-error an agent sends no offers
    api.send('driver:A', 'ResourceOffersMessage', { offers: [], pids: [] })
  }
  const kill = (_api: AgentApi, { body }: Received<'agent', 'KillTaskMessage'>): string => {
    // @ts-expect-error the message names a task, not an executor
    void body.executorId
    return body.taskId
  }

  it('refuse a wrong body, a message of another role and a handler of another message', () => {
    expect(on('KillTaskMessage', kill)).toBe(kill)
    // @ts-expect-error the handler reads another message
    on('RunTaskMessage', kill)
    expect(register).toBeTypeOf('function')
  })

  it('distinguish two messages of one name by the roles of sender and receiver', () => {
    const ofScheduler: Received<'master', 'MESSAGE'>['body'] = {
      frameworkId: 'F',
      agentId: 'S0',
      executorId: 'E',
      data: '',
    }
    const ofExecutor: Received<'agent', 'MESSAGE'>['body'] = { frameworkId: 'F', executorId: 'E', data: '' }
    // @ts-expect-error an executor does not name its agent
    const mixed: Received<'master', 'MESSAGE'>['body'] = ofExecutor
    expect(mixed).not.toEqual(ofScheduler)
  })

  it('have a body for every message of the catalogue', () => {
    type Missing = {
      [From in keyof SentBy]: {
        [Name in keyof SentBy[From]]: [SentBy[From][Name]] extends [never] ? Name : never
      }[keyof SentBy[From]]
    }[keyof SentBy]
    const none: [Missing] extends [never] ? 'none' : Missing = 'none'
    expect(none).toBe('none')
    expect(messageEntry('KillTaskMessage', 'master', 'agent')).toBeDefined()
  })
})
