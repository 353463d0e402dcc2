/** The JSON with which the dialog for submitting or updating a Marathon app starts. */
import { sameJson } from '#base/json.ts'
import { existingApps } from '#narration/cluster/apps.ts'
import type { AppSnapshot } from '#facts/trace/seriesIndex.ts'
import { editableDefinition } from '#narration/repairs/repairs.ts'
import { type ClusterView, parseApp } from '#model/marathon/answer.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import type { AppJson } from './appForm.ts'
import { toIndentedJson } from './indentedJson.ts'
import { unusedName } from './shortForm.ts'

const appsAtCursor = (session: Session) => existingApps(currentBranch(session).trace, session.cursor.ordinal)

/** Initial document for a new app, with an unused id. */
export function newAppText(session: Session): string {
  const taken = new Set(appsAtCursor(session).map(({ point }) => point.id))
  const id = unusedName('/hello', taken)
  return toIndentedJson({ id, cmd: 'sleep infinity', cpus: 0.5, mem: 64, instances: 1 })
}

/** Without a framework, the first app that has the id. */
export function findAppAtCursor(session: Session, id: string, framework?: string): AppSnapshot | undefined {
  return appsAtCursor(session).find((app) => app.point.id === id && app.framework === (framework ?? app.framework))
}

/** Shown first, whatever their values. */
const MAIN_KEYS = ['id', 'cmd', 'args', 'cpus', 'mem', 'instances', 'container', 'portDefinitions']

/** Initial document for an update: a pod's whole definition, or an app's without the keys that have their defaults. */
export function appUpdateText(printed: AppJson, marathon: ClusterView): string {
  const definition = editableDefinition(printed)
  if (embeddedPod(printed)) return toIndentedJson(definition)
  const whole = parseApp(definition, marathon)
  // A default may depend on other keys, as the upgrade strategy does on volumes.
  const hasDefault = (key: string): boolean =>
    whole.ok && sameJson(parseApp({ ...definition, [key]: undefined }, marathon), whole)
  const otherKeys = Object.keys(definition).filter((key) => !MAIN_KEYS.includes(key) && !hasDefault(key))
  return toIndentedJson(Object.fromEntries([...MAIN_KEYS, ...otherKeys].map((key) => [key, definition[key]])))
}
