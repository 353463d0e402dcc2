/**
 * App files as an operator keeps them, one per service, by file name. Together they use all features that apps of
 * real clusters need.
 */

const app = (id: string, more: object = {}): string => JSON.stringify({ id, cmd: './run', cpus: 0.1, mem: 64, ...more })

const http = { protocol: 'MESOS_HTTP', path: '/health', portIndex: 0 }
const docker = (image: string, more: object = {}) => ({ type: 'DOCKER', docker: { image, ...more } })

/** Files that Marathon accepts and that fit into the DC/OS cluster. */
const RUN: Readonly<Record<string, string>> = {
  'web.json': app('/shop/web', { instances: 3, portDefinitions: [{ port: 0, name: 'http' }], healthChecks: [http] }),
  'api.json': app('/shop/api', { container: docker('example/api'), cmd: undefined, instances: 2 }),
  'edge.json': app('/edge', { acceptedResourceRoles: ['slave_public'], requirePorts: true, ports: [80, 443] }),
  'lb.json': app('/marathon-lb', {
    acceptedResourceRoles: ['slave_public'],
    portDefinitions: [{ port: 0 }, { port: 0 }],
  }),
  'postgres.json': app('/db/postgres', {
    container: {
      type: 'MESOS',
      volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 500 } }],
    },
    upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 0 },
  }),
  'fixed.json': app('/fixed', { requirePorts: true, portDefinitions: [{ port: 8181 + 1 }] }),
  'many-ports.json': app('/many-ports', { portDefinitions: Array.from({ length: 12 }, () => ({ port: 0 })) }),
  'old-fields.json': app('/old', {
    ports: [10_101],
    uris: ['http://example.org/a.tgz'],
    upgradeStrategy: { minimumHealthCapacity: 0.5, maximumOverCapacity: 0.2 },
  }),
  'old-docker.json': app('/old-docker', {
    cmd: undefined,
    container: docker('example/old', { network: 'BRIDGE', portMappings: [{ containerPort: 80, hostPort: 0 }] }),
  }),
  'long-name.json': app('/platform/payments/reconciliation/payments-gateway-reconciliation-service-worker', {
    instances: 2,
  }),
  'saved.json': app('/saved', {
    version: '2026-01-01T00:00:00.000Z',
    tasksRunning: 3,
    tasksStaged: 0,
    deployments: [],
  }),
  'reply.json': JSON.stringify({ app: { id: '/reply', cmd: './run', cpus: 0.1, mem: 32 } }),
  'list.json': JSON.stringify({ apps: ['/list/a', '/list/b'].map((id) => ({ id, cmd: './run', cpus: 0.1, mem: 32 })) }),
  'array.json': JSON.stringify(['/array/a', '/array/b'].map((id) => ({ id, cmd: './run', cpus: 0.1, mem: 32 }))),
  'group.json': JSON.stringify({
    id: '/bank',
    groups: [
      { id: 'store', apps: [{ id: 'ledger', cmd: './run', cpus: 0.1, mem: 32 }] },
      { id: 'front', dependencies: ['/bank/store'], apps: [{ id: 'teller', cmd: './run', cpus: 0.1, mem: 32 }] },
    ],
  }),
  'unique.json': app('/unique', { instances: 5, constraints: [['hostname', 'UNIQUE']] }),
  'secret.json': app('/secret', { env: { TOKEN: { secret: 'token' } }, secrets: { token: { source: 'shop/token' } } }),
  'vip.json': app('/vip', { portDefinitions: [{ port: 0, labels: { VIP_0: '/vip:80' } }] }),
  'args.json': app('/args', { cmd: undefined, args: ['./run', '--fast'], container: docker('example/args') }),
  'bom.json': `\uFEFF${app('/bom')}`,
  ...Object.fromEntries(
    Array.from({ length: 11 }, (_, n) => [`worker-${n}.json`, app(`/workers/worker-${n}`, { instances: 1 + (n % 3) })]),
  ),
}

/** Files of apps that wait for resources that the cluster lacks. */
const WAIT: Readonly<Record<string, string>> = {
  'gpu.json': app('/ml/train', { gpus: 1, container: { type: 'MESOS', docker: { image: 'example/train' } } }),
  'huge.json': app('/huge', { cpus: 16, mem: 65_536 }),
  'crowded.json': app('/crowded', { instances: 7, constraints: [['hostname', 'UNIQUE']] }),
}

/** Files that Marathon refuses, with the expected advice. */
const REFUSED: Readonly<Record<string, string>> = {
  'capital.json': app('/Shop/Cart_Service'),
  'comma.json': '{\n  "id": "/comma",\n  "cmd": "./run",\n  "mem": 32,\n}\n',
  'template.json': '{"id": "/${STAGE}/cart", "cmd": "./run", "mem": 32}',
  'quoted.json': '{"id": "/quoted", "cmd": "./run", "cpus": "0.5"}',
  'comment.json': '{\n  // the cart\n  "id": "/comment", "cmd": "./run"\n}\n',
}

export const FORTY = { run: RUN, wait: WAIT, refused: REFUSED } as const
