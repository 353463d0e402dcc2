/** The documents with which the submit dialog starts, and its examples. */
import { sameJson } from '#base/json.ts'
import { appsAt } from '#derive/panels/seriesIndex.ts'
import { podBehind } from '#model/marathon/podDocument.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import type { Doc } from './appForm.ts'

export const EXAMPLES = {
  sleep: { id: '/sleep', cmd: 'sleep 60', cpus: 0.5, mem: 64, instances: 1 },
  docker: {
    id: '/web',
    container: { type: 'DOCKER', docker: { image: 'nginx' } },
    cpus: 0.5,
    mem: 128,
    instances: 2,
    portDefinitions: [{ port: 0, protocol: 'tcp', name: 'http' }],
    healthChecks: [{ protocol: 'MESOS_HTTP', path: '/', portIndex: 0 }],
  },
  crash: {
    id: '/crash',
    cmd: 'sleep 2; exit 1',
    cpus: 0.1,
    mem: 32,
    instances: 1,
    backoffSeconds: 1,
    backoffFactor: 2,
  },
  pod: {
    id: '/pod',
    scaling: { kind: 'fixed', instances: 1 },
    containers: [
      {
        name: 'web',
        image: { kind: 'DOCKER', id: 'nginx' },
        resources: { cpus: 0.5, mem: 128 },
        endpoints: [{ name: 'http', hostPort: 0 }],
      },
      { name: 'sidecar', exec: { command: { shell: 'sleep infinity' } }, resources: { cpus: 0.1, mem: 32 } },
    ],
  },
} as const

export function printed(doc: unknown): string {
  return JSON.stringify(doc, null, 2)
}

/** Initial document for a new app, with an unused id. */
export function freshText(session: Session): string {
  const { trace } = currentBranch(session)
  const taken = new Set(appsAt(trace, session.cursor.ordinal).map(({ point }) => point.id))
  let id = '/hello'
  for (let n = 2; taken.has(id); n += 1) id = `/hello-${n}`
  return printed({ id, cmd: 'sleep infinity', cpus: 0.5, mem: 64, instances: 1 })
}

function pointOf(session: Session, id: string): AppPoint | undefined {
  return appsAt(currentBranch(session).trace, session.cursor.ordinal).find(({ point }) => point.id === id)?.point
}

/** Settings that the dialog shows for an update if they differ from these defaults. */
const DEFAULTS: Doc = {
  constraints: [],
  healthChecks: [],
  acceptedResourceRoles: null,
  upgradeStrategy: { minimumHealthCapacity: 1, maximumOverCapacity: 1 },
}

function changeDocument(id: string, app: Doc): Doc {
  const { cmd, args, cpus, mem, instances, container, requirePorts, portDefinitions } = app
  const settings = Object.keys(DEFAULTS).filter((key) => !sameJson(app[key] ?? DEFAULTS[key], DEFAULTS[key]))
  return {
    id,
    cmd,
    args,
    cpus,
    mem,
    instances,
    container,
    ...(requirePorts === true ? { portDefinitions, requirePorts } : {}),
    ...Object.fromEntries(settings.map((key) => [key, app[key]])),
  }
}

/** Initial document for an update: an app's id and its most frequently changed fields, or the whole pod. */
export function changeText(session: Session, id: string): string {
  const app = pointOf(session, id)?.app
  return printed(podBehind(app) ?? changeDocument(id, (app ?? {}) as Doc))
}

/** An update keeps absent keys, so a list that the user has removed from the dialog is sent empty. */
export function withClearedLists(session: Session, id: string, update: Doc): Doc {
  const shown = changeDocument(id, (pointOf(session, id)?.app ?? {}) as Doc)
  const cleared = ['constraints', 'healthChecks'].filter((key) => key in shown && !(key in update))
  return { ...update, ...Object.fromEntries(cleared.map((key) => [key, []])) }
}

/** Whether a deployment locks the app, so that an update needs `force`. */
export function isDeploying(session: Session, id: string): boolean {
  return (pointOf(session, id)?.deployments.length ?? 0) > 0
}
