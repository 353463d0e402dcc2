/**
 * Extracts evidence of why an app does not run from imported Marathon responses: declined offers, a launch delay and the
 * last failed task. The evidence goes into the app's JSON, under keys that Marathon ignores and `facts/why` reads.
 */
import type { Fields } from '#base/json.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { podOfAction } from '../marathon/podDocument.ts'
import type { JsonDocument, ScenarioDocument } from '../scenario/document.ts'
import { appsInGroup } from './apps.ts'
import { numberOf, objectAt, objectsAt, textAt, textsAt } from './dump/values.ts'
import { responsesOfKind } from './masterResponses.ts'
import type { Notes } from './note.ts'
import type { RecognisedFile } from './recognise.ts'

type EvidenceById = ReadonlyMap<string, Fields>

/** Adds the evidence of the imported files to the scenario's apps. */
export function withEvidence(
  document: ScenarioDocument,
  files: readonly RecognisedFile[],
  notes: Notes,
): ScenarioDocument {
  const evidence = evidenceIn(files, notes)
  if (evidence.size === 0) return document
  const annotate = (app: JsonDocument) => annotateApp(app, evidence)
  const frameworks = document.frameworks.map((framework) => {
    if (framework.kind !== 'marathon' || !framework.apps) return framework
    return {
      ...framework,
      apps: framework.apps.map(annotate),
      ...(framework.pods && { pods: framework.pods.map(annotate) }),
    }
  })
  const actions = document.actions?.map((action) => {
    if (action.do === 'submitApp') return { ...action, app: annotate(action.app) }
    if (action.do === 'request' && action.body && podOfAction(action)) return { ...action, body: annotate(action.body) }
    return action.do === 'submitGroup' ? { ...action, group: annotateGroup(action.group, evidence) } : action
  })
  return { ...document, frameworks, ...(actions ? { actions } : {}) }
}

/** Adds the evidence to an app or a pod whose id is relative to the group `base`. */
function annotateApp(app: JsonDocument, evidence: EvidenceById, base = '/'): JsonDocument {
  return { ...app, ...evidence.get(canonicalPath(textAt(app, 'id'), base)) }
}

function annotateGroup(group: JsonDocument, evidence: EvidenceById, base = '/'): JsonDocument {
  const id = canonicalPath(textAt(group, 'id'), base)
  const apps = objectsAt(group, 'apps').map((app) => annotateApp(app, evidence, id))
  const groups = objectsAt(group, 'groups').map((inner) => annotateGroup(inner, evidence, id))
  return { ...group, ...(Array.isArray(group['apps']) && { apps }), ...(Array.isArray(group['groups']) && { groups }) }
}

function evidenceIn(files: readonly RecognisedFile[], notes: Notes): EvidenceById {
  const apps = files.flatMap(({ found }) => {
    if (found.kind === 'group') return appsInGroup(found.group)
    return found.kind === 'apps' ? found.apps : []
  })
  const evidence = new Map<string, Fields>()
  const add = (app: Fields, fields: Fields): void => {
    const id = canonicalPath(textAt(app, 'id'))
    if (Object.keys(fields).length > 0) evidence.set(id, { ...evidence.get(id), ...fields })
  }
  for (const app of apps) add(app, failureEvidence(app))
  for (const entry of queueEntries(files))
    add(queuedRunSpec(entry), {
      ...failureEvidence(queuedRunSpec(entry)),
      ...offerEvidence(entry),
      ...delayEvidence(entry),
    })
  for (const [id, fields] of evidence)
    if ('lastTaskFailure' in fields)
      notes.add('failed', `${id} (${textAt(objectAt(fields, 'lastTaskFailure'), 'state')})`)
  return evidence
}

/** The entries of all saved responses of `GET /v2/queue`. */
export function queueEntries(files: readonly RecognisedFile[]): readonly Fields[] {
  return responsesOfKind(files, 'queue').flatMap((response) => objectsAt(response, 'queue'))
}

/** The app or pod of an entry of the queue. */
export function queuedRunSpec(entry: Fields): Fields {
  return objectAt(entry, 'pod' in entry ? 'pod' : 'app')
}

/** The last failure, unless the app's configuration has changed since. */
function failureEvidence(app: Fields): Fields {
  const failure = objectAt(app, 'lastTaskFailure')
  const changedAt = textAt(objectAt(app, 'versionInfo'), 'lastConfigChangeAt')
  if (textAt(failure, 'state') === '' || Date.parse(textAt(failure, 'version')) < Date.parse(changedAt)) return {}
  const entries = ['state', 'message', 'host'].map((key) => [key, textAt(failure, key)])
  return { lastTaskFailure: Object.fromEntries(entries) }
}

/** The reasons for which the newest offers were declined, from the summary in an entry of the queue. */
export function declineReasons(entry: Fields): readonly string[] {
  const summary = objectsAt(entry['processedOffersSummary'], 'rejectSummaryLastOffers')
  return summary.filter(({ declined }) => Number(declined) > 0).map((step) => textAt(step, 'reason'))
}

function offerEvidence(entry: Fields): Fields {
  const ofOffers = objectsAt(entry, 'lastUnusedOffers').flatMap((offer) => textsAt(offer, 'reason'))
  const reason = new Set([...declineReasons(entry), ...ofOffers])
  if (reason.size > 0) return { lastUnusedOffers: [{ reason: [...reason] }] }
  return Number(entry['count']) > 0 ? { lastUnusedOffers: [] } : {} // It waits, but no offer has been declined.
}

/** Seconds that are left of the launch delay in an entry of the queue; 0 if there is none. Source: queue.raml. */
export function delaySecondsLeft(entry: Fields): number {
  const { overdue, timeLeftSeconds } = objectAt(entry, 'delay')
  return String(overdue) === 'true' ? 0 : Math.max(0, numberOf(timeLeftSeconds) ?? 0)
}

function delayEvidence(entry: Fields): Fields {
  const timeLeftSeconds = delaySecondsLeft(entry)
  return timeLeftSeconds > 0 ? { queueDelay: { timeLeftSeconds } } : {}
}
