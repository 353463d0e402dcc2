/** Apps and tasks for which no agent has room: resources, ports, constraints, GPUs, regions. */
import { cluster, submit } from '../incidents.fixture.ts'
import { act, agents, ask, batch, frameworks, marathon, row } from './table.fixture.ts'

const web = { app: '/web' }
const jobs = { framework: 'jobs' }
const docker = (hostPort: number) => ({
  networks: [{ mode: 'container/bridge' }],
  container: { type: 'DOCKER', docker: { image: 'nginx' }, portMappings: [{ containerPort: 80, hostPort }] },
})
const volume = {
  container: { type: 'MESOS', volumes: [{ containerPath: 'd', mode: 'RW', persistent: { size: 3000 } }] },
}
const spread = (instances: number, ...constraint: readonly string[]) =>
  submit(2000, { id: '/web', instances, constraints: [constraint] })
const racks = [
  { ...agents(1), id: 'a', attributes: { rack: '1' } },
  { ...agents(1), id: 'b', attributes: { rack: '2' } },
]
const east = { domain: { region: 'us', zone: 'east' } }

export const ROOM = [
  row(
    'marathon#1719: what is left on two agents is not added up',
    cluster([agents(2, 'cpus:0.35;mem:4096')], [submit(2000, { id: '/web', cpus: 0.1, mem: 10, instances: 8 })]),
    web,
    40,
    'InsufficientCpus',
    { offered: '0.05', does: 'addAgentLike' },
  ),
  row(
    'marathon#3791: a second instance of 1 cpu',
    cluster(
      [agents(1, 'cpus:1;mem:1024')],
      [submit(2000, { id: '/web', cpus: 1 }), ask(20_000, 'scaleApp', { app: '/web', instances: 2 })],
    ),
    web,
    50,
    'InsufficientCpus',
    { does: 'addAgentLike' },
  ),
  row(
    'one agent has the cpus, another the memory',
    cluster(
      [
        { ...agents(1, 'cpus:8;mem:512'), id: 'a' },
        { ...agents(1, 'cpus:0.5;mem:8192'), id: 'b' },
      ],
      [submit(2000, { id: '/web', cpus: 2, mem: 1024 })],
    ),
    web,
    40,
    'InsufficientCpus',
    { near: 'InsufficientMemory', agent: 'a', does: 'ask' },
  ),
  row(
    'spark: executors larger than any agent',
    cluster([agents(5)], [], frameworks(batch('jobs', [{ id: 'e', mem: 16_384 }]))),
    jobs,
    30,
    'InsufficientMemory',
    { does: 'addAgent' },
  ),
  row(
    'tasks that go together need their executor, too',
    cluster([agents(1, 'cpus:2;mem:2048')], [], frameworks(batch('jobs', [{ id: 't', count: 2, group: true }]))),
    jobs,
    30,
    'InsufficientCpus',
    { needed: '2.1', does: 'addAgent' },
  ),
  row(
    'volumes of a resident app fill the disks',
    cluster(
      [agents(2, 'cpus:2;mem:2048;disk:4096')],
      [submit(2000, { id: '/web', instances: 3, cpus: 0.5, ...volume })],
      frameworks(marathon({ role: 'db' })),
    ),
    web,
    60,
    'InsufficientDisk',
    { does: 'addAgentLike' },
  ),
  row(
    'marathon#5234: port 80 of a container on a private agent',
    cluster([agents(5)], [submit(2000, { id: '/web', ...docker(80) })]),
    web,
    40,
    'InsufficientPorts',
    { needed: '80', does: 'anyPort' },
  ),
  row(
    'a new version wants the port that the old one has',
    cluster(
      [agents(1, 'cpus:4;mem:4096;ports:[80-80]')],
      [submit(2000, { id: '/web', ...docker(80) }), ask(20_000, 'restartApp', { app: '/web' })],
    ),
    web,
    60,
    'InsufficientPorts',
    { does: 'addAgentLike' },
  ),
  row(
    'the ports of an agent run out',
    cluster([agents(1, 'cpus:9;mem:4096;ports:[31000-31001]')], [submit(2000, { id: '/web', instances: 3 })]),
    web,
    40,
    'InsufficientPorts',
    { needed: '1 × any', does: 'noPorts' },
  ),
  row(
    'marathon#4605: one instance more than hosts',
    cluster([agents(3)], [spread(3, 'hostname', 'UNIQUE'), act(20_000, 'markAgentGone', { agent: 'n-3' })]),
    web,
    60,
    'UnfulfilledConstraint',
    { does: 'addAgentLike' },
  ),
  row(
    'marathon#4440: a host name that no agent has',
    cluster([agents(3)], [spread(1, 'hostname', 'CLUSTER', 'db-9')]),
    web,
    40,
    'UnfulfilledConstraint',
    { does: 'correctConstraint' },
  ),
  row(
    'no agent has the attribute',
    cluster([agents(2)], [spread(1, 'storage', 'IS', 'ssd')]),
    web,
    40,
    'UnfulfilledConstraint',
    { does: 'dropConstraint' },
  ),
  row(
    'three groups are wanted, and there are two racks',
    cluster(racks, [spread(6, 'rack', 'GROUP_BY', '3')]),
    web,
    40,
    'UnfulfilledConstraint',
    { does: 'addAgentWith' },
  ),
  row(
    'MAX_PER is reached in the only zone',
    cluster([agents(4, undefined, east)], [spread(3, '@zone', 'MAX_PER', '2')], { master: east }),
    web,
    40,
    'UnfulfilledConstraint',
    { does: 'addAgentWith' },
  ),
  row(
    'agents with GPUs are free, the others are full',
    cluster(
      [{ ...agents(1, 'cpus:8;mem:8192;gpus:1'), id: 'g' }, agents(1, 'cpus:1;mem:1024')],
      [submit(2000, { id: '/web', cpus: 1, instances: 2 })],
      frameworks(marathon({ flags: { enableFeatures: ['gpu_resources'] } })),
    ),
    web,
    40,
    'InsufficientCpus',
    { near: 'DeclinedScarceResources', agent: 'g', does: 'gpuAgentsForApp' },
  ),
  row(
    'twosigma/Cook#765, with Marathon',
    cluster([agents(2, 'cpus:8;mem:8192;gpus:1')], [submit(2000, { id: '/web' })]),
    web,
    40,
    'Gpus',
    { does: 'gpuSupport' },
  ),
  row(
    'all agents are in another region',
    cluster([agents(3, undefined, { domain: { region: 'eu', zone: 'a' } })], [submit(2000, { id: '/web' })], {
      master: east,
    }),
    web,
    40,
    'Region',
    { region: 'eu', does: 'allowRegion' },
  ),
  row(
    'a framework that is not aware of regions',
    cluster([agents(3, undefined, { domain: { region: 'eu', zone: 'a' } })], [], {
      master: east,
      ...frameworks(batch('jobs', [{ id: 't' }])),
    }),
    jobs,
    30,
    'Region',
    { region: 'eu', does: 'regionSupport' },
  ),
]
