/**
 * Extracts evidence of why an app does not run from imported Marathon responses (`found`): declined offers and the last
 * failed task. The evidence goes into the app's document, under keys that Marathon ignores and `explain` reads.
 * The declined offers also tell which agents the cluster has.
 */
import type { Fields } from '#base/json.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { podOfAction } from '../marathon/podDocument.ts'
import { formatResources, mergeRanges, normalise, type Range, type Resource, toMilli } from '../resources.ts'
import type { AgentDocument, JsonDocument, ScenarioDocument } from '../scenario/document.ts'
import { withoutDefaultPorts } from '../scenario/leaves.ts'
import { appsInGroup } from './apps.ts'
import { UniqueIds } from './dump/names.ts'
import { objectAt, objectsAt, numberOf, textAt, textsAt } from './dump/values.ts'
import type { Notes } from './note.ts'
import type { Recognised } from './recognise.ts'

function queueOf(found: readonly Recognised[]): readonly Fields[] {
  return found.flatMap((one) => (one.kind === 'cluster' && one.part === 'queue' ? objectsAt(one.value, 'queue') : []))
}

/** The app or pod of an entry of the queue. */
export function queuedRunSpec(entry: Fields): Fields {
  return objectAt(entry, 'pod' in entry ? 'pod' : 'app')
}

/** A resource of an offer; `[]`, for `flatMap`, if its name or role is malformed. Source: offer.raml, OfferResource. */
function resourceOf(entry: Fields): Resource | [] {
  const [name, role] = [textAt(entry, 'name'), textAt(entry, 'role') || '*']
  if (!/^[A-Za-z][\w.-]*$/.test(name) || !/^[^\s(){}[\];:]+$/.test(role)) return []
  const ranges = objectsAt(entry, 'ranges').flatMap(({ begin, end }): readonly Range[] => {
    const [low, high] = [numberOf(begin), numberOf(end)]
    return low !== null && high !== null && low <= high ? [[low, high]] : []
  })
  const base = { name, role, revocable: false }
  return ranges.length > 0
    ? { ...base, milli: 0, ranges: mergeRanges(ranges) }
    : { ...base, milli: toMilli(numberOf(entry['scalar']) ?? 0), ranges: null }
}

/** The agents that made unused offers, each with the resources of its newest offer. */
export function offeredAgents(found: readonly Recognised[]): readonly AgentDocument[] {
  const unused = queueOf(found).flatMap((entry) => objectsAt(entry, 'lastUnusedOffers'))
  const offers = unused
    .toSorted((a, b) => Date.parse(textAt(a, 'timestamp')) - Date.parse(textAt(b, 'timestamp')) || 0)
    .map((one) => objectAt(one, 'offer'))
    .filter((offer) => Array.isArray(offer['resources']))
  const newest = new Map(offers.map((offer) => [textAt(offer, 'agentId', 'hostname'), offer]))
  const names = new UniqueIds()
  names.idFor('marathon') // Reserves the framework's id, so that no agent gets it.
  return [...newest].map(([agentId, offer]) => {
    const hostname = textAt(offer, 'hostname') || agentId
    const id = names.idFor(hostname)
    const text = formatResources(normalise(objectsAt(offer, 'resources').flatMap(resourceOf)))
    const attributes = objectsAt(offer, 'attributes').flatMap((one) => {
      const value = one['text'] ?? one['scalar']
      return typeof value === 'string' || typeof value === 'number' ? [[textAt(one, 'name'), String(value)]] : []
    })
    return {
      id,
      resources: withoutDefaultPorts(text),
      ...(attributes.length === 0 ? {} : { attributes: Object.fromEntries(attributes) as Record<string, string> }),
      ...(hostname === id || hostname === '' ? {} : { hostname }),
    }
  })
}

/** The last failure, unless the app's configuration has changed since. */
function failureOf(app: Fields): Fields {
  const failure = objectAt(app, 'lastTaskFailure')
  const changedAt = textAt(objectAt(app, 'versionInfo'), 'lastConfigChangeAt')
  if (textAt(failure, 'state') === '' || Date.parse(textAt(failure, 'version')) < Date.parse(changedAt)) return {}
  const keys = ['state', 'message', 'host'].map((key) => [key, textAt(failure, key)])
  return { lastTaskFailure: Object.fromEntries(keys) }
}

/** The reasons for which the newest offers were declined, from the summary in an entry of the queue. */
export function declineReasons(entry: Fields): readonly string[] {
  const summary = objectsAt(entry['processedOffersSummary'], 'rejectSummaryLastOffers')
  return summary.filter(({ declined }) => Number(declined) > 0).map((step) => textAt(step, 'reason'))
}

function reasonsOf(entry: Fields): Fields {
  const ofOffers = objectsAt(entry, 'lastUnusedOffers').flatMap((offer) => textsAt(offer, 'reason'))
  const reason = new Set([...declineReasons(entry), ...ofOffers])
  return reason.size === 0 ? {} : { lastUnusedOffers: [{ reason: [...reason] }] }
}

function evidenceIn(found: readonly Recognised[], notes: Notes): EvidenceById {
  const apps = found.flatMap((one) => {
    if (one.kind === 'group') return appsInGroup(one.group)
    return one.kind === 'apps' ? one.apps : []
  })
  const evidence = new Map<string, Fields>()
  const add = (app: Fields, keys: Fields): void => {
    const id = canonicalPath(textAt(app, 'id'))
    if (Object.keys(keys).length > 0) evidence.set(id, { ...evidence.get(id), ...keys })
  }
  for (const app of apps) add(app, failureOf(app))
  for (const entry of queueOf(found))
    add(queuedRunSpec(entry), { ...failureOf(queuedRunSpec(entry)), ...reasonsOf(entry) })
  for (const [id, keys] of evidence)
    if ('lastTaskFailure' in keys) notes.add('failed', `${id} (${textAt(objectAt(keys, 'lastTaskFailure'), 'state')})`)
  return evidence
}

type EvidenceById = ReadonlyMap<string, Fields>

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

/** Adds the evidence of the imported documents to the scenario's apps. */
export function withEvidence(document: ScenarioDocument, found: readonly Recognised[], notes: Notes): ScenarioDocument {
  const evidence = evidenceIn(found, notes)
  if (evidence.size === 0) return document
  const annotate = (app: JsonDocument) => annotateApp(app, evidence)
  const frameworks = document.frameworks.map((one) => {
    if (one.kind !== 'marathon' || !one.apps) return one
    return { ...one, apps: one.apps.map(annotate), ...(one.pods && { pods: one.pods.map(annotate) }) }
  })
  const actions = document.actions?.map((action) => {
    if (action.do === 'submitApp') return { ...action, app: annotate(action.app) }
    if (action.do === 'request' && action.body && podOfAction(action)) return { ...action, body: annotate(action.body) }
    return action.do === 'submitGroup' ? { ...action, group: annotateGroup(action.group, evidence) } : action
  })
  return { ...document, frameworks, ...(actions ? { actions } : {}) }
}
