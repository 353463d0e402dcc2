/**
 * Rules for the two providers of external volumes: `dvdi`, a driver for Docker's volume interface, and `csi`.
 * A volume has the kind `csi`, or the kind `external` for dvdi and unknown providers.
 * Source: AppValidation.scala, validExternalVolume; ExternalVolumes.scala, DVDIProvider.scala, CSIProvider.scala,
 * ProviderValidationHelpers.scala.
 */
import { type ValidationErrors, javaDouble } from './errors.ts'
import type { CanonicalApp } from './migrate.ts'
import { type Settings, requireFeature } from './rulesFeatures.ts'
import type { App, CsiVolume, EngineType, Labels, Volume } from './shape.ts'

export type External = Extract<Volume, { readonly kind: 'external' | 'csi' }>
type Dvdi = Extract<Volume, { readonly kind: 'external' }>

const LOWER_CASE_NAME = /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/
/** Name of an option: namespace, slash, name. */
export const OPTION_KEY = /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?\/[A-Za-z0-9](?:[-A-Za-z0-9._:]*[A-Za-z0-9])?$/
const DRIVER_KEY = 'dvdi/driver'

function requireMatch(value: string | null, pattern: RegExp, path: string, errors: ValidationErrors): void {
  if (value === null) return errors.add(path, 'not defined')
  errors.require(pattern.test(value), path, `must match regular expression '${pattern.source.replaceAll('\\/', '/')}'`)
}

export function checkExternal(
  volume: External,
  engine: EngineType,
  path: string,
  settings: Settings,
  errors: ValidationErrors,
): void {
  requireFeature('external_volumes', settings, path, errors)
  if (volume.kind === 'csi') return
  const { name, provider, options } = volume.external
  if (name === null) errors.add(`${path}/external/name`, 'not defined')
  else errors.require(name !== '', `${path}/external/name`, 'must not be empty')
  requireMatch(provider, LOWER_CASE_NAME, `${path}/external/provider`, errors)
  Object.keys(options).forEach((key, index) =>
    requireMatch(key, OPTION_KEY, `${path}/external/options/keys(${index})`, errors),
  )
  if (provider === 'dvdi') checkDvdi(volume, engine, path, errors)
  else if (provider !== null) errors.add(`${path}/external/provider`, 'is unknown provider')
}

function checkDvdi(volume: Dvdi, engine: EngineType, path: string, errors: ValidationErrors): void {
  const { options } = volume.external
  const driver = options[DRIVER_KEY] ?? null
  requireMatch(driver, LOWER_CASE_NAME, `${path}/external/options("${DRIVER_KEY}")`, errors)
  if (driver === 'rexray') checkRexRay(options, `${path}/external/options`, errors)
  checkMount(volume, engine, path, errors)
}

/** Rejects settings that the container engine does not support. Checked for each volume, and again for the app. */
function checkMount(
  { containerPath, external, mode }: Dvdi,
  engine: EngineType,
  path: string,
  errors: ValidationErrors,
): void {
  errors.require(!['.', '..'].includes(containerPath), `${path}/containerPath`, 'can not be one of (.,..)')
  if (engine === 'MESOS') return errors.require(mode === 'RW', `${path}/mode`, 'does not equal RW')
  const hasOnlyDriver = Object.keys(external.options).every((key) => key === DRIVER_KEY)
  errors.require(hasOnlyDriver, `${path}/external/options`, `must only contain ${DRIVER_KEY}`)
  errors.require(external.size === null, `${path}/external/size`, 'must be undefined for Docker containers')
}

/**
 * Checks the options of the RexRay driver. `overwritefs` accepts only `true`: Marathon uses the parsed value as the
 * result of its check.
 */
function checkRexRay(options: Labels, path: string, errors: ValidationErrors): void {
  for (const key of ['dvdi/volumetype', 'dvdi/newfstype']) {
    const value = options[key] ?? null
    if (value !== null) requireMatch(value, LOWER_CASE_NAME, `${path}/"${key}"`, errors)
  }
  const iops = options['dvdi/iops'] ?? null
  const isPositiveInteger = iops !== null && /^\+?\d{1,18}$/.test(iops) && Number(iops) > 0
  const message = `Expected a valid, positive integer instead of ${iops}`
  errors.require(iops === null || isPositiveInteger, `${path}/"dvdi/iops"`, message)
  const overwrite = options['dvdi/overwritefs'] ?? null
  const isValidOverwrite = overwrite === null || overwrite.toLowerCase() === 'true'
  errors.require(isValidOverwrite, `${path}/"dvdi/overwritefs"`, 'Expected a valid boolean')
}

export const isExternal = (volume: Volume): volume is External => volume.kind === 'external' || volume.kind === 'csi'

export function externalVolumesOf({ container }: Pick<App, 'container'>): readonly External[] {
  return container?.volumes.filter(isExternal) ?? []
}

function isDvdi(volume: External): volume is Dvdi {
  return volume.kind === 'external' && volume.external.provider === 'dvdi'
}

/** Whether the volume can be used by only one app, and only once in it. */
export function isExclusive({ kind, external, mode }: External): boolean {
  if (kind === 'external') return !external.shared
  return !isMultiNode(external) || (mode === 'RW' && accessMode(external) === 'MULTI_NODE_SINGLE_WRITER')
}

/**
 * An app with a dvdi volume has one instance, and no second one during an upgrade. The `n` in the error path
 * `/container/volumes(n)` counts external volumes only.
 */
export function checkDvdiApp(app: CanonicalApp, errors: ValidationErrors): void {
  const volumes = externalVolumesOf(app)
  if (!volumes.some(isDvdi)) return
  const names = volumes.flatMap((volume) => (isDvdi(volume) && isExclusive(volume) ? [volume.external.name ?? ''] : []))
  const duplicateNames = names.filter((name, index) => names.indexOf(name) < index)
  for (const name of duplicateNames)
    errors.add('/', `Requested DVDI volume '${name}' is declared more than once within app ${app.id}`)
  errors.require(
    app.instances <= 1,
    '/',
    `Number of instances is limited to 1 when declaring DVDI volumes in app [${app.id}]`,
  )
  volumes.forEach((volume, index) => {
    if (isDvdi(volume)) checkMount(volume, app.container?.type ?? 'MESOS', `/container/volumes(${index})`, errors)
  })
  const surplus = app.upgradeStrategy?.maximumOverCapacity ?? 0
  errors.require(surplus === 0, '/upgradeStrategy/maximumOverCapacity', `got ${javaDouble(surplus)}, expected 0.0`)
}

function accessMode({ options }: CsiVolume): string {
  return options.capability.accessMode
}

function isMultiNode(volume: CsiVolume): boolean {
  return accessMode(volume).startsWith('MULTI_NODE_')
}

/** Checks CSI access modes against the number of instances and mounts. */
export function checkCsiApp(app: App, errors: ValidationErrors): void {
  const volumes = app.container?.volumes ?? []
  const csi = volumes.filter((volume) => volume.kind === 'csi')
  const requireOneInstance = (reason: string) =>
    errors.require(app.instances <= 1, '/instances', `got ${app.instances}, expected 1 or less ${reason}`)
  if (csi.some(({ external }) => !isMultiNode(external)))
    requireOneInstance('while non-shareable CSI volumes are defined')
  else if (csi.some(isExclusive))
    requireOneInstance('while a multi-node single-writer volume is defined mounted as read/write')
  volumes.forEach((volume, index) => {
    const readOnly = volume.kind === 'csi' && accessMode(volume.external).endsWith('_READER_ONLY')
    errors.require(
      !readOnly || volume.mode === 'RO',
      `/container/volumes(${index})/volume`,
      'CSI volume must be mounted readonly with a read-only access mode',
    )
  })
}
