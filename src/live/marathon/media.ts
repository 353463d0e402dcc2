/** Media types that Marathon accepts and returns, selected as Jersey does by the annotations of its resources. */
import { type HttpRequest, messageReply, type Reply } from '../http.ts'

/** Whether an `Accept` header such as `application/json;q=0.9, text/*` includes JSON. */
function takesJson(accept: string): boolean {
  return accept.split(',').some((one) => /^\s*(?:\*\/\*|application\/(?:\*|json))\s*(?:;|$)/i.test(one))
}

/** Requests on groups accept a body of any type. Source: GroupsResource.scala, without `Consumes`. */
const ANY_BODY = /^\/v2\/groups(?:\/|$)/

/** Refusal with status 415 or 406, or null. */
export function mediaRefusal({ path, headers }: HttpRequest): Reply | null {
  const { 'content-type': type, accept } = headers
  if (type !== undefined && !ANY_BODY.test(path) && !/^application\/json\s*(?:;|$)/i.test(type))
    return messageReply(415, 'Unsupported Media Type')
  return accept === undefined || accept.trim() === '' || takesJson(accept) ? null : messageReply(406, 'Not Acceptable')
}
