/** Functions that draw common keys of actions for random clusters, and a minimal BCS Process. */
import type { Chooser, Keys } from './chooser.ts'

export function on(c: Chooser, kind: 'marathon' | 'batch' | 'bcs', keys: () => Keys): Keys | null {
  const framework = c.framework(kind)
  return framework && { ...framework, ...keys() }
}

export function anApp(c: Chooser): Keys | null {
  return on(c, 'marathon', () => ({ app: c.appId() }))
}

export function aProcess(c: Chooser): Keys | null {
  return on(c, 'bcs', () => ({ process: c.processName() }))
}

export function aTask(c: Chooser, keys: Keys = {}): Keys | null {
  const found = c.task()
  return found && { task: found.task, ...keys }
}

export function aWay(c: Chooser, keys: Keys): Keys | null {
  const way = c.way()
  return way && { ...way, ...keys }
}

export function found(key: string, value: unknown): Keys | null {
  return value === null ? null : { [key]: value }
}

/** Minimal document from which the BCS scheduler starts a process. */
export function sampleProcess(name: string, { cpus, mem, count } = { cpus: 0.1, mem: 64, count: 1 }): Keys {
  const commands = { startCmd: './start.sh', stopCmd: './stop.sh', reloadCmd: './reload.sh', startGracePeriod: 1 }
  const processes = [{ procName: name, ...commands, resources: { limits: { cpu: `${cpus}`, memory: `${mem}` } } }]
  const spec = { instance: count, template: { spec: { processes } } }
  return { apiVersion: 'v4', kind: 'process', metadata: { name, namespace: 'play' }, spec }
}

/** Requests for random clusters that have no action of their own; `app` is the id of an app. */
export const REQUESTS: readonly ((app: string) => Keys)[] = [
  (app) => ({ method: 'PUT', path: '/v2/apps', list: [{ id: app, instances: 2 }], query: { force: 'true' } }),
  (app) => ({ method: 'PATCH', path: '/v2/apps', list: [{ id: app, instances: 1 }] }),
  (app) => ({ method: 'PATCH', path: `/v2/apps${app}`, body: { instances: 3 }, query: { force: 'true' } }),
  (app) => ({ method: 'DELETE', path: `/v2/apps${app}/tasks` }),
  (app) => ({ method: 'DELETE', path: `/v2/apps${app}/tasks`, query: { scale: 'true' } }),
  () => ({ method: 'POST', path: '/v2/tasks/delete', body: { ids: [] } }),
  () => ({ method: 'DELETE', path: '/v2/deployments/none' }),
  () => ({ method: 'POST', path: '/v2/groups', body: { id: '/made', apps: [{ id: 'x', cmd: 'sleep 9', mem: 32 }] } }),
  () => ({ method: 'DELETE', path: '/v2/groups', query: { force: 'true' } }),
  () => ({ method: 'DELETE', path: '/v2/leader' }),
]
