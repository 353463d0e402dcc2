/** Answers a lesson's requests with the live cluster's API, on a copy of the run. */
import { isPlainObject } from '#base/json.ts'
import { type HttpRequest, messageReply, normalizePath, type Reply } from '#live/http.ts'
import { marathonApi } from '#live/marathon/api.ts'
import { issuesText, Session } from '#live/session.ts'
import type { LessonReply, LessonRequest } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withoutActionsAfter } from '#model/scenario/edit.ts'

const EVENTS_PER_STEP = 2000
const HEADERS = { host: 'localhost:8080', 'content-type': 'application/json' }
/** The parser of lessons refuses `/v2/events`. */
const NO_STREAMS = { open: () => messageReply(406, 'A lesson cannot show a stream') }

/** Keeps the members on these paths, in their order. A path continues in every entry of a list. */
function selectFields(value: unknown, paths: readonly (readonly string[])[]): unknown {
  if (paths.some((path) => path.length === 0)) return value
  if (Array.isArray(value)) return value.map((entry) => selectFields(entry, paths))
  if (!isPlainObject(value)) return value
  const keys = [...new Set(paths.map(([key = '']) => key))].filter((key) => Object.hasOwn(value, key))
  const pathsBelow = (key: string) => paths.filter(([first]) => first === key).map((path) => path.slice(1))
  return Object.fromEntries(keys.map((key) => [key, selectFields(value[key], pathsBelow(key))]))
}

/** An error is shown whole, because it has none of the fields that the author expected. */
export function excerptOf({ status, json }: Reply, { fields }: LessonRequest): LessonReply {
  if (!fields || status >= 400 || json === undefined) return { status, json, isExcerpt: false }
  const paths = fields.map((field) => field.split('.'))
  const excerpt = selectFields(json, paths)
  return { status, json: excerpt, isExcerpt: JSON.stringify(excerpt).length < JSON.stringify(json).length }
}

function httpRequestOf({ method = 'GET', path, query = {}, body }: LessonRequest): HttpRequest {
  return {
    method,
    path: normalizePath(path),
    query: new Map(Object.entries(query).map(([name, value]) => [name, [value]])),
    headers: HEADERS,
    body: body ? JSON.stringify(body) : '',
  }
}

/** Later actions are left out, so that a change does not conflict with the scenario's own copy of it. */
function* sessionAt(document: ScenarioDocument, atMs: number): Generator<void, Session> {
  const session = Session.of(withoutActionsAfter(document, atMs))
  if (!session.ok) throw new Error(issuesText(session.error))
  while (!session.value.advance(atMs, EVENTS_PER_STEP)) yield
  if (session.value.isTraceFull) throw new Error('the run is too long')
  return session.value
}

export function* repliesAt(
  document: ScenarioDocument,
  atMs: number,
  requests: readonly LessonRequest[],
): Generator<void, readonly LessonReply[]> {
  const replies: LessonReply[] = []
  let unchanged: Session | null = null
  for (const request of requests) {
    const session: Session = unchanged ?? (yield* sessionAt(document, Math.floor(atMs)))
    const http = httpRequestOf(request)
    replies.push(excerptOf(marathonApi(session, NO_STREAMS, http) as Reply, request))
    unchanged = http.method === 'GET' ? session : null
  }
  return replies
}
