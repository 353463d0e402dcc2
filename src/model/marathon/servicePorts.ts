/**
 * Detects a mistake in an app: without `requirePorts`, a fixed port in `portDefinitions` is only a service port, and
 * the task gets a random host port. Source: PortsMatcher.scala, portsWithRoles.
 */
import { SERVICE_PORTS } from './normalise.ts'
import type { App } from './shape.ts'

/** Matches 9200 in `--port=9200` and `0.0.0.0:9200`, but not in `-Xmx9200m`, `v1.9200` or `sleep 9200`. */
const WHOLE_NUMBER = /(?<![\w.]|sleep )\d+(?![\w.])/g

/**
 * The fixed port on which the app probably listens, since a health check or its command line uses it; else null.
 * `writtenPorts`: the port numbers in the user's document.
 */
export function servicePortOnly(app: App, writtenPorts: readonly unknown[] = []): number | null {
  const { requirePorts, portDefinitions, healthChecks, cmd, args, env } = app
  // An app that reads $PORT0 listens on the port that it gets.
  if (requirePorts || /\$\{?PORT/.test(JSON.stringify([cmd, args, env]))) return null
  const checkedIndexes = healthChecks
    .filter(({ protocol, port }) => protocol !== 'COMMAND' && port === null)
    .map(({ portIndex }) => portIndex ?? 0)
  const numbersInCommand: readonly string[] = [cmd, ...args].join(' ').match(WHOLE_NUMBER) ?? []
  const used = portDefinitions.find(({ port }, index) => {
    if (port === 0) return false
    const isInCommand = numbersInCommand.includes(String(port))
    // Marathon assigns the ports in this range itself, and a saved app has them too.
    if (port >= SERVICE_PORTS.low && port <= SERVICE_PORTS.high) return isInCommand && writtenPorts.includes(port)
    return isInCommand || checkedIndexes.includes(index)
  })
  return used?.port ?? null
}
