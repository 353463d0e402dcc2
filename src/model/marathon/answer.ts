/**
 * Validates an app definition as Marathon's REST API does, and returns the app or Marathon's error response. Of the six
 * stages (docs/reference/marathon.md#stages-of-validation), only the first that fails is reported. Source:
 * AppsResource.scala, AppHelpers.scala, MarathonExceptionMapper.scala.
 */
import { ok, type Result } from '#base/result.ts'
import { hashText, makeRng, nextUuid } from '#base/rng.ts'
import { DCOS_ROLE } from '../import/dcos.ts'
import type { MarathonSpec } from '../scenario/types.ts'
import {
  catchRejection,
  invalidJson,
  type MarathonError,
  refusal,
  Rejection,
  validate,
  ValidationErrors,
} from './errors.ts'
import type { GroupDependencies } from './dependencies.ts'
import { canonicalPath, groupsAbove, topLevelGroup } from './ids.ts'
import { describeJsonError, parseJson } from './jsonText.ts'
import { migrate, withDefaultPortIndex } from './migrate.ts'
import { assignServicePorts, normalise } from './normalise.ts'
import { appDocument, appUpdateDocument, withDefaults } from './read.ts'
import type { Reader } from './reader.ts'
import { checkCanonical, checkNormalised } from './rules.ts'
import { checkDeprecated } from './rulesDeprecated.ts'
import type { Settings } from './rulesFeatures.ts'
import { checkAppInTree } from './rulesTree.ts'
import type { App, AppUpdate, RawApp } from './shape.ts'
import { checkResidentUpdate, applyUpdate } from './update.ts'
import { createdApp } from './write.ts'

/** Marathon's flags and what is already deployed, against which an app is validated. */
export interface ClusterView extends Settings {
  readonly apps: readonly App[]
  /** Ids of all groups, including those without an app. */
  readonly groups: readonly string[]
  /** Ids of the groups that each group depends on. */
  readonly groupDependencies?: GroupDependencies
  readonly pods: readonly string[]
  /** For an app in a group document: what its top-level group states there, or null. The cluster does not store this. */
  readonly enforceRole?: boolean | null | undefined
}

/** Cluster without apps and with default flags: role `*`, no optional feature, no default network name. */
export const EMPTY_CLUSTER: ClusterView = {
  apps: [],
  groups: [],
  pods: [],
  defaultRole: '*',
  features: new Set(),
  defaultNetworkName: null,
}

/** A cluster without apps that has a Marathon's role and features. */
export function emptyClusterOf({ roles, flags }: MarathonSpec): ClusterView {
  return { ...EMPTY_CLUSTER, defaultRole: roles[0] ?? '*', features: new Set(flags.enableFeatures) }
}

/** Parses a document as `POST /v2/apps` does. A string is the body's text, any other value is parsed JSON. */
export function parseApp(document: unknown, cluster: ClusterView = EMPTY_CLUSTER): Result<App, MarathonError> {
  const posted = parsePostedApp(document, cluster)
  return posted.ok ? ok(posted.value.app) : posted
}

interface PostedApp {
  /** As Marathon stores it. */
  readonly app: App
  /** Before its service ports are assigned, as in the response and its event. Source: AppsResource.scala, create. */
  readonly submitted: App
}

export function parsePostedApp(document: unknown, cluster: ClusterView): Result<PostedApp, MarathonError> {
  return catchRejection(() => {
    const submitted = submittedApp(readBody(document, appDocument), null, cluster)
    const app = assignServicePorts(submitted, null, cluster)
    if (cluster.apps.every(({ id }) => id !== app.id)) return { app, submitted }
    throw new Rejection(refusal(409, `An app with id [${app.id}] already exists.`))
  })
}

/** Unlike `POST`, an update always gives its health checks a port. Source: AppNormalization.scala, forDeprecatedUpdates. */
function readUpdate(document: unknown): AppUpdate {
  const update = readBody(document, appUpdateDocument)
  return { ...update, healthChecks: update.healthChecks?.map(withDefaultPortIndex) ?? null }
}

/** Handles `PUT /v2/apps/{id}` for a new app, or with `partialUpdate=false`, which drops the old members. */
export function replaceApp(id: string, document: unknown, cluster = EMPTY_CLUSTER): Result<App, MarathonError> {
  const path = canonicalPath(id)
  const old = cluster.apps.find((app) => app.id === path) ?? null
  return catchRejection(() => validateAndNormalise(withDefaults(readUpdate(document), path), old, cluster))
}

/**
 * Handles `PUT` or `PATCH /v2/apps/{id}` with `partialUpdate`. Members missing in the document keep their values;
 * present ones (a container, a list) are replaced as a whole, never merged.
 */
export function mergeAppUpdate(app: App, document: unknown, cluster = EMPTY_CLUSTER): Result<App, MarathonError> {
  return catchRejection(() => validateAndNormalise(applyUpdate(app, readUpdate(document)), app, cluster))
}

export interface Answer {
  readonly status: number
  readonly body: unknown
  /** The created app, or null after an error. */
  readonly app: App | null
}

/** Complete answer to `POST /v2/apps`. The deployment's id is derived from the text, so the answer is repeatable. */
export function answerPostApp(text: string, cluster: ClusterView = EMPTY_CLUSTER): Answer {
  const posted = parsePostedApp(text, cluster)
  if (!posted.ok) return { status: posted.error.status, body: posted.error.body, app: null }
  const deploymentId = nextUuid(makeRng(hashText(text), 'deployment'))
  const createdAt = 0
  return { status: 201, body: createdApp(posted.value.submitted, createdAt, deploymentId), app: posted.value.app }
}

/** Stages 1 and 2: the JSON syntax, then the types that `read` checks. Throws a `Rejection`. */
export function readBody<T>(document: unknown, read: Reader<T>): T {
  const given = typeof document === 'string' ? document : (JSON.stringify(document) ?? '')
  const text = given.startsWith('\uFEFF') ? given.slice(1) : given
  if (text.trim() === '') {
    const details = 'No content to map due to end-of-input\n at [Source: (byte[])""; line: 1, column: 0]'
    throw new Rejection({ status: 400, body: { message: 'Please specify data in JSON format', details } })
  }
  const parsed = parseJson(text)
  if (!parsed.ok)
    throw new Rejection({ status: 400, body: { message: 'Invalid JSON', details: describeJsonError(parsed.error) } })
  const errors = new ValidationErrors()
  const value = read(parsed.value, '', errors)
  if (value === undefined) throw new Rejection(invalidJson(errors))
  return value
}

/** Stages 3 to 6; throws a `Rejection`. A canonical app has no deprecated keys. `old`: the app that is replaced. */
export function validateAndNormalise(raw: RawApp, old: App | null, cluster: ClusterView): App {
  const app = assignServicePorts(submittedApp(raw, old, cluster), old, cluster)
  if (old) validate((errors) => checkResidentUpdate(old, app, errors))
  return app
}

function submittedApp(raw: RawApp, old: App | null, cluster: ClusterView): App {
  validate((errors) => checkDeprecated(raw, errors))
  const canonical = migrate(raw, defaultRoleOf(raw, old, cluster))
  validate((errors) => checkCanonical(canonical, cluster, validRoles(canonical.id, old, cluster), errors))
  const app = normalise(canonical, cluster)
  validate((errors) => checkNormalised(app, errors))
  validate((errors) => checkAppInTree(app, cluster, errors))
  return app
}

/**
 * The role of an app that names none. DC/OS 1.x uses Marathon's role, and DC/OS 2 that of the top-level group. To take
 * apps written for either, we use the group's role only if the app asks for its resources, unless a group document
 * states `enforceRole`. Source: RoleSettings.scala; GroupNormalization.scala, visitTopLevelGroup.
 */
function defaultRoleOf({ id, acceptedResourceRoles }: RawApp, old: App | null, cluster: ClusterView): string {
  const { defaultRole, enforceRole } = cluster
  if (typeof enforceRole === 'boolean') return (enforceRole && topLevelGroup(canonicalPath(id))) || defaultRole
  const group = defaultRole === DCOS_ROLE ? topLevelGroup(canonicalPath(id)) : null
  return group !== null && acceptedResourceRoles?.includes(group) && (old === null || old.role === group)
    ? group
    : defaultRole
}

/**
 * Roles that an app may have: the default role, the name of its top-level group (`dev` for `/dev/shop/web`), and the
 * role that the app already has. In a group document, `enforceRole: false` rules out the group's role, and `true` rules
 * out the default role, though not in subgroups. A missing flag is false, except on DC/OS.
 * Source: MarathonConf.scala, new_group_enforce_role; GroupNormalization.scala, validRolesFor and visitChildGroup.
 */
function validRoles(id: string, old: App | null, { defaultRole, enforceRole }: ClusterView): readonly string[] {
  const isEnforced = enforceRole === true && groupsAbove(id).length === 1
  const isOff = enforceRole === false || (enforceRole === null && defaultRole !== DCOS_ROLE)
  const roles = [isEnforced ? null : defaultRole, isOff ? null : topLevelGroup(id), old?.role]
  return [...new Set(roles.filter((role) => typeof role === 'string'))]
}
