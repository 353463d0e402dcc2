/** Turns imported apps, groups and pods into submits: the requests that post them to a scenario's Marathon. */
import { asList } from '#base/json.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { isPodDocument, podRequest } from '../marathon/podDocument.ts'
import type { Action, JsonDocument, ScenarioDocument } from '../scenario/document.ts'
import { appsInGroup, withoutStatusFields, podsInGroup } from './apps.ts'
import { objectsAt, textAt } from './dump/values.ts'
import { contradictsSavedGroup, listGroupDefinitions } from './members.ts'
import type { Notes } from './note.ts'
import type { Recognised, RecognisedFile } from './recognise.ts'

/** Time at which the first imported app is submitted: Marathon is registered and has received offers by then. */
export const FIRST_SUBMIT_MS = 3000
const BETWEEN_SUBMITS_MS = 10
/** Many apps follow each other faster, so that all are submitted well before a run's default end. */
const ALL_SUBMITS_MS = 15_000
/** Source: MarathonConf.scala, max_running_deployments. */
const DEFAULT_MAX_DEPLOYMENTS = 100
/** With more submits we also raise `launch_tokens`, or the apps would not all launch within a run's default minute. */
const MAX_WITH_DEFAULT_TOKENS = 1000

export type Submit =
  | ReturnType<typeof podRequest>
  | { readonly do: 'submitApp'; readonly app: JsonDocument }
  | { readonly do: 'submitGroup'; readonly group: JsonDocument }

/** The apps or the pod that a request submits. */
export function appsOfSubmit(submit: Submit): readonly JsonDocument[] {
  if (submit.do === 'request') return [submit.body]
  return submit.do === 'submitApp' ? [submit.app] : appsInGroup(submit.group)
}

/** For a group whose apps are imported one by one, which leaves out the dependencies of the group and its subgroups. */
export function noteGroupDependencies(group: JsonDocument, notes: Notes): void {
  for (const { kind, id, document } of listGroupDefinitions(group, ''))
    if (kind === 'group' && asList(document['dependencies']).length > 0) notes.add('groupDependencies', id)
}

/** The pods of a group, or of a file of pods. Such a file has the kind `foreign`. */
export function podsOf(found: Recognised): readonly JsonDocument[] {
  if (found.kind === 'group') return podsInGroup(found.group).map(withoutStatusFields)
  return found.kind === 'foreign' && found.pods ? found.pods.map(withoutStatusFields) : []
}

export function submitOf(document: JsonDocument): Submit {
  return isPodDocument(document) ? podRequest(document) : { do: 'submitApp', app: document }
}

/** Requests to Marathon that submit the imported apps, groups and pods, in the order of the documents. */
export function submitsOf(files: readonly RecognisedFile[], notes: Notes): readonly Submit[] {
  return files.flatMap(({ name, found }): readonly Submit[] => {
    if (found.kind === 'apps' && found.apps.length === 0) notes.add('noApps', name)
    if (found.kind === 'apps') return found.apps.map((app) => ({ do: 'submitApp', app: withoutStatusFields(app) }))
    // Marathon ignores the pods in a group's document, so each gets a request of its own.
    const pods = podsOf(found).map(submitOf)
    if (found.kind !== 'group') return pods
    const { group, separateApps } = prepareGroup(found.group)
    return [...groupSubmits(group), ...separateApps.map(submitOf), ...pods]
  })
}

function definitionOf(submit: Submit): JsonDocument {
  if (submit.do === 'request') return submit.body
  return submit.do === 'submitApp' ? submit.app : submit.group
}

/** Marathon would refuse a second app, pod or group with the same id, so only the last version is submitted. */
export function lastVersions(submits: readonly Submit[], notes: Notes): readonly Submit[] {
  const idOf = (submit: Submit): string => canonicalPath(textAt(definitionOf(submit), 'id'))
  const keyOf = (submit: Submit): string => `${submit.do} ${idOf(submit)}`
  const last = new Map(submits.map((submit) => [keyOf(submit), submit]))
  const isReplaced = (submit: Submit): boolean => idOf(submit) !== '/' && last.get(keyOf(submit)) !== submit
  for (const id of new Set(submits.filter(isReplaced).map(idOf))) notes.add('appRepeated', id)
  return submits.filter((submit) => !isReplaced(submit))
}

/** Requests for a group. The root group always exists and cannot be submitted, so each member gets a request. */
function groupSubmits(group: JsonDocument): readonly Submit[] {
  const id = canonicalPath(textAt(group, 'id') || '/')
  if (id !== '/') return [{ do: 'submitGroup', group }]
  const groups = objectsAt(group, 'groups').map((inner): Submit => ({ do: 'submitGroup', group: inner }))
  return [...groups, ...objectsAt(group, 'apps').map((app): Submit => ({ do: 'submitApp', app }))]
}

/** The group without its status fields and pods, and without the apps that need requests of their own. */
export function prepareGroup(imported: JsonDocument) {
  const separateApps: JsonDocument[] = []
  function prepare(
    group: JsonDocument,
    parentId: string,
    isSeparateAbove: (app: JsonDocument) => boolean,
  ): JsonDocument {
    const id = canonicalPath(textAt(group, 'id'), parentId)
    const isSeparate = (app: JsonDocument): boolean => isSeparateAbove(app) || contradictsSavedGroup(app, group, id)
    const { version: _version, pods: _pods, ...rest } = group
    const listed = objectsAt(group, 'apps').map(withoutStatusFields)
    for (const app of listed.filter(isSeparate)) separateApps.push({ ...app, id: canonicalPath(textAt(app, 'id'), id) })
    const apps = Array.isArray(group['apps']) && { apps: listed.filter((app) => !isSeparate(app)) }
    const groups = Array.isArray(group['groups']) && {
      groups: objectsAt(group, 'groups').map((inner) => prepare(inner, id, isSeparate)),
    }
    return { ...rest, ...apps, ...groups }
  }
  return { group: prepare(imported, '/', () => false), separateApps }
}

/**
 * Raises a Marathon's limit of running deployments if the scenario's submits could exceed it. Waiting between submits
 * would not do: the deployment of an app that finds no room never ends.
 */
export function withCapacityForDeployments(document: ScenarioDocument, id: string): ScenarioDocument {
  const needed = (document.actions ?? []).filter((action) => action['framework'] === id).length
  const frameworks = document.frameworks.map((framework) => {
    if (framework.kind !== 'marathon' || framework.id !== id) return framework
    const limit = framework.flags?.maxRunningDeployments ?? DEFAULT_MAX_DEPLOYMENTS
    if (needed <= limit) return framework
    // With room for the user's own changes afterwards.
    const maxRunningDeployments = needed + DEFAULT_MAX_DEPLOYMENTS
    const tokens = needed > MAX_WITH_DEFAULT_TOKENS ? { launchTokens: needed } : {}
    return { ...framework, flags: { ...tokens, ...framework.flags, maxRunningDeployments } }
  })
  return frameworks.every((one, i) => one === document.frameworks[i]) ? document : { ...document, frameworks }
}

/** Adds the submits to the scenario, shortly one after the other, to the first Marathon. */
export function withSubmits(document: ScenarioDocument, submits: readonly Submit[]): ScenarioDocument {
  const framework = document.frameworks.find(({ kind }) => kind === 'marathon')?.id ?? 'marathon'
  const gapMs = Math.min(BETWEEN_SUBMITS_MS, ALL_SUBMITS_MS / submits.length)
  const actions = submits.map(
    (submit, n) => ({ atMs: FIRST_SUBMIT_MS + Math.floor(n * gapMs), framework, ...submit }) as unknown as Action,
  )
  return withCapacityForDeployments({ ...document, actions: [...(document.actions ?? []), ...actions] }, framework)
}
