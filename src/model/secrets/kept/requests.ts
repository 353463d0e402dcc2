/** Says which strings of a request to Marathon stay when a scenario is shared: its route, and the ids in it. */
import type { Placeholders } from '../placeholders.ts'
import { BOOLEAN, KEEP, keepIf, REDACT, type Rule, TextRule } from '../rules.ts'
import { APP, GROUP, POD } from './marathon.ts'

/** Rule for the body of a request to Marathon, or for an entry of a body that is a list. */
export function requestBodyRule(path: unknown): Rule {
  const [, resource] = /^\/v2\/(\w+)/.exec(String(path)) ?? []
  if (resource === 'tasks') return { ids: [KEEP] }
  // The body of `/v2/pods/ID::instances` is a list of instance ids.
  if (resource === 'pods') return String(path).includes('::instances') ? KEEP : POD
  if (resource === 'apps') return APP
  return resource === 'groups' ? GROUP : REDACT
}

const EMBED =
  /^(?:(?:group|apps?)\.){0,2}(?:apps|counts|deployments|failures|groups|lastTaskFailure|lastUnusedOffers|pods|readiness|tasks|taskStats)$/

export const QUERY: ReadonlyMap<string, TextRule> = new Map([
  ['force', BOOLEAN],
  ['scale', BOOLEAN],
  ['wipe', BOOLEAN],
  ['partialUpdate', BOOLEAN],
  ['dryRun', BOOLEAN],
  ['host', KEEP],
  ['embed', keepIf((value) => EMBED.test(value))],
])

/** An id ends where a URL begins. */
const ROUTE_WITH_ID = /^\/v2\/(?:apps|pods|groups|queue|deployments)\/(?:(?![^/]*:\/\/)[\w.:/-])*/
const OTHER_ROUTE = /^\/(?:v2\/(?:(?:apps|pods|groups|queue|deployments|tasks(?:\/delete)?|leader|info|events)\/?$)?)?/

/** `/v2/other/x` becomes `/v2/redacted-1`. Text after an id is set off by a space, so that the id stays invalid. */
function redactRoute(route: string, placeholders: Placeholders): string {
  const [withId] = ROUTE_WITH_ID.exec(route) ?? []
  if (withId === route) return route
  if (withId) return `${withId} ${placeholders.replace(route.slice(withId.length).trimStart())}`
  const [known = ''] = OTHER_ROUTE.exec(route) ?? []
  return known + placeholders.replace(route.slice(known.length))
}

function redactParameter(parameter: string, placeholders: Placeholders): string {
  const [key = ''] = parameter.split('=', 1)
  const rule = QUERY.get(key)
  if (!rule || key === parameter) return placeholders.replace(parameter)
  return `${key}=${rule.clean(parameter.slice(key.length + 1), placeholders)}`
}

export const REQUEST_PATH = new TextRule('address', (path, placeholders) => {
  const [route = ''] = path.split('?', 1)
  const redacted = redactRoute(route, placeholders)
  if (route === path) return redacted
  const parameters = path.slice(route.length + 1).split('&')
  return `${redacted}?${parameters.map((parameter) => redactParameter(parameter, placeholders)).join('&')}`
})
