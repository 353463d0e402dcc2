/** Nineteen minutes in the playground, in which faults, repairs and updates of five apps overlap. */
import { PLAYGROUND } from '#content/scenarios/playground.ts'

const framework = 'marathon'
const rack = (name: string) => ({ attributes: { rack: name } })

export const LONG_SESSION = {
  ...PLAYGROUND,
  agents: [{ ...PLAYGROUND.agents[0], overrides: { 1: rack('a'), 2: rack('b'), 3: rack('a') } }],
  master: { maxAgentPingTimeouts: 2 },
  untilMs: 1_140_000,
  actions: [
    {
      atMs: 10001,
      do: 'submitApp',
      framework,
      app: { id: '/api', cmd: 'sleep infinity', cpus: 1, mem: 512, instances: 3 },
    },
    {
      atMs: 140000,
      do: 'submitApp',
      framework,
      app: { id: '/big', cmd: 'sleep infinity', cpus: 6, mem: 512, instances: 1 },
    },
    { atMs: 141010, do: 'updateApp', framework, app: { id: '/big', cpus: 4 }, force: true },
    { atMs: 150000, do: 'updateApp', framework, app: { id: '/api', env: { DEPLOYED_VERSION: '2' } } },
    {
      atMs: 160000,
      do: 'updateApp',
      framework,
      app: {
        id: '/api',
        env: { DEPLOYED_VERSION: '2', MESOSCOPE_HEALTHY_AFTER: 'never' },
        healthChecks: [
          {
            protocol: 'COMMAND',
            command: { value: 'true' },
            delaySeconds: 1,
            intervalSeconds: 2,
            timeoutSeconds: 1,
            gracePeriodSeconds: 7200,
          },
        ],
      },
    },
    { atMs: 233000, do: 'cancelDeployment', framework, app: '/api' },
    { atMs: 240000, do: 'powerOff', agent: 'agent-1' },
    { atMs: 280000, do: 'crashMaster' },
    { atMs: 285000, do: 'restartMaster' },
    { atMs: 315000, do: 'restartAgent', agent: 'agent-1' },
    {
      atMs: 364083,
      do: 'submitApp',
      framework,
      app: {
        id: '/racks',
        cmd: 'sleep infinity',
        cpus: 0.5,
        mem: 512,
        instances: 4,
        constraints: [['rack', 'GROUP_BY', '2']],
      },
    },
    {
      atMs: 425000,
      do: 'addAgent',
      agent: { id: 'agent-4', resources: 'cpus:4;mem:4096;ports:[31000-32000]', attributes: { rack: 'new' } },
    },
    {
      atMs: 435000,
      do: 'submitApp',
      framework,
      app: { id: '/nginx', container: { type: 'DOCKER', docker: { image: 'nginx' } }, cpus: 1, mem: 256, instances: 2 },
    },
    {
      atMs: 445000,
      do: 'submitApp',
      framework,
      app: {
        id: '/shop',
        cmd: 'sleep infinity',
        cpus: 0.5,
        mem: 64,
        instances: 2,
        container: { type: 'DOCKER', docker: { image: 'shop:1.0' } },
        healthChecks: [{ protocol: 'HTTP', portIndex: 0, path: '/health' }],
      },
    },
    { atMs: 446004, do: 'loseMessage', name: 'ACCEPT', from: 'driver:marathon', to: 'master' },
    { atMs: 820000, do: 'scaleApp', framework, app: '/shop', instances: 5 },
    { atMs: 895000, do: 'destroyApp', framework, app: '/big' },
    { atMs: 905000, do: 'cutLink', between: ['master', 'agent-3'] },
    { atMs: 955000, do: 'healLink', between: ['master', 'agent-3'] },
    { atMs: 960000, do: 'drainAgent', agent: 'agent-4' },
    { atMs: 968500, do: 'crashScheduler', framework },
    { atMs: 969500, do: 'restartScheduler', framework },
    { atMs: 1000000, do: 'reactivateAgent', agent: 'agent-4' },
    {
      atMs: 1000098,
      do: 'crashExecutor',
      executor: 'api.instance-c8768824-29ab-13ad-83aa-bc8dc08e14a6._app.1@agent-2',
    },
    { atMs: 1007000, do: 'restartApp', framework, app: '/api' },
    { atMs: 1011000, do: 'updateApp', framework, app: { id: '/api', env: { DEPLOYED_VERSION: '3' } } },
    { atMs: 1016000, do: 'crashAgent', agent: 'agent-2' },
    { atMs: 1026500, do: 'restartAgent', agent: 'agent-2' },
    { atMs: 1030000, do: 'markAgentGone', agent: 'agent-1' },
    { atMs: 1041500, do: 'failLaunches', step: 'memory', app: '/nginx' },
    { atMs: 1042000, do: 'restartApp', framework, app: '/nginx' },
    {
      atMs: 1072000,
      do: 'addAgent',
      agent: { id: 'agent-5', resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' },
    },
    { atMs: 1073500, do: 'updateApp', framework, app: { id: '/shop', env: { MESOSCOPE_HEALTHY_AFTER: 'never' } } },
    { atMs: 1104000, do: 'cancelDeployment', framework, app: '/shop' },
    { atMs: 1110000, do: 'destroyApp', framework, app: '/nginx' },
  ],
}
