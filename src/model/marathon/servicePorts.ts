/**
 * Detects a mistake in an app: without `requirePorts`, a fixed port in `portDefinitions` is only a service port, and
 * the task gets a random host port. Source: PortsMatcher.scala, portsWithRoles.
 */
import { SERVICE_PORTS } from './normalise.ts'
import type { App } from './shape.ts'

/** The fixed port on which the app probably listens while its health check probes the random one; else null. */
export function servicePortOnly({ requirePorts, portDefinitions, healthChecks, cmd, args, env }: App): number | null {
  const checked = healthChecks.flatMap(({ protocol, port, portIndex }) =>
    protocol === 'COMMAND' || port !== null ? [] : (portDefinitions[portIndex ?? 0]?.port ?? []),
  )
  // Ports in this range are skipped: Marathon assigns them itself, so the user probably did not choose them.
  const port = checked.find((one) => one !== 0 && (one < SERVICE_PORTS.low || one > SERVICE_PORTS.high))
  if (requirePorts || port === undefined) return null
  // An app that reads $PORT0 listens where the check goes.
  return /\$\{?PORT/.test(JSON.stringify([cmd, args, env])) ? null : port
}
