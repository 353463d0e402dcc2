/**
 * Assigns colours to apps and frameworks in the order of their first appearance in the scenario, so that a later
 * arrival or departure changes no earlier colour.
 */
import type { Subject } from '#model/explanation.ts'
import { processIdOf, type WithActions } from '#model/bcs/processIds.ts'
import { getOrAdd } from '#base/collections.ts'
import { fieldOf, listOf } from '#base/json.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import type { Action, Scenario } from '#model/scenario/types.ts'

/** The app or framework that something on the page, such as a task or a message, belongs to. It decides the colour. */
export interface Owner {
  readonly framework: string
  /** Id of an app, a pod or a process of Tencent's scheduler BCS; null for the framework as a whole. */
  readonly app: string | null
}

/** How `explain` addresses an owner. */
export const subjectOf = ({ framework, app }: Owner): Subject =>
  app === null ? { framework } : { app, scheduler: framework }

/** The number of colours in the palette: the CSS variables `--owner-1` to `--owner-7`. */
export const OWNER_COLORS = 7

/** The pairs of colours whose lines look alike in either theme, with any type of colour vision. */
const SIMILAR_PAIRS: ReadonlySet<string> = new Set(['1 4', '2 6', '3 5', '4 5', '4 6', '4 7', '5 7', '6 7'])

/** @internal */
export const areSimilarColors = (a: number, b: number): boolean =>
  a === b || SIMILAR_PAIRS.has(`${Math.min(a, b)} ${Math.max(a, b)}`)

/** Identifies an owner in maps and joins. A scheduler after a failover (`marathon~2`) is the same owner. */
export function ownerKey({ framework, app }: Owner): string {
  return `${framework.split('~')[0]} ${app ?? ''}`
}

/** The absolute id in the definition of an app, a pod or a group; null if it has none. */
export function idOfDefinition(definition: unknown, parentGroup = '/'): string | null {
  const id = fieldOf(definition, 'id')
  return typeof id === 'string' ? canonicalPath(id, parentGroup) : null
}

export function appsOfGroup(group: unknown, parent: string): string[] {
  const path = idOfDefinition(group, parent) ?? parent
  const members = [...listOf(group, 'apps'), ...listOf(group, 'pods')].flatMap((app) => idOfDefinition(app, path) ?? [])
  return [...members, ...listOf(group, 'groups').flatMap((child) => appsOfGroup(child, path))]
}

/** The apps that a request to Marathon's API may create. Its JSON is in `body`, or in `list` if it is an array. */
function appsOfRequest({ method, path, body, list }: Extract<Action, { do: 'request' }>): string[] {
  const [, route, idInPath = ''] = /^\/v2\/(apps|pods|groups)(\/.*)?$/.exec(path) ?? []
  if (!route || method === 'DELETE') return []
  if (route === 'groups') return appsOfGroup(body, canonicalPath(idInPath))
  const namesOneApp = canonicalPath(idInPath) !== '/'
  if (namesOneApp) return method === 'PUT' ? [canonicalPath(idInPath)] : []
  return (list ?? [body]).flatMap((app) => idOfDefinition(app) ?? [])
}

/** Ids of the apps, pods or processes that an action may create. */
export function appsOfAction(scenario: WithActions, action: Action): string[] {
  if (action.do === 'submitApp' || action.do === 'updateApp')
    return [idOfDefinition(action.app)].filter((id) => id !== null)
  if (action.do === 'submitGroup') return appsOfGroup(action.group, '/')
  if (action.do === 'request') return appsOfRequest(action)
  if (action.do !== 'submitProcess') return []
  const name = processIdOf(scenario, action.framework, action.process)
  return typeof name === 'string' ? [name] : []
}

interface FirstAppearance extends Owner {
  readonly atMs: number
  /** Marathon and BCS take colours from the end of the palette, which leaves its start to their apps. */
  readonly picksFromEnd: boolean
}

function ownersByAppearance(scenario: Scenario): FirstAppearance[] {
  const frameworks = scenario.frameworks.flatMap((spec): FirstAppearance[] => {
    const shared = { framework: spec.id, atMs: spec.startAtMs }
    const initialApps =
      spec.kind === 'marathon' ? [...spec.apps, ...spec.pods].flatMap((app) => idOfDefinition(app) ?? []) : []
    const picksFromEnd = spec.kind === 'marathon' || spec.kind === 'bcs'
    return [
      { ...shared, app: null, picksFromEnd },
      ...initialApps.map((app) => ({ ...shared, app, picksFromEnd: false })),
    ]
  })
  const submitted = scenario.actions.flatMap((action) =>
    appsOfAction(scenario, action).map((app) => ({
      framework: String(action['framework']),
      app,
      atMs: action.atMs,
      picksFromEnd: false,
    })),
  )
  return [...frameworks, ...submitted].toSorted((a, b) => a.atMs - b.atMs)
}

/** The scenario's apps, pods and processes, and its frameworks that have none, in the order of their appearance. */
export function workloadNames(scenario: Scenario): readonly string[] {
  const workloads = ownersByAppearance(scenario).filter(({ picksFromEnd }) => !picksFromEnd)
  return [...new Set(workloads.map(({ app, framework }) => app ?? framework))]
}

/**
 * Each owner gets the least used colour. Frameworks without apps are compared side by side in a contest, so each avoids
 * the colours that look like an earlier one's, unless no other colour is left.
 */
function assignColors(...scenarios: readonly Scenario[]): ReadonlyMap<string, number> {
  const colors = new Map<string, number>()
  const palette = Array.from({ length: OWNER_COLORS }, (_, index) => ({ color: index + 1, uses: 0 }))
  let distinct = palette
  for (const owner of scenarios.flatMap(ownersByAppearance)) {
    const key = ownerKey(owner)
    if (colors.has(key)) continue
    const isCompetitor = owner.app === null && !owner.picksFromEnd
    const choices = isCompetitor && distinct.length > 0 ? distinct : palette
    const chosen = (owner.picksFromEnd ? choices.toReversed() : choices).reduce((a, b) => (b.uses < a.uses ? b : a))
    chosen.uses += 1
    colors.set(key, chosen.color)
    if (isCompetitor) distinct = distinct.filter(({ color }) => !areSimilarColors(color, chosen.color))
  }
  return colors
}

/** A stable colour for an owner whose framework is not in the scenario. */
function hashedColor(key: string): number {
  let hash = 0
  for (let i = 0; i < key.length; i += 1) hash = (hash * 31 + key.charCodeAt(i)) >>> 0
  return (hash % OWNER_COLORS) + 1
}

const colorsByScenarios = new WeakMap<Scenario, WeakMap<Scenario, ReadonlyMap<string, number>>>()

/**
 * From 1 to `OWNER_COLORS`. An app that the scenario does not name gets the colour of its framework. The owners that
 * only a `compared` scenario has get the next free colours.
 */
export function ownerColorIndex(scenario: Scenario, owner: Owner, compared = scenario): number {
  const byCompared = getOrAdd(colorsByScenarios, scenario, () => new WeakMap())
  const colors = getOrAdd(byCompared, compared, () => assignColors(...new Set([scenario, compared])))
  const key = ownerKey(owner)
  return colors.get(key) ?? colors.get(ownerKey({ ...owner, app: null })) ?? hashedColor(key)
}
