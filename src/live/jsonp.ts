/**
 * The parameter `jsonp` of the master's endpoints, with which Mesos' web UI reads them. Any page can load a script, and
 * only `Referer` tells which one does; so one origin must be allowed explicitly.
 */
import { type HttpRequest, queryValue, messageReply, normalizePath, type Reply } from './http.ts'
import { endpointAt } from './master/api.ts'

/** Names with dots between them, such as `angular.callbacks._0`. */
const CALLBACK = /^[A-Za-z_$][\w$]*(?:\.[A-Za-z_$][\w$]*)*$/
const MAX_CALLBACK = 128

/** Name of the callback if a request reads an endpoint of the master as JSONP. */
export function jsonpCallback({ method, path, query }: HttpRequest): string | undefined {
  const callback = method === 'GET' ? queryValue(query, 'jsonp') : undefined
  return callback !== undefined && endpointAt(normalizePath(path)) !== null ? callback : undefined
}

/** Refusal of a JSONP request, or null. `allowed`: origin of the page that may send one, without a trailing slash. */
export function jsonpRefusal({ headers }: HttpRequest, callback: string, allowed: string | null): Reply | null {
  if (allowed === null) return messageReply(403, 'jsonp is off; `serve --jsonp ORIGIN` allows it for one page')
  const { referer = '', origin = allowed } = headers
  if (origin !== allowed || !`${referer}/`.startsWith(`${allowed}/`))
    return messageReply(403, 'jsonp is answered only if the header Referer names the page of `serve --jsonp`')
  const isName = callback.length <= MAX_CALLBACK && CALLBACK.test(callback)
  return isName ? null : messageReply(400, 'jsonp must be the name of a function, such as angular.callbacks._0')
}

/** Converts a JSON answer to a script. Source: libprocess, http.cpp, OK. */
export function asScript(reply: Reply, callback: string): Reply {
  if (reply.status !== 200 || reply.json === undefined) return reply
  const headers = { 'content-type': 'text/javascript; charset=utf-8' }
  return { status: 200, headers, text: `${callback}(${JSON.stringify(reply.json)})` }
}
