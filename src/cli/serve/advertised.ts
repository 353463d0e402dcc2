/** Chooses the IP address that the cluster puts into pids and leader addresses. */
import { isIP } from 'node:net'
import { LOOPBACK } from '#live/served.ts'

/**
 * `bound`: the value of `--host`; `header`: the request's `Host`; `local`: the address on which the request arrived. A
 * server on all addresses prefers the one that the client used, because a port may be forwarded to it.
 */
export function advertisedIp(bound: string, header = '', local = LOOPBACK): string {
  if (bound === 'localhost') return LOOPBACK
  const arrivedOn = local.replace(/^::ffff:(?=\d+\.)/, '')
  if (bound !== '0.0.0.0' && bound !== '::') return arrivedOn
  const name = header.replace(/:\d+$/, '').replace(/^\[|\]$/g, '')
  if (name === 'localhost' || name === bound) return LOOPBACK
  return isIP(name) === 0 ? arrivedOn : name
}
