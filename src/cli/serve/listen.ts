/** Opens the server's port on all addresses of the host. */
import { once } from 'node:events'
import { createServer, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { CliError } from '../cliError.ts'

export interface Listening {
  /** Address such as `http://localhost:4173/`. */
  readonly url: string
  readonly port: number
  readonly close: () => Promise<void>
}

export interface ListenOptions {
  readonly host: string
  readonly port: number
  /** Whether the user requested this port, so that no other one may be used. */
  readonly isPortFixed: boolean
}

/** Number of further ports that are tried. */
const MORE_PORTS = 20

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? ''
}

async function closeAll(servers: readonly Server[]): Promise<void> {
  for (const server of servers) server.closeAllConnections()
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))))
}

/** Port that the system chose for port 0. */
function portOf([server]: readonly Server[]): number | null {
  return server ? (server.address() as AddressInfo).port : null
}

/** Listens on all addresses of a host, with the same port. */
async function listenAll(handle: RequestListener, host: string, port: number): Promise<readonly Server[]> {
  const servers: Server[] = []
  // `localhost` has two addresses, and clients differ in which one they try.
  for (const address of host === 'localhost' ? ['127.0.0.1', '::1'] : [host]) {
    try {
      const server = createServer(handle).listen(portOf(servers) ?? port, address)
      await once(server, 'listening')
      servers.push(server)
    } catch (error) {
      if (servers.length > 0 && codeOf(error) !== 'EADDRINUSE') continue // The machine has no IPv6.
      await closeAll(servers)
      throw error
    }
  }
  return servers
}

function urlOf(host: string, port: number): string {
  const shown = host === '0.0.0.0' || host === '::' ? 'localhost' : host
  return `http://${shown.includes(':') ? `[${shown}]` : shown}:${port}/`
}

const REASONS: Readonly<Record<string, string>> = {
  EADDRINUSE: 'another program has it (--port N, or PORT=N, sets another)',
  EACCES: 'this user may not use it (--port N, or PORT=N, sets another)',
  EADDRNOTAVAIL: 'this machine has no such address',
  ENOTFOUND: 'this machine has no such address',
}

/** Listens on the requested port, or on the next free one if that is allowed. */
export async function listen(handle: RequestListener, { host, port, isPortFixed }: ListenOptions): Promise<Listening> {
  for (let next = port; ; next += 1) {
    try {
      const servers = await listenAll(handle, host, next)
      const found = portOf(servers) ?? next
      return { url: urlOf(host, found), port: found, close: () => closeAll(servers) }
    } catch (error) {
      if (codeOf(error) === 'EADDRINUSE' && !isPortFixed && next < port + MORE_PORTS) continue
      const reason = REASONS[codeOf(error)] ?? (error instanceof Error ? error.message : String(error))
      throw new CliError(`The page cannot be served on port ${next} of ${host}: ${reason}`)
    }
  }
}
