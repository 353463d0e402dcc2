/** Documents with the marker `MARKER` in each kind of value that can hold a secret. */
export const MARKER = 'hunter2'

export const SECRET_APP = {
  id: '/billing',
  cmd: `sleep 2 && ./run --token=${MARKER}-cmd`,
  cpus: 0.1,
  mem: 32,
  env: { DB_PASSWORD: `${MARKER}-env`, PLAIN: `${MARKER}-plain`, MESOSCOPE_HEALTHY_AFTER: '3' },
  labels: { HAPROXY_0_AUTH: `realm:admin:${MARKER}-label`, MARATHON_SINGLE_INSTANCE_APP: 'true' },
  upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 0 },
  fetch: [
    { uri: `https://deploy:${MARKER}-uri@repo.example/billing.tgz` },
    { uri: `https://repo.example/conf.tgz?X-Amz-Signature=${MARKER}-query` },
  ],
  portDefinitions: [{ port: 0, labels: { note: `${MARKER}-port` } }],
  healthChecks: [
    { protocol: 'COMMAND', command: { value: `curl -u admin:${MARKER}-check localhost` } },
    { protocol: 'MESOS_HTTP', path: `/health?key=${MARKER}-path` },
  ],
  enviroment: { TYPO: `${MARKER}-typo` },
}

export const SECRET_DOCKER_APP = {
  id: '/worker',
  args: ['--password', `${MARKER}-args`],
  cpus: 0.1,
  mem: 32,
  container: {
    type: 'DOCKER',
    docker: {
      image: `bot:${MARKER}-image@registry.example/worker:1`,
      parameters: [{ key: 'env', value: `TOKEN=${MARKER}-parameter` }],
    },
  },
}

/** A master's state in which one instance of `SECRET_APP` runs. */
export const SECRET_STATE = {
  cluster: 'payments',
  flags: { zk: `zk://mesos:${MARKER}-zk@zk.example/mesos` },
  slaves: [{ id: 'S0', hostname: 'node0.corp.example', resources: { cpus: 4, mem: 4096, ports: '[31000-32000]' } }],
  frameworks: [
    {
      id: 'F0',
      name: 'marathon',
      failover_timeout: 604_800,
      tasks: [
        {
          id: 'billing.00000000-1111-11e9-8888-0242ac110002',
          slave_id: 'S0',
          state: 'TASK_RUNNING',
          resources: { cpus: 0.1, mem: 32, ports: '[31000-31000]' },
          labels: [{ key: 'auth', value: `${MARKER}-task` }],
          container: { docker: { image: `bot:${MARKER}-running@registry.example/billing` } },
        },
      ],
    },
  ],
}
