/** The JSON with which the dialog for submitting or updating a Marathon app starts. */
import { sameJson } from '#base/json.ts'
import { existingApps } from '#derive/cluster/apps.ts'
import type { AppSnapshot } from '#derive/trace/seriesIndex.ts'
import { EMPTY_APP_FIELDS } from '#derive/repairs.ts'
import { parseApp } from '#model/marathon/answer.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import { appJson } from '#model/marathon/write.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import type { AppJson } from './appForm.ts'
import { toIndentedJson } from './indentedJson.ts'
import { emptyMarathonView } from './predictResponse.ts'
import { unusedName } from './shortForm.ts'

const appsAtCursor = (session: Session) => existingApps(currentBranch(session).trace, session.cursor.ordinal)

/** Initial document for a new app, with an unused id. */
export function newAppText(session: Session): string {
  const taken = new Set(appsAtCursor(session).map(({ point }) => point.id))
  const id = unusedName('/hello', taken)
  return toIndentedJson({ id, cmd: 'sleep infinity', cpus: 0.5, mem: 64, instances: 1 })
}

export function findAppAtCursor(session: Session, id: string): AppSnapshot | undefined {
  return appsAtCursor(session).find(({ point }) => point.id === id)
}

/** Shown first, whatever their values. An update that omits one of them keeps its value. */
const MAIN_KEYS = ['id', 'cmd', 'args', 'cpus', 'mem', 'instances', 'container']
/** Marathon sets these itself. */
const READ_ONLY = ['version', 'versionInfo']

/** The values that an app gets for the keys that its document omits. Ports depend on its network, and are left out. */
function defaultsIn(session: Session, framework: string): AppJson {
  const minimalApp = parseApp({ id: '/plain', cmd: 'true' }, emptyMarathonView(session, framework))
  const { portDefinitions: _ports, ...defaults } = minimalApp.ok ? appJson(minimalApp.value) : {}
  return { ...EMPTY_APP_FIELDS, ...defaults }
}

/** The keys beside the main ones whose values are not the defaults. */
function nonDefaultKeys(app: AppJson, defaults: AppJson): readonly string[] {
  const differs = (key: string): boolean => !sameJson(app[key], defaults[key] ?? null)
  return Object.keys(app).filter((key) => !MAIN_KEYS.includes(key) && !READ_ONLY.includes(key) && differs(key))
}

/** Initial document for an update: the app's or pod's whole definition, without what equals Marathon's defaults. */
export function appUpdateText(session: Session, id: string): string {
  const found = findAppAtCursor(session, id)
  const app = (found?.point.app ?? { id }) as AppJson
  const keys = [...MAIN_KEYS, ...nonDefaultKeys(app, defaultsIn(session, found?.framework ?? ''))]
  return toIndentedJson(embeddedPod(app) ?? Object.fromEntries(keys.map((key) => [key, app[key]])))
}

/** An update keeps absent keys, so a key that the user has removed is sent with its default. */
export function withDefaultsForRemovedKeys(session: Session, id: string, update: AppJson): AppJson {
  const found = findAppAtCursor(session, id)
  const defaults = defaultsIn(session, found?.framework ?? '')
  const removed = nonDefaultKeys((found?.point.app ?? {}) as AppJson, defaults).filter(
    (key) => !(key in update) && key in defaults,
  )
  return { ...update, ...Object.fromEntries(removed.map((key) => [key, defaults[key]])) }
}
