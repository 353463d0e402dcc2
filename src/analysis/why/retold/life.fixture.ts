/**
 * Apps that were refused, that fail, start slowly, are unhealthy or not ready, or that wait for others; and apps
 * that do not wait.
 */
import { cluster, submit } from '../incidents.fixture.ts'
import { act, agents, ask, batch, frameworks, row } from './table.fixture.ts'

const web = { app: '/web' }
const jobs = { framework: 'jobs' }
const ONE = [agents(1)]
const app = (atMs: number, more: object = {}) => submit(atMs, { id: '/web', cpus: 1, ...more })
const unhealthy = { env: { MESOSCOPE_HEALTHY_AFTER: 'never' } }
const checked = {
  healthChecks: [
    {
      protocol: 'HTTP',
      portIndex: 0,
      gracePeriodSeconds: 10,
      intervalSeconds: 5,
      timeoutSeconds: 2,
      maxConsecutiveFailures: 0,
    },
  ],
}
const ready = {
  portDefinitions: [{ port: 0, name: 'http' }],
  readinessChecks: [{ name: 'r', portName: 'http', path: '/ready', intervalSeconds: 5, timeoutSeconds: 2 }],
}
const shop = (db: object) =>
  ask(2000, 'submitGroup', {
    group: {
      id: '/shop',
      apps: [
        { id: 'db', cmd: 'sleep 600', cpus: 1, ...db },
        { id: 'api', cmd: 'sleep 600', dependencies: ['/shop/db'] },
        { id: 'ui', cmd: 'sleep 600', dependencies: ['/shop/api'] },
      ],
    },
  })
const ui = { app: '/shop/ui' }

export const LIFE = [
  row(
    'marathon#5156: refused for its roles',
    cluster(ONE, [app(2000, { acceptedResourceRoles: ['slave_public'] })]),
    web,
    40,
    'NotDeployed',
    { how: 'refused', does: 'correctValue' },
  ),
  row(
    'refused for its GPUs',
    cluster([agents(1, 'cpus:4;mem:4096;gpus:1')], [app(2000, { gpus: 1 })]),
    web,
    40,
    'NotDeployed',
    { how: 'refused', does: 'gpuSupport' },
  ),
  row(
    'submitted while Marathon did not run',
    cluster(ONE, [ask(10_000, 'crashScheduler', {}), app(20_000)]),
    web,
    40,
    'NotDeployed',
    { how: 'unheard', does: 'restartAndSubmit' },
  ),
  row(
    'marathon#1504: a command that does not exist',
    cluster(ONE, [app(2000, { cmd: 'exit 127', backoffSeconds: 100 })]),
    web,
    40,
    'Backoff',
    { message: 'Command exited with status 127' },
  ),
  row(
    'marathon#2583: unhealthy, and never killed',
    cluster(ONE, [app(2000, { ...unhealthy, ...checked })]),
    web,
    60,
    'Unhealthy',
    { check: 'fails', does: 'dropHealthChecks' },
  ),
  row(
    'Marathon does not reach the agent that it checks',
    cluster(ONE, [app(2000, checked), act(30_000, 'cutLink', { between: ['marathon', 'n'] })]),
    web,
    60,
    'Unhealthy',
    { check: 'unseen', does: 'healLink' },
  ),
  row(
    'marathon#688: the new version has a check that fails',
    cluster(ONE, [app(2000), ask(20_000, 'updateApp', { app: { id: '/web', ...unhealthy, ...checked } })]),
    web,
    50,
    'Unhealthy',
    { agent: 'n', does: 'cancelUpgrade' },
  ),
  row(
    'the new version is never ready',
    cluster(ONE, [
      app(2000, ready),
      ask(20_000, 'updateApp', { app: { id: '/web', env: { MESOSCOPE_READY_AFTER: 'never' } } }),
    ]),
    web,
    50,
    'NotReady',
    { does: 'cancelUpgrade' },
  ),
  row(
    'marathon#4545: the app that others need is too large',
    cluster(ONE, [shop({ mem: 8000 })]),
    ui,
    40,
    'DeploymentWaits',
    { app: '/shop/db', does: 'addAgent' },
  ),
  row(
    'marathon#5510: the app that others need is sick',
    cluster(ONE, [shop({ ...unhealthy, ...checked })]),
    ui,
    40,
    'DeploymentWaits',
    { app: '/shop/db' },
  ),
  row(
    'marathon#898: the old instance takes its time',
    cluster(ONE, [
      app(2000, {
        env: { MESOSCOPE_SHUTDOWN: '60' },
        taskKillGracePeriodSeconds: 100,
        upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 0 },
      }),
      ask(20_000, 'restartApp', { app: '/web' }),
    ]),
    web,
    40,
    'KillUnanswered',
    { how: 'slow' },
  ),
  row(
    'the launch is lost on its way',
    cluster(ONE, [act(1900, 'loseNext', { from: 'master', to: 'n', name: 'RunTaskMessage' }), app(2000)]),
    web,
    40,
    'Starting',
    { how: 'unheard' },
  ),
  row(
    'sent to an agent that is cut off',
    cluster(ONE, [app(2000), act(6500, 'cutLink', { between: ['n', 'master'] })]),
    web,
    30,
    'Unreachable',
    { how: 'launching' },
  ),
  row(
    'a large image for a batch framework',
    cluster(
      [agents(1, undefined, { imagePullMs: 200_000 })],
      [],
      frameworks(batch('jobs', [{ id: 't', image: 'x/y' }])),
    ),
    jobs,
    40,
    'Pulling',
  ),
  row(
    'marathon#1425: UNIQUE does not count the old version',
    cluster(ONE, [app(2000, { constraints: [['hostname', 'UNIQUE']] }), ask(20_000, 'restartApp', { app: '/web' })]),
    web,
    40,
    null,
  ),
  row(
    'an app of a group without dependencies',
    cluster(ONE, [
      ask(2000, 'submitGroup', {
        group: {
          id: '/shop',
          apps: [
            { id: 'db', cmd: 'sleep 600', cpus: 9 },
            { id: 'ui', cmd: 'sleep 600' },
          ],
        },
      }),
    ]),
    ui,
    40,
    null,
  ),
  row(
    'an app that was scaled to nothing',
    cluster(ONE, [app(2000), ask(20_000, 'scaleApp', { app: '/web', instances: 0 })]),
    web,
    40,
    null,
  ),
  row(
    'a framework that is done and has left',
    cluster(ONE, [], frameworks(batch('jobs', [{ id: 't', runMs: 1000 }], { onDone: 'teardown' }))),
    jobs,
    30,
    null,
  ),
  row(
    'tasks that are wanted later',
    cluster(ONE, [], frameworks(batch('jobs', [{ id: 't', atMs: 50_000 }]))),
    jobs,
    20,
    null,
  ),
  row(
    'an app while its master has a successor',
    cluster(ONE, [act(10_000, 'crashMaster', {}), act(20_000, 'restartMaster', {}), app(36_000)]),
    web,
    59,
    null,
  ),
]
