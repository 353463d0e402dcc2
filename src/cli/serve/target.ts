/** Parses the URL of an HTTP request, and strips the path prefixes of DC/OS. */
import type { IncomingMessage } from 'node:http'

const DUMMY_ORIGIN = 'http://localhost'

/** Paths under which DC/OS' Admin Router serves Marathon and the leading master. */
const ADMIN_ROUTER_PREFIX = /^\/+(?:service\/+marathon|mesos)(?=\/)/

/**
 * Address of a request. Clients that join a base address with a trailing slash and a path request `//v2/apps`;
 * clients behind a proxy send the whole address.
 */
export function requestUrl(request: IncomingMessage): URL {
  const target = absoluteUrl(request)
  target.pathname = target.pathname.replace(ADMIN_ROUTER_PREFIX, '')
  return target
}

function absoluteUrl({ url = '/' }: IncomingMessage): URL {
  try {
    return /^https?:\/\//i.test(url) ? new URL(url) : new URL(`${DUMMY_ORIGIN}${url.startsWith('/') ? '' : '/'}${url}`)
  } catch {
    return new URL(DUMMY_ORIGIN)
  }
}
