/**
 * Marathon's validation rules for an app, with its own messages and paths. They are stages 4 and 5 of `answer.ts`.
 * Source: AppValidation.scala, SchedulingValidation.scala, PathId.scala;
 * docs/reference/marathon.md#rules-over-several-fields.
 * `errors.require(condition, path, message)` adds an error unless the condition holds.
 */
import { constraintError } from './constraints.ts'
import { type ValidationErrors, javaDouble } from './errors.ts'
import { isValidSegment, RESERVED_SEGMENTS, SEGMENT_PATTERN, segments } from './ids.ts'
import { type CanonicalApp, hasVolumes, isMesosLevel, isSingleInstance } from './migrate.ts'
import { checkContainer, checkPortDefinitions, checkNetworks } from './rulesContainer.ts'
import { isUri } from './rulesDeprecated.ts'
import { checkCsiApp, checkDvdiApp } from './rulesExternal.ts'
import { requireFeature, requireSecretsFeature, type Settings } from './rulesFeatures.ts'
import type { App, HealthCheck, UpgradeStrategy } from './shape.ts'

/** Stage 4: rules for a canonical app, one whose deprecated fields have been migrated. */
export function checkCanonical(
  app: CanonicalApp,
  settings: Settings,
  validRoles: readonly string[],
  errors: ValidationErrors,
): void {
  checkContainer(app, settings, errors)
  checkPortDefinitions(app.portDefinitions, errors)
  checkCommand(app, errors)
  checkDockerRestrictions(app, errors)
  checkHealth(app, errors)
  app.fetch.forEach(({ uri }, index) => errors.require(isUri(uri), `/fetch(${index})/uri`, 'URI has invalid syntax.'))
  checkSecrets(app.secrets, settings, errors)
  checkEnvironment(app.env, app.secrets, '/env', settings, errors)
  checkRoles(app, validRoles, errors)
  checkGpus(app, settings, errors)
  checkDcosMigrationLabels(app, errors)
  checkReadiness(app, errors)
  checkUpgrade(app, errors)
  checkResident(app, errors)
  checkDvdiApp(app, errors)
  checkLimits(app, '', errors)
  app.constraints.forEach((constraint, index) => {
    const error = constraintError(constraint)
    if (error !== null) errors.add(`/constraints(${index})`, error)
  })
  checkNetworks(app.networks, settings, errors)
  checkId(app.id, '/id', errors)
  app.dependencies.forEach((id, index) => checkId(id, `/dependencies(${index})`, errors))
  // Marathon reports the id `/` twice, at two paths.
  errors.require(app.id !== '/', '/id', 'Path must contain at least one path element')
  errors.require(app.id !== '/', '/', 'must not be root')
}

function checkCommand(app: CanonicalApp, errors: ValidationErrors): void {
  const hasCmd = app.cmd !== null
  const hasArgs = app.args.length > 0
  const hasImage = Boolean(app.container?.docker)
  errors.require(
    (hasCmd || hasArgs || hasImage) && !(hasCmd && hasArgs),
    '/',
    "AppDefinition must either contain one of 'cmd' or 'args', and/or a 'container'.",
  )
  // Despite the message, a command of one character is refused too.
  errors.require(app.cmd === null || app.cmd.length > 1, '/', 'must not be an empty string')
}

function checkDockerRestrictions(app: CanonicalApp, errors: ValidationErrors): void {
  const isDocker = app.container?.type === 'DOCKER'
  errors.require(app.check === null || !isDocker, '/', "AppDefinition must not use 'checks' if using docker")
  const containerNetworkCount = app.networks.filter(({ mode }) => mode === 'container').length
  errors.require(
    !isDocker || containerNetworkCount <= 1,
    '/',
    'may only specify a single container network when using the Docker container engine',
  )
}

const portsOf = (app: App | CanonicalApp) => app.container?.portMappings ?? app.portDefinitions ?? []

const NO_SUCH_PORT = 'Health check port indices must address an element of the ports array or container port mappings.'

function checkHealth(app: CanonicalApp, errors: ValidationErrors): void {
  app.healthChecks.forEach((check, index) => {
    if (!isMesosLevel(check)) checkPortIndex(check, app, `/healthChecks(${index})`, errors)
    const supportsIpv6 = check.protocol.startsWith('MESOS_') && app.container?.type === 'DOCKER'
    errors.require(
      check.ipProtocol === 'IPv4' || supportsIpv6,
      `/healthChecks(${index})`,
      'IPv6 can only be used for container type DOCKER and Mesos http/https/tcp health checks',
    )
  })
  // A check with a command is not counted, because older versions allowed several of them.
  const byMesos = app.healthChecks.filter((check) => check.command === null && isMesosLevel(check))
  errors.require(byMesos.length <= 1, '/', 'AppDefinition can contain at most one Mesos health check')
}

function checkPortIndex(check: HealthCheck, app: App | CanonicalApp, path: string, errors: ValidationErrors): void {
  if (hasValidPort(check, app)) return
  errors.add(path, NO_SUCH_PORT)
  errors.allow(`${path}/portIndex`, { oneOf: [...portsOf(app).keys()] })
}

function hasValidPort(check: HealthCheck, app: App | CanonicalApp): boolean {
  const portCount = portsOf(app).length
  if (check.command !== null) return true
  return check.portIndex === null ? check.port !== null || portCount === 1 : check.portIndex < portCount
}

function requireNonEmptyKeys(members: object, path: string, errors: ValidationErrors): void {
  Object.keys(members).forEach((name, index) =>
    errors.require(name !== '', `${path}/keys(${index})`, 'must not be empty'),
  )
}

export function checkSecrets(secrets: App['secrets'], settings: Settings, errors: ValidationErrors): void {
  if (settings.features.has('secrets')) return requireNonEmptyKeys(secrets, '/secrets', errors)
  if (Object.keys(secrets).length > 0) requireSecretsFeature(settings, '/secrets', errors)
}

export function checkEnvironment(
  env: App['env'],
  secrets: App['secrets'],
  path: string,
  settings: Settings,
  errors: ValidationErrors,
): void {
  requireNonEmptyKeys(env, path, errors)
  const secretReferences = Object.entries(env).flatMap(([name, value]) =>
    typeof value === 'string' ? [] : [{ name, secret: value.secret }],
  )
  errors.require(
    settings.features.has('secrets') || secretReferences.length === 0,
    path,
    'use of secret-references in the environment requires the secrets feature to be enabled',
  )
  for (const { name, secret } of secretReferences)
    errors.require(Object.hasOwn(secrets, secret), `${path}/${name}/secret`, 'references an undefined secret')
}

function checkRoles(app: CanonicalApp, validRoles: readonly string[], errors: ValidationErrors): void {
  errors.require(validRoles.includes(app.role), '/role', `got ${app.role}, expected one of: [${validRoles.join(', ')}]`)
  if (app.acceptedResourceRoles === null) return
  const path = '/acceptedResourceRoles'
  errors.require(app.acceptedResourceRoles.length > 0, path, 'must not be empty')
  errors.require(
    !followsResidentRules(app) || app.acceptedResourceRoles.join() === '*',
    path,
    'A resident app must have `acceptedResourceRoles = ["*"]`.',
  )
  const allowed = [...new Set(['*', app.role])]
  errors.require(
    app.acceptedResourceRoles.every((role) => allowed.includes(role)),
    path,
    `acceptedResourceRoles can only contain ${allowed.join(' and ')}`,
  )
}

function checkGpus(app: CanonicalApp, settings: Settings, errors: ValidationErrors): void {
  if (app.gpus === 0) return
  errors.require(app.container?.type !== 'DOCKER', '/', 'GPU resources only work with the Mesos containerizer')
  requireFeature('gpu_resources', settings, '/', errors)
}

function checkDcosMigrationLabels({ labels }: CanonicalApp, errors: ValidationErrors): void {
  const version = labels['DCOS_MIGRATION_API_VERSION']
  const hasNameAndPath = Boolean(labels['DCOS_PACKAGE_FRAMEWORK_NAME'] && labels['DCOS_MIGRATION_API_PATH'])
  errors.require(
    !version || (version === 'v1' && hasNameAndPath),
    '/',
    'DCOS_PACKAGE_FRAMEWORK_NAME and DCOS_MIGRATION_API_PATH must be defined when using DCOS_MIGRATION_API_VERSION',
  )
}

function checkReadiness(app: CanonicalApp, errors: ValidationErrors): void {
  const count = app.readinessChecks.length
  errors.require(count <= 1, '/readinessChecks/size', `got ${count}, expected 1 or less`)
  app.readinessChecks.forEach((check, index) => {
    const path = `/readinessChecks(${index})`
    const names = portsOf(app).flatMap(({ name }) => name ?? [])
    const known = names.includes(check.portName)
    errors.require(known, `${path}/portName`, `No port definition reference for portName ${check.portName}`)
    if (!known) errors.allow(`${path}/portName`, names.length > 0 ? { oneOf: names } : { portName: check.portName })
    errors.require(
      check.timeoutSeconds < check.intervalSeconds,
      `${path}/timeoutSeconds`,
      `got ${check.timeoutSeconds}, expected less than ${check.intervalSeconds}`,
    )
  })
}

function checkUpgrade(app: CanonicalApp, errors: ValidationErrors): void {
  errors.require(!isSingleInstance(app) || app.instances <= 1, '/', 'Single instance app may only have one instance')
  if (app.upgradeStrategy)
    checkCapacities(app.upgradeStrategy, isSingleInstance(app), followsResidentRules(app), errors)
}

function checkCapacities(
  strategy: UpgradeStrategy,
  isSingle: boolean,
  isResident: boolean,
  errors: ValidationErrors,
): void {
  const requireZero = (name: keyof UpgradeStrategy) =>
    errors.require(strategy[name] === 0, `/upgradeStrategy/${name}`, `got ${javaDouble(strategy[name])}, expected 0.0`)
  if (isSingle) requireZero('minimumHealthCapacity')
  if (isSingle || isResident) requireZero('maximumOverCapacity')
}

/** A persistent volume implies `residency`. Source: AppNormalization.scala, forDeprecated. */
function followsResidentRules(app: CanonicalApp): boolean {
  return app.residency !== null || hasVolumes(app, 'persistent')
}

function checkResident(app: CanonicalApp, errors: ValidationErrors): void {
  const hasUnreachableStrategy = app.unreachableStrategy !== null && app.unreachableStrategy !== 'disabled'
  const isConflict = followsResidentRules(app) && hasUnreachableStrategy
  errors.require(!isConflict, '/', 'unreachableStrategy must be disabled for resident tasks')
}

/** `at`: path of the app, or of a pod's container. */
export function checkLimits(
  app: Pick<App, 'cpus' | 'mem' | 'resourceLimits'>,
  at: string,
  errors: ValidationErrors,
): void {
  for (const name of ['cpus', 'mem'] as const) {
    const limit = app.resourceLimits?.[name] ?? null
    const path = `${at}/resourceLimits/${name}`
    if (typeof limit === 'string') {
      const message = `'${limit}' is an invalid resource limit. It must be 'unlimited' or a number`
      errors.require(limit === 'unlimited', path, message)
    } else if (limit !== null) {
      const message = `resource limit must be greater than or equal to requested resource (${javaDouble(app[name])})`
      errors.require(limit >= app[name], path, message)
    }
  }
}

function checkId(id: string, at: string, errors: ValidationErrors): void {
  const parts = segments(id)
  errors.require(parts.every(isValidSegment), at, `must fully match regular expression '${SEGMENT_PATTERN}'`)
  const last = parts.at(-1) ?? ''
  errors.require(
    !(RESERVED_SEGMENTS as readonly string[]).includes(last),
    at,
    `must not end with any of the following reserved keywords: ${RESERVED_SEGMENTS.join(', ')}`,
  )
}

/** Stage 5: rules for the app with all defaults set. Source: AppDefinition.scala, UnreachableStrategy.scala. */
export function checkNormalised(app: App, errors: ValidationErrors): void {
  // Stage 4 tests only the ports of Marathon's own checks; this one also tests those of Mesos (portIndexIsValid).
  app.healthChecks.forEach((check, index) => checkPortIndex(check, app, `/healthChecks(${index})`, errors))
  checkCapacities(app.upgradeStrategy, isSingleInstance(app), hasVolumes(app, 'persistent'), errors)
  const strategy = app.unreachableStrategy
  if (strategy !== 'disabled') {
    const { inactiveAfterSeconds: inactive, expungeAfterSeconds: expunge } = strategy
    errors.require(
      inactive <= expunge,
      '/unreachableStrategy/inactiveAfterSeconds',
      `inactiveAfterSeconds (${inactive}) must be less or equal to expungeAfterSeconds, which is ${expunge}`,
    )
  }
  errors.require(!hasVolumes(app, 'persistent') || app.role !== '*', '/role', 'Resident apps cannot have the role *')
  checkCsiApp(app, errors)
}
