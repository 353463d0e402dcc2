/** The documents with which the submit dialog starts, and its examples. */
import { appsAt } from '#derive/panels/seriesIndex.ts'
import { podBehind } from '#model/marathon/podDocument.ts'
import { currentBranch, type Session } from '#store/session/session.ts'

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

/** Initial document for an update: an app's id and its most frequently changed fields, or the whole pod. */
export function changeText(session: Session, id: string): string {
  const { trace } = currentBranch(session)
  const app = appsAt(trace, session.cursor.ordinal).find(({ point }) => point.id === id)?.point.app
  const { cmd, args, cpus, mem, instances, container } = (app ?? {}) as Readonly<Record<string, unknown>>
  return printed(podBehind(app) ?? { id, cmd, args, cpus, mem, instances, container })
}
