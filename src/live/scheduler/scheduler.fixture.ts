/** An external scheduler, for tests. */
import { expect } from 'vitest'
import { eventsIn, type Loose, type TestCluster } from '../cluster.fixture.ts'

export const URL = '/api/v1/scheduler'
export const INFO = {
  user: 'root',
  name: 'My Framework',
  failover_timeout: 60,
  capabilities: [{ type: 'PARTITION_AWARE' }, null],
}

/** A scheduler written as an external program. */
export class Scheduler {
  readonly live: TestCluster
  readonly id: { readonly value: string }
  private readonly stream
  private readonly headers
  private read = 0

  constructor(live: TestCluster, info: object = INFO, id?: { readonly value: string }) {
    this.live = live
    const again = id ? { framework_id: id } : {}
    this.stream = live.listen('POST', URL, {
      type: 'SUBSCRIBE',
      ...again,
      subscribe: { framework_info: { ...info, ...(id ? { id } : {}) } },
    })
    this.headers = { 'mesos-stream-id': this.stream.stream.headers['mesos-stream-id'] ?? '' }
    const [first] = this.events() as unknown as { subscribed: { framework_id: { value: string } } }[]
    this.id = first?.subscribed.framework_id ?? { value: '' }
  }

  events(type?: string): Loose[] {
    return eventsIn(this.stream.text()).filter((event) => type === undefined || event.type === type)
  }

  /** Events since the last call. */
  newEvents(type: string): Loose[] {
    const text = this.stream.text(this.read)
    this.read = this.stream.parts()
    return eventsIn(text).filter((event) => event.type === type)
  }

  call(type: string, own: object = {}, headers: Readonly<Record<string, string>> = this.headers) {
    return this.live.ask('POST', URL, { type, framework_id: this.id, [type.toLowerCase()]: own }, headers)
  }

  get isClosed(): boolean {
    return this.stream.isClosed()
  }

  leave(): void {
    this.stream.stop()
  }

  /** Launches a task on the first offer and returns its id. */
  launch(command: string, more: object = {}): { readonly value: string } {
    const [offer] = this.events('OFFERS').at(-1).offers.offers
    const task_id = { value: `task-${this.live.cluster.session.now}` }
    const resources = [
      { name: 'cpus', type: 'SCALAR', scalar: { value: 0.5 } },
      { name: 'mem', type: 'SCALAR', scalar: { value: 32 }, role: null },
    ]
    const info = {
      name: 'one',
      task_id,
      agent_id: offer.agent_id,
      resources,
      command: { value: command, shell: true },
      ...more,
    }
    const operations = [{ type: 'LAUNCH', launch: { task_infos: [info] } }]
    expect(this.call('ACCEPT', { offer_ids: [offer.id], operations, filters: { refuse_seconds: 1 } }).status).toBe(202)
    return task_id
  }

  states(): string[] {
    return this.events('UPDATE').map((event) => event['update'].status.state as string)
  }

  acknowledgeAll(): void {
    for (const { update } of this.events('UPDATE')) {
      const { uuid, agent_id, task_id } = update.status
      if (uuid) expect(this.call('ACKNOWLEDGE', { uuid, agent_id, task_id }).status).toBe(202)
    }
  }
}
