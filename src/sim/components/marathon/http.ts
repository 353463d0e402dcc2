/**
 * Marathon's REST interface: each request gets one response. Source: AppsResource.scala and its neighbours;
 * docs/reference/marathon.md#other-errors, #rest-interface.
 */
import type { StatusCode } from '#model/messages/marathon.ts'
import { formatIso } from '#base/units.ts'
import type { HttpAnswer, HttpRequest } from '#model/messages/marathonBodies.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import { infoJson } from './answers/info.ts'
import type { MarathonApi } from './data.ts'
import { publish } from './events.ts'
import type { DeploymentRecord } from './store.ts'

export interface Request extends HttpRequest {
  readonly from: string
  readonly method: string
}

export function answer(
  api: MarathonApi,
  { from, method, path }: Request,
  status: StatusCode,
  body?: unknown,
  headers?: Readonly<Record<string, string>>,
): void {
  const content: HttpAnswer = {
    request: `${method} ${path}`,
    ...(headers === undefined ? {} : { headers }),
    ...(body === undefined ? {} : { body }),
  }
  api.send(from, `${status}`, content)
}

export function refuse(api: MarathonApi, request: Request, status: StatusCode, message: string): void {
  answer(api, request, status, { message })
}

export function answerDeployment(
  api: MarathonApi,
  request: Request,
  plan: DeploymentRecord,
  status: StatusCode = 200,
  headers: Readonly<Record<string, string>> = {},
): void {
  const body = { version: formatIso(plan.version), deploymentId: plan.id }
  answer(api, request, status, body, { ...headers, 'Marathon-Deployment-Id': plan.id })
}

/** Value of `?force=`, or the route's default. */
export function isForced({ query }: Request, { byDefault = false } = {}): boolean {
  const force = query?.['force']
  return force === undefined ? byDefault : force === 'true'
}

/** Removes prefix and suffix from a path: `/v2/apps/group/app/restart` becomes `/group/app`. */
export function appInPath({ path }: Request, prefix: string, suffix = ''): string {
  const inner = path.slice(prefix.length, suffix === '' ? undefined : -suffix.length)
  return inner.startsWith('/') ? inner : `/${inner}`
}

/** Answers `GET /v2/info` with the leader and the framework's id. */
export function getInfo(api: MarathonApi, request: Request): void {
  answer(api, request, 200, infoJson(api.data))
}

/** Opens an event stream: the response stays open and events follow on it. */
export function getEvents(api: MarathonApi, request: Request): void {
  api.data.streams.add(request.from)
  api.link(request.from) // Watches the client, so that the stream ends when the client does.
  answer(api, request, 200)
  publish(api, 'event_stream_attached', { remoteAddress: request.from })
}

export function streamEnded(api: MarathonApi, event: SimEvent): void {
  if (!api.data.streams.delete(event.peer ?? '')) return
  publish(api, 'event_stream_detached', { remoteAddress: event.peer })
}
