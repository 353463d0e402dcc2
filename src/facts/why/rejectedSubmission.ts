/** Finds out why a submitted app or its update does not exist: the scheduler rejected it, or none was running. */
import { processIdOf } from '#model/bcs/processIds.ts'
import { fieldOf, listOf } from '#base/json.ts'
import type { Findings } from '#model/explanation.ts'
import { allowedValuesIn } from '#model/marathon/allowedValues.ts'
import { emptyClusterOf } from '#model/marathon/answer.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { UserAction } from '../history/types.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appsOfGroup } from '../trace/owners.ts'

/** The document may define one app or a group, so we search a made-up root group that lists it as both. */
function containsApp({ scenario }: TraceMoment, framework: string, document: unknown, app: string): boolean {
  return (
    processIdOf(scenario, framework, document) === app ||
    appsOfGroup({ apps: [document], groups: [document] }, '/').includes(app)
  )
}

/** The errors in a scheduler's answer, or else its message, and the paths of the fields that they are about. */
export function errorsOf(trace: TraceStore, responseOrdinal: number): { message: string; paths: string } {
  const body = fieldOf(trace.body(responseOrdinal), 'body')
  const details = listOf(body, 'details').flatMap((detail) => {
    // Marathon lists the `errors` of a path; BCS has one `message` for each.
    const message = fieldOf(detail, 'message')
    const errors = message === undefined ? listOf(detail, 'errors') : [message]
    return errors.map((error) => ({ path: String(fieldOf(detail, 'path') ?? '/'), error: String(error) }))
  })
  const messages = details.map(({ path, error }) => (path === '/' ? error : `${path}: ${error}`))
  return {
    message: messages.length > 0 ? messages.join('; ') : String(fieldOf(body, 'message') ?? ''),
    paths: [...new Set(details.map(({ path }) => path))].join(' '),
  }
}

/** Follows a response back to the delivery of its request, and returns the record at which that request was sent. */
export function requestOf(trace: TraceStore, responseOrdinal: number): number | null {
  const delivery = trace.cause[responseOrdinal] ?? -1
  const request = trace.link[delivery] ?? -1
  return trace.type[request] === RECORD.sent ? request : null
}

function allowedValuesOf({ trace, scenario }: TraceMoment, responseOrdinal: number): Pick<WhyFacts, 'allowedValues'> {
  const spec = scenario.frameworks.find(({ id }) => id === trace.fromAt(responseOrdinal))
  const request = requestOf(trace, responseOrdinal)
  if (spec?.kind !== 'marathon' || request === null) return {}
  const route = trace.nameAt(request)
  const isAppUpdate = /^(?:PUT|PATCH) \/v2\/apps/.test(route)
  const kind = route.includes('/v2/groups') ? 'group' : isAppUpdate ? 'appUpdate' : 'appOrPod'
  const allowedValues = allowedValuesIn(kind, fieldOf(trace.body(request), 'body'), emptyClusterOf(spec))
  return allowedValues.length > 0 ? { allowedValues } : {}
}

/** Facts of a response that rejects the app, or null. A response is named after its HTTP status. */
function rejectionFacts(moment: TraceMoment, record: number, app: string): WhyFacts | null {
  const { trace } = moment
  if (!/^[45]\d\d$/.test(trace.nameAt(record))) return null
  const request = requestOf(trace, record)
  if (request === null || !containsApp(moment, trace.fromAt(record), fieldOf(trace.body(request), 'body'), app))
    return null
  return {
    framework: trace.fromAt(record),
    how: 'refused',
    ...errorsOf(trace, record),
    ...allowedValuesOf(moment, record),
  }
}

/** Facts of an action that submits the app while no scheduler is running (it is marked `impossible`), or null. */
function noSchedulerFacts(moment: TraceMoment, record: number, app: string): WhyFacts | null {
  const action = moment.trace.body(record)
  const framework = String(fieldOf(action, 'framework') ?? '')
  const document = ['group', 'app', 'process', 'body'].map((key) => fieldOf(action, key)).find(Boolean)
  if (fieldOf(action, 'impossible') === undefined || !containsApp(moment, framework, document, app)) return null
  return { framework, how: 'unheard' }
}

/** Facts of the newest failed submission from `fromOrdinal` on, or null. */
export function rejectedSubmissionFacts(moment: TraceMoment, app: string, fromOrdinal = 0): WhyFacts | null {
  for (let record = moment.ordinal; record >= fromOrdinal; record -= 1) {
    const type = moment.trace.type[record]
    if (type !== RECORD.sent && type !== RECORD.action) continue
    const found = type === RECORD.sent ? rejectionFacts(moment, record, app) : noSchedulerFacts(moment, record, app)
    if (found) return found
  }
  return null
}

/** Marathon answers a request within this time. */
export const MAX_RESPONSE_MS = 1000

function updatesApp(moment: TraceMoment, framework: string, { action }: UserAction, app: string): boolean {
  if (action['framework'] !== framework) return false
  if (action.do === 'updateApp') return canonicalPath(String(fieldOf(action.app, 'id'))) === app
  if (action.do === 'submitGroup') return containsApp(moment, framework, action.group, app)
  if (action.do !== 'request' || !/^(?:PUT|PATCH)$/.test(String(action['method']))) return false
  const id = /^\/v2\/(?:apps|pods)(\/.+)$/.exec(String(action['path']))?.[1]
  return id === undefined ? containsApp(moment, framework, action['body'], app) : canonicalPath(id) === app
}

/** The last update of an app since its newest version, if the scheduler has refused it. */
export function refusedUpdateAt(moment: TraceMoment, framework: string, app: string): Findings['refusedUpdate'] {
  const { trace, ordinal } = moment
  const history = historyOf(moment)
  const versionOrdinal = stepAt(history.workload(app, framework)?.versions ?? [], ordinal)?.ordinal ?? ordinal
  const update = history.actions.findLast(
    (one) => one.ordinal > versionOrdinal && one.ordinal <= ordinal && updatesApp(moment, framework, one, app),
  )
  if (!update) return undefined
  const lastOrdinal = Math.min(ordinal, trace.ordinalAt(update.atMs + MAX_RESPONSE_MS))
  for (let record = update.ordinal; record <= lastOrdinal; record += 1) {
    if (trace.type[record] !== RECORD.sent || !/^[45]\d\d$/.test(trace.nameAt(record))) continue
    const isAnswer = trace.cause[requestOf(trace, record) ?? -1] === update.ordinal
    if (isAnswer)
      return { atMs: update.atMs, message: errorsOf(trace, record).message, ...allowedValuesOf(moment, record) }
  }
  return undefined
}
