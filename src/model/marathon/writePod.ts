/** Converts a pod to JSON and its health checks to an app's form. Unlike `pod.ts`, this imports no validation code. */
import { formatIso, type SimTime } from '#base/units.ts'
import { withoutNulls } from '../scheduler/reader.ts'
import type { JsonObject } from './jsonText.ts'
import type { Pod, PodContainer } from './readPod.ts'
import type { App, Command, HealthCheck } from './shape.ts'

export function commandText(command: Command): string {
  return 'shell' in command ? command.shell : command.argv.join(' ')
}

/** Health check of a container in the form of an app's. The executor performs all checks of a pod. */
export function healthCheckOf({ healthCheck }: PodContainer, pod: Pod): HealthCheck | null {
  if (healthCheck === null) return null
  const { http, tcp, exec, ...times } = healthCheck
  const endpoint = (http ?? tcp)?.endpoint
  const index = pod.containers.flatMap(({ endpoints }) => endpoints).findIndex(({ name }) => name === endpoint)
  const networkProtocol = tcp ? 'MESOS_TCP' : 'MESOS_HTTP'
  return {
    ...times,
    protocol: exec ? 'COMMAND' : networkProtocol,
    path: http?.path ?? null,
    port: null,
    portIndex: exec ? null : index,
    command: exec && { value: commandText(exec.command) },
    ignoreHttp1xx: false,
    ipProtocol: 'IPv4',
  }
}

/** The pod as Marathon prints it. */
export function podJson({ pod, instances }: App, version?: SimTime): JsonObject {
  const stamp = version === undefined ? null : formatIso(version)
  return withoutNulls({ ...pod, version: stamp, scaling: { kind: 'fixed', instances } }) as JsonObject
}
