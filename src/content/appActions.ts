/** Parts that the apps of scenarios, lessons and incidents share. */
import type { Action, JsonDocument } from '#model/scenario/document.ts'

/** Action: a user submits an app to the framework `marathon`. */
export function submitApp(atMs: number, app: JsonDocument): Action {
  return { atMs, do: 'submitApp', framework: 'marathon', app }
}

/** Health check over HTTP every 5 s, from 5 s after the start on. */
export function healthCheck({ maxConsecutiveFailures }: { readonly maxConsecutiveFailures: number }): JsonDocument {
  return {
    protocol: 'HTTP',
    portIndex: 0,
    gracePeriodSeconds: 5,
    intervalSeconds: 5,
    timeoutSeconds: 2,
    maxConsecutiveFailures,
  }
}

/** An app's keys for a port `http` and a readiness check on it every 5 s. */
export const READINESS = {
  portDefinitions: [{ port: 0, name: 'http' }],
  readinessChecks: [
    { name: 'r', protocol: 'HTTP', path: '/ready', portName: 'http', intervalSeconds: 5, timeoutSeconds: 2 },
  ],
} as const
