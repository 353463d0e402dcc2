/** Reads the evidence from a real cluster: an app's `lastTaskFailure` and `lastUnusedOffers`, a dump's `failedTasks`. */
import type { Fields } from '#base/json.ts'
import { appsInGroup } from '#model/import/apps.ts'
import { numberOf, objectAt, objectsAt, textAt, textsAt } from '#model/import/dump/values.ts'
import { failureKind } from '#model/failureKind.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { podOfAction } from '#model/marathon/podDocument.ts'
import type { Findings, Subject } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { AppFailures } from '#model/trace/series.ts'
import type { TraceMoment } from '../trace/moment.ts'

type Documents = Map<string, { readonly atMs: number; readonly app: Fields }[]>

/** A live cluster appends actions to its scenario, so an entry is valid only for the same `actionCount`. */
const DOCUMENT_CACHE = new WeakMap<Scenario, { readonly actionCount: number; readonly documents: Documents }>()

/** By app id: the first JSON definition (document) that carries evidence, and all later ones, which supersede it. */
function documentsOf(scenario: Scenario): Documents {
  const { frameworks, actions } = scenario
  const cached = DOCUMENT_CACHE.get(scenario)
  if (cached?.actionCount === actions.length) return cached.documents
  const documents: Documents = new Map()
  const add = (atMs: number, app: Fields): void => {
    const hasEvidence = 'lastTaskFailure' in app || 'lastUnusedOffers' in app || 'queueDelay' in app
    // A shortcut: most scenarios have no evidence at all, and need no ids parsed.
    if (!hasEvidence && documents.size === 0) return
    const id = canonicalPath(textAt(app, 'id'))
    if (hasEvidence && !documents.has(id)) documents.set(id, [])
    documents.get(id)?.push({ atMs, app })
  }
  for (const spec of frameworks)
    for (const app of spec.kind === 'marathon' ? [...spec.apps, ...spec.pods] : []) add(0, app)
  for (const action of actions) {
    if (action.do === 'submitApp' || action.do === 'updateApp') add(action.atMs, action.app)
    const pod = podOfAction(action)
    if (pod) add(action.atMs, pod)
    if (action.do === 'submitGroup') for (const app of appsInGroup(action.group)) add(action.atMs, app)
  }
  DOCUMENT_CACHE.set(scenario, { actionCount: actions.length, documents })
  return documents
}

/** The app's newest document: a later change makes the evidence obsolete. */
function documentAt({ scenario, at }: TraceMoment, appId: string): Fields {
  const documents = documentsOf(scenario).get(appId) ?? []
  return documents.findLast(({ atMs }) => atMs <= at)?.app ?? {}
}

export function importedFailure(moment: TraceMoment, appId: string): AppFailures | null {
  const failure = objectAt(documentAt(moment, appId), 'lastTaskFailure')
  const [state, message, agent] = [textAt(failure, 'state'), textAt(failure, 'message'), textAt(failure, 'host')]
  if (state === '') return null
  const kind = failureKind({ state, message })
  // Mesos quotes the standard error of Docker and of the fetcher, with its line ends.
  const oneLine = message.replaceAll(/[\r\n]+/g, ' ').trim()
  return { count: 1, state, reason: null, message: oneLine, kind, agent, atMs: 0, ranMs: 0, reported: true }
}

/** `reported`: the reasons for which the real Marathon declined its last offers. */
export function importedFacts(moment: TraceMoment, appId: string): WhyFacts {
  const reasons = objectsAt(documentAt(moment, appId), 'lastUnusedOffers').flatMap((offer) => textsAt(offer, 'reason'))
  return reasons.length === 0 ? {} : { reported: [...new Set(reasons)].join(', ') }
}

/** Empty unless the saved `/v2/queue` lists the app as waiting. */
export function waitInDump(moment: TraceMoment, appId: string): Pick<Findings, 'waitedInDump' | 'delaySecondsInDump'> {
  const app = documentAt(moment, appId)
  const seconds = numberOf(objectAt(app, 'queueDelay')['timeLeftSeconds'])
  if (seconds !== null) return { waitedInDump: true, delaySecondsInDump: seconds }
  return 'lastUnusedOffers' in app ? { waitedInDump: true } : {}
}

/** `app` is null for tasks of no app. */
function failuresInDump({ frameworks }: Scenario | ScenarioDocument) {
  return frameworks.flatMap((spec) => {
    const failed = 'failedTasks' in spec ? (spec.failedTasks ?? []) : []
    return failed.map(({ app, count }) => ({ framework: spec.id, app: app ? canonicalPath(app) : null, count }))
  })
}

export function countFailedInDump(scenario: Scenario | ScenarioDocument, subject: Subject): number {
  return failuresInDump(scenario)
    .filter(({ framework, app }) => ('app' in subject ? app === subject.app : framework === subject.framework))
    .reduce((sum, { count }) => sum + count, 0)
}

/** The apps that the dump knows only by their failed tasks, and that the scenario therefore does not start with. */
export function appsOnlyInDump(scenario: Scenario) {
  const failed = failuresInDump(scenario)
  if (failed.length === 0) return []
  const stored = scenario.frameworks.flatMap((spec) => (spec.kind === 'marathon' ? [...spec.apps, ...spec.pods] : []))
  const storedIds = new Set(stored.map((app) => canonicalPath(textAt(app, 'id'))))
  return failed.flatMap(({ framework, app }) => (app === null || storedIds.has(app) ? [] : { framework, app }))
}
