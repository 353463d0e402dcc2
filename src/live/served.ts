/** The address that the cluster advertises to a client, and the details of its tasks. */
import type { LiveServerInfo } from '#sim/components/served.ts'
import type { HttpRequest } from './http.ts'
import type { Session } from './session.ts'

export const LOOPBACK = '127.0.0.1'

/** The port is taken from the `Host` header, so that it is right behind a forwarded port. */
export function serverInfoFor({ ip = LOOPBACK, headers }: HttpRequest, { launches }: Session): LiveServerInfo {
  const port = Number(/:(\d+)$/.exec(headers['host'] ?? '')?.[1] ?? 80)
  return { ip, port, detailsOf: launches.detailsOf }
}
