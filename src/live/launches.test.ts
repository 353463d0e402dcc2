import { describe, expect, it } from 'vitest'
import { type Loose, SMALL, TestCluster } from './cluster.fixture.ts'
import { INFO, Scheduler } from './scheduler/scheduler.fixture.ts'

const WEB = { id: '/web', cmd: 'sleep 9999', cpus: 0.1, mem: 32, instances: 2 }
const docker = { image: 'nginx' }

function deployed(app: object) {
  const live = new TestCluster()
  const events = live.listen('GET', '/v2/events?event_type=status_update_event')
  expect(live.ask('POST', '/v2/apps', { ...WEB, ...app }).status).toBe(201)
  live.ask('POST', '/live/clock', { advanceMs: 60_000 })
  const get = (path: string) => live.json<Loose>('GET', path).tasks
  return { live, events, get }
}

describe('the details of a task', () => {
  it('have the labels, named ports and health check of its app, also after a failover of the master', () => {
    const { live, get } = deployed({
      labels: { a: 'b' },
      portDefinitions: [{ name: 'http' }],
      healthChecks: [{ protocol: 'MESOS_HTTP', portIndex: 0, path: '/health' }],
    })
    const [{ id, ports, ipAddresses }] = get('/v2/tasks')
    const details = {
      labels: [{ key: 'a', value: 'b' }],
      discovery: { name: 'web', ports: { ports: [{ number: ports[0], name: 'http', protocol: 'tcp' }] } },
      health_check: { type: 'HTTP', http: { port: ports[0], path: '/health' } },
    }
    expect(ipAddresses).toEqual([{ ipAddress: '127.0.0.1', protocol: 'IPv4' }])
    expect(get(`/tasks?task_id=${id}`)).toMatchObject([details])
    live.ask('POST', '/live/actions', [{ do: 'crashMaster' }, { do: 'restartMaster' }])
    live.ask('POST', '/live/clock', { advanceMs: 60_000 })
    expect(get(`/tasks?task_id=${id}`)).toMatchObject([details])
  })

  it('have an own address on a container network, the same for Marathon, its events and the master', () => {
    const { events, get } = deployed({
      networks: [{ mode: 'container', name: 'dcos' }],
      container: { type: 'MESOS', docker, portMappings: [{ containerPort: 80, name: 'http' }] },
    })
    const tasks = get('/v2/tasks')
    const addresses = tasks.map(({ ipAddresses }: Loose) => ipAddresses[0].ipAddress)
    expect(new Set([...addresses, '127.0.0.1']).size).toBe(3)
    expect(addresses[0]).toMatch(/^127(\.\d+){3}$/)
    expect(events.text()).toContain(`"ipAddress":"${addresses[0]}"`)
    const [task] = get(`/tasks?task_id=${tasks[0].id}`)
    expect(task.container).toMatchObject({ type: 'MESOS', network_infos: [{ name: 'dcos' }] })
    expect(task.discovery.ports.ports).toMatchObject([{ number: 80, name: 'http' }])
    expect(task.statuses.at(-1).container_status.network_infos).toEqual([
      { name: 'dcos', ip_addresses: [{ protocol: 'IPv4', ip_address: addresses[0] }] },
    ])
  })

  it("have the port mappings of Docker's bridge", () => {
    const { get } = deployed({
      networks: [{ mode: 'container/bridge' }],
      container: { type: 'DOCKER', docker, portMappings: [{ containerPort: 80, hostPort: 0 }] },
    })
    const [{ id, ports }] = get('/v2/tasks')
    expect(get(`/tasks?task_id=${id}`)[0].container.docker).toMatchObject({
      network: 'BRIDGE',
      port_mappings: [{ host_port: ports[0], container_port: 80 }],
    })
  })

  it('are those that an external scheduler has submitted', () => {
    const live = new TestCluster({ ...SMALL, frameworks: [] })
    const labels = { labels: [{ key: 'team', value: 'x' }] }
    const discovery = { visibility: 'EXTERNAL', name: 'mine' }
    const scheduler = new Scheduler(live, { ...INFO, webui_url: 'http://localhost:9', labels })
    live.wait(2000)
    scheduler.launch('sleep 99', { labels, discovery })
    live.wait(2000)
    expect(live.json<Loose>('GET', '/frameworks').frameworks).toMatchObject([
      { webui_url: 'http://localhost:9', labels: labels.labels, tasks: [{ labels: labels.labels, discovery }] },
    ])
    expect(scheduler.events('UPDATE')[0].update.status.container_status.network_infos).toHaveLength(1)
    expect(scheduler.events()[0].subscribed.master_info).toMatchObject({ hostname: '127.0.0.1', port: 4173 })
  })
})
