/** Refuses requests from other web pages: only local programs and Mesoscope's own page may use the cluster. */
import { type HttpRequest, messageReply, type Reply } from './http.ts'
import { jsonpCallback, jsonpRefusal } from './jsonp.ts'

/**
 * Accepted host names of this machine, without port: `localhost`, `127.0.0.1`, its own name, and the address that
 * the server is bound to.
 */
export type HostNames = ReadonlySet<string>

/** Names for a server bound to `host`. `*` marks one bound to all addresses. Requests put IPv6 in brackets. */
export function hostNames(host: string, machineName: string): HostNames {
  const bound = host.toLowerCase()
  const isAll = bound === '0.0.0.0' || bound === '::'
  const inRequests = bound.includes(':') ? `[${bound}]` : bound
  return new Set(['localhost', '127.0.0.1', '[::1]', machineName.toLowerCase(), inRequests, ...(isAll ? ['*'] : [])])
}

const ADDRESS = /^(?:\d+\.\d+\.\d+\.\d+|\[[\da-f:.]+\])$/i

/**
 * Whether a request names this machine as its host. Unknown names are refused, because anyone can point a name to
 * this address (DNS rebinding); IP addresses cannot be abused that way. `*`: bound to all addresses.
 */
function isOwnHost(host: string, names: HostNames): boolean {
  const name = host.toLowerCase().replace(/:\d+$/, '')
  return names.has(name) || (names.has('*') && ADDRESS.test(name))
}

/** Refusal of a request, or null if it is allowed. `jsonpOrigin`: the page that may read the master with JSONP. */
export function refuseForeignRequest(
  request: HttpRequest,
  names: HostNames,
  jsonpOrigin: string | null = null,
): Reply | null {
  const { headers } = request
  const { host = '', origin } = headers
  if (!isOwnHost(host, names)) return messageReply(403, `The cluster does not answer to the host '${host}'`)
  const callback = jsonpCallback(request)
  if (callback !== undefined) return jsonpRefusal(request, callback, jsonpOrigin)
  const isForeign = origin !== undefined && origin.toLowerCase() !== `http://${host.toLowerCase()}`
  if (isForeign || headers['sec-fetch-site'] === 'cross-site')
    return messageReply(403, 'The cluster does not answer to pages from elsewhere')
  return null
}
