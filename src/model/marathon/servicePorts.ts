/** A port that looks like the app's own, but is only its service port. Source: PortsMatcher.scala, portsWithRoles. */
import { SERVICE_PORTS } from './normalise.ts'
import type { App } from './shape.ts'

/** The fixed port that a health check misses because the task gets a random one; null if there is none. */
export function servicePortOnly({ requirePorts, portDefinitions, healthChecks, cmd, args, env }: App): number | null {
  const checked = healthChecks.flatMap(({ protocol, port, portIndex }) =>
    protocol === 'COMMAND' || port !== null ? [] : (portDefinitions[portIndex ?? 0]?.port ?? []),
  )
  // Marathon assigns service ports from this range, so a saved app has them without anyone's intent.
  const port = checked.find((one) => one !== 0 && (one < SERVICE_PORTS.low || one > SERVICE_PORTS.high))
  if (requirePorts || port === undefined) return null
  // An app that reads $PORT0 listens where the check goes.
  return /\$\{?PORT/.test(JSON.stringify([cmd, args, env])) ? null : port
}
