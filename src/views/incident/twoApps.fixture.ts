/** Runs like a user's own: a plain app, a Docker app with a health check, and then one incident. */
const framework = 'marathon'
const agent = 'agent-1'
/** The first instance of /api. Task ids depend only on the seed. */
const task = 'api.instance-f3bc1010-d06e-1640-9feb-e2b80c8a017a._app.1'
const between = ['master', agent]

const docker = (image: string) => ({ container: { type: 'DOCKER', docker: { image } } })
const scale = (app: string, instances: number) => ({ do: 'scaleApp', framework, app, instances })
const update = (image: string) => ({ do: 'updateApp', framework, app: { id: '/api', ...docker(image) } })

const CHECK = {
  protocol: 'COMMAND',
  command: { value: './healthy' },
  intervalSeconds: 5,
  timeoutSeconds: 2,
  delaySeconds: 5,
  gracePeriodSeconds: 30,
}
const WEB = { id: '/web', cmd: 'serve', cpus: 1, mem: 512, instances: 3 }
export const API = { id: '/api', ...docker('nginx:1.26'), cpus: 0.5, mem: 256, instances: 2, healthChecks: [CHECK] }

/** `incident` has the further actions by their time in ms. */
export function twoApps(incident: Record<number, object>, api: object = API) {
  return {
    version: 1,
    seed: 1,
    agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }],
    frameworks: [{ id: framework, kind: 'marathon' }],
    actions: [
      { atMs: 10_000, do: 'submitApp', framework, app: WEB },
      { atMs: 20_000, do: 'submitApp', framework, app: api },
      ...Object.entries(incident).map(([atMs, action]) => ({ atMs: Number(atMs), ...action })),
    ],
    untilMs: 600_000,
  }
}

export const TWO_APP_RUNS = {
  'add-agent': twoApps({
    60_000: scale('/web', 14),
    80_000: { do: 'addAgent', agent: { id: 'agent-4', resources: 'cpus:6;mem:4096;ports:[31000-32000]' } },
  }),
  'agent-crash': twoApps({ 60_000: { do: 'crashAgent', agent } }),
  'cut-link': twoApps({ 60_000: { do: 'cutLink', between } }),
  drain: twoApps({ 60_000: { do: 'drainAgent', agent } }),
  'failing-pull': twoApps({ 60_000: { do: 'failLaunches', step: 'pull', app: '/api' }, 65_000: update('shop:2') }),
  'heal-link': twoApps({ 60_000: { do: 'cutLink', between }, 180_000: { do: 'healLink', between } }),
  'lost-launch': twoApps({
    60_000: { do: 'loseMessage', from: 'master', to: '*', name: 'RunTaskMessage' },
    60_001: scale('/web', 4),
  }),
  'mark-gone': twoApps({ 60_000: { do: 'markAgentGone', agent } }),
  'no-master': twoApps({
    60_000: { do: 'crashMaster' },
    70_000: { do: 'failTask', task },
    110_000: { do: 'restartMaster' },
  }),
  'no-scheduler': twoApps({
    60_000: { do: 'crashScheduler', framework },
    70_000: { do: 'failTask', task },
    110_000: { do: 'restartScheduler', framework },
  }),
  'out-of-memory': twoApps({ 60_000: { do: 'exceedMemory', task } }),
  'power-off': twoApps({ 60_000: { do: 'powerOff', agent } }),
  reboot: twoApps({ 60_000: { do: 'powerOff', agent }, 90_000: { do: 'restartAgent', agent } }),
  'scale-up': twoApps({ 60_000: scale('/api', 6) }),
  'task-crash': twoApps({ 60_000: { do: 'failTask', task } }),
  'too-many': twoApps({ 60_000: scale('/web', 14) }),
  unhealthy: twoApps({ 60_000: { do: 'setHealth', task, healthy: false } }),
  upgrade: twoApps({ 60_000: update('nginx:1.27') }),
}
