/** Predicts Marathon's response to an app or pod definition, using Marathon's validation and the existing apps. */
import { err, type Result } from '#base/result.ts'
import { pushTo } from '#base/collections.ts'
import { sameJson } from '#base/json.ts'
import { existingApps } from '#narration/cluster/apps.ts'
import { EMPTY_CLUSTER, mergeAppUpdate, parseApp, replaceApp, type ClusterView } from '#model/marathon/answer.ts'
import { type MarathonError, refusal } from '#model/marathon/errors.ts'
import { withinInstanceLimits } from '#model/marathon/instanceLimits.ts'
import { describeJsonError, isObject, parseJson } from '#model/marathon/jsonText.ts'
import { parsePod } from '#model/marathon/pod.ts'
import { isPodDocument, embeddedPod } from '#model/marathon/podDocument.ts'
import type { App } from '#model/marathon/shape.ts'
import { appJson } from '#model/marathon/write.ts'
import { podJson } from '#model/marathon/writePod.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { type AppJson, fieldOfPath } from './appForm.ts'

/** The key in `errors` for the errors that belong to no field. */
export const WHOLE_APP = ''

export interface PredictedResponse {
  /** HTTP status of the response; 200 or 201 if the app is accepted. */
  readonly status: number
  readonly message: string
  /** Errors by the id of their form field. */
  readonly errors: ReadonlyMap<string, readonly string[]>
  /** Errors with Marathon's own paths: `/env/PORT: error`. */
  readonly errorTexts: readonly string[]
  /** The app as stored by Marathon; null if it is refused. */
  readonly app: App | null
}

/** The text as a JSON object (`doc`), or its syntax error. */
export function parseAppJson(text: string): { doc: AppJson; error: null } | { doc: null; error: string } {
  const parsed = parseJson(text)
  if (!parsed.ok) return { doc: null, error: describeJsonError(parsed.error) }
  return isObject(parsed.value)
    ? { doc: parsed.value as AppJson, error: null }
    : { doc: null, error: `${text.trim().slice(0, 40)} is not an object` }
}

interface MarathonClusterView extends ClusterView {
  /** The pods, each converted to an `App` with a `pod` field. The inherited `pods` has only their ids. */
  readonly podSpecs?: readonly App[]
}

/** A Marathon with its settings and without apps. */
export function emptyMarathonView(session: Session, framework: string): MarathonClusterView {
  const frameworkSpec = currentBranch(session).scenario.frameworks.find(({ id }) => id === framework)
  const features = frameworkSpec?.kind === 'marathon' ? frameworkSpec.flags.enableFeatures : []
  // The default role is the framework's first role, which is not `*` in DC/OS.
  return { ...EMPTY_CLUSTER, defaultRole: frameworkSpec?.roles[0] ?? '*', features: new Set(features) }
}

/** The cluster as seen by a Marathon at the playback cursor. */
export function marathonViewAtCursor(session: Session, framework: string): MarathonClusterView {
  const { trace } = currentBranch(session)
  const emptyView = emptyMarathonView(session, framework)
  const appsAndPods = existingApps(trace, session.cursor.ordinal)
    .filter((app) => app.framework === framework)
    .flatMap(({ point: { app: definition } }): App[] => {
      if (definition === undefined) return []
      const pod = embeddedPod(definition)
      const parsed = pod ? parsePod(pod, emptyView) : parseApp(definition, emptyView)
      return parsed.ok ? [parsed.value] : []
    })
  const podSpecs = appsAndPods.filter(({ pod }) => pod)
  return { ...emptyView, apps: appsAndPods.filter(({ pod }) => !pod), pods: podSpecs.map(({ id }) => id), podSpecs }
}

function errorsByField(error: MarathonError): ReadonlyMap<string, readonly string[]> {
  const { details } = error.body
  const errors = new Map<string, string[]>()
  // `details` is a list of errors by path, or else a plain text or missing.
  if (typeof details !== 'object') return errors.set(WHOLE_APP, errorTextsOf(error))
  for (const { path, errors: texts } of details) {
    const field = fieldOfPath(path)
    // A field's error needs its path only if that has an index, as in `/constraints(1)`.
    const prefix = path.includes('(') ? `${path}: ` : ''
    for (const text of texts) {
      if (field) pushTo(errors, field.id, prefix + text)
      else pushTo(errors, WHOLE_APP, `${path} ${text}`)
    }
  }
  return errors
}

function errorTextsOf({ body: { details, message } }: MarathonError): string[] {
  if (typeof details !== 'object') return [details ?? message]
  return details.flatMap(({ path, errors }) => errors.map((error) => `${path}: ${error}`))
}

/** Source: PodsResource.scala, create and update. */
function validatePod(text: string, cluster: ClusterView, old: App | null): Result<App, MarathonError> {
  const parsed = parsePod(text, cluster, old)
  if (!parsed.ok) return parsed
  const { id } = parsed.value
  if (old) return id === old.id ? parsed : err(refusal(400, `'${old.id}' does not match definition's id ('${id}')`))
  return cluster.pods.includes(id) ? err(refusal(409, `A pod with id [${id}] already exists.`)) : parsed
}

const findDefinition = ({ apps, podSpecs = [] }: MarathonClusterView, id: string | null): App | undefined =>
  [...apps, ...podSpecs].find((app) => app.id === id)

/** `oldId`: id of the app or pod that the document replaces, or null for a new one. `isPartial`: it is merged instead. */
export function predictResponse(
  text: string,
  cluster: MarathonClusterView,
  oldId: string | null,
  isPartial = false,
): PredictedResponse {
  const old = findDefinition(cluster, oldId)
  const isPod = old ? old.pod !== undefined : isPodDocument(parseAppJson(text).doc)
  const validateApp = () => {
    if (!old) return parseApp(text, cluster)
    return isPartial ? mergeAppUpdate(old, text, cluster) : replaceApp(old.id, text, cluster)
  }
  const parsed = withinInstanceLimits(isPod ? validatePod(text, cluster, old ?? null) : validateApp())
  if (parsed.ok) return { status: old ? 200 : 201, message: '', errors: new Map(), errorTexts: [], app: parsed.value }
  return {
    status: parsed.error.status,
    message: parsed.error.body.message,
    // The form has no fields for a pod.
    errors: isPod ? new Map() : errorsByField(parsed.error),
    errorTexts: errorTextsOf(parsed.error),
    app: null,
  }
}

/** Whether Marathon would store the same definition as before. */
export function changesNothing({ app }: PredictedResponse, cluster: MarathonClusterView, id: string): boolean {
  const old = findDefinition(cluster, id)
  const write = old?.pod ? podJson : appJson
  return old !== undefined && app !== null && sameJson(write(old), write(app))
}
