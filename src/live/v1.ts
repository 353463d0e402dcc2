/**
 * Common checks for requests to the master's APIs of version 1: method, headers and JSON. Source: master/http.cpp,
 * api, scheduler.
 */
import type { HttpRequest, Reply } from './http.ts'

export function textReply(status: number, text = ''): Reply {
  return { status, headers: { 'content-type': 'text/plain; charset=utf-8' }, text }
}

export const JSON_ONLY_MESSAGE =
  'The simulated master speaks JSON: set Content-Type and Accept to application/json. Protobuf is not understood here.'

/** Refusal of a request because of its method or headers, or null. */
export function methodOrTypeRefusal({ method, headers }: HttpRequest): Reply | null {
  if (method !== 'POST') {
    const reply = textReply(405, `Expecting one of { 'POST' }, but received '${method}'`)
    return { ...reply, headers: { ...reply.headers, allow: 'POST' } }
  }
  const type = headers['content-type']
  if (type === undefined) return textReply(400, "Expecting 'Content-Type' to be present")
  return /^application\/json\b/i.test(type) ? null : textReply(415, JSON_ONLY_MESSAGE)
}

export function acceptsJson({ headers }: HttpRequest): boolean {
  const accept = headers['accept']
  return accept === undefined || accept === '' || /application\/(?:json|\*)|\*\/\*/i.test(accept)
}

export const NOT_JSON = textReply(400, 'Failed to parse body into JSON: syntax error')
