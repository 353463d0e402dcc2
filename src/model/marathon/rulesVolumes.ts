/** Validates an app's volumes, with Marathon's error paths and texts. Source: AppValidation.scala, validVolume. */
import { javaPatternError } from '../pattern.ts'
import { type ValidationErrors } from './errors.ts'
import { checkExternal, isExternal } from './rulesExternal.ts'
import { areUnique, requireSecretsFeature, type Settings } from './rulesFeatures.ts'
import type { Container, PersistentVolume, Volume } from './shape.ts'

export function checkVolumes(container: Container, secrets: object, settings: Settings, errors: ValidationErrors) {
  const path = '/container/volumes'
  const names = container.volumes.filter(isExternal).flatMap(({ external }) => external.name ?? [])
  errors.require(areUnique(names), path, 'Volume names must be unique')
  container.volumes.forEach((volume, index) => {
    const at = `${path}(${index})`
    if (isExternal(volume)) checkExternal(volume, container.type, at, settings, errors)
    else if (volume.kind === 'persistent') checkPersistentMount(volume, at, errors)
    else if (volume.kind === 'secret')
      errors.require(Object.hasOwn(secrets, volume.secret), at, 'volume.secret must refer to an existing secret')
  })
  // Marathon reports the source text of a Scala expression as the path of this error.
  if (container.volumes.some(({ kind }) => kind === 'secret'))
    requireSecretsFeature(settings, '/container/secretVolumes(container)', errors)
}

function checkPersistentMount(volume: Volume & { kind: 'persistent' }, path: string, errors: ValidationErrors): void {
  const { containerPath } = volume
  errors.require(!['.', '..'].includes(containerPath), `${path}/containerPath`, 'can not be one of (.,..)')
  errors.require(!containerPath.includes('/'), `${path}/containerPath`, 'value must not contain "/"')
  errors.require(volume.mode === 'RW', `${path}/mode`, 'does not equal RW')
  checkSizeAndDisk(volume.persistent, `${path}/persistent`, errors)
}

function checkSizeAndDisk(info: PersistentVolume, path: string, errors: ValidationErrors): void {
  errors.require(info.size > 0, `${path}/size`, `got ${info.size}, expected more than 0`)
  errors.require(info.type === 'mount' || info.maxSize === null, path, 'Only mount volumes can have maxSize')
  errors.require(
    info.type !== 'root' || info.constraints.length === 0,
    path,
    'Constraints on root volumes are not supported',
  )
  errors.require(info.maxSize === null || info.maxSize > info.size, path, 'Max size must be larger than size')
  checkDiskConstraints(info, path, errors)
}

export function checkDiskConstraints({ constraints }: PersistentVolume, path: string, errors: ValidationErrors): void {
  constraints.forEach((constraint, index) => checkDiskConstraint(constraint, `${path}/constraints(${index})`, errors))
}

/** Valid in placement constraints but not for disks; their error differs from that of an unknown operator. */
const PLACEMENT_ONLY_OPERATORS = ['UNIQUE', 'CLUSTER', 'GROUP_BY', 'MAX_PER', 'IS', 'IN']

/** Checks a constraint on the disk. The error path of an invalid pattern ends with the pattern. */
function checkDiskConstraint(constraint: readonly string[], path: string, errors: ValidationErrors): void {
  const [field, operator, value] = constraint
  if (field === undefined) errors.add(path, 'Missing field and operator')
  else if (field !== 'path' || operator === undefined || value === undefined)
    errors.add(path, `Unsupported constraint ${constraint.join(',')}`)
  else if (operator === 'LIKE' || operator === 'UNLIKE') {
    const error = javaPatternError(value, 'Invalid regular expression')
    if (error !== null) errors.add(`${path}/${value}`, error)
  } else if (PLACEMENT_ONLY_OPERATORS.includes(operator)) errors.add(path, 'Operator must be one of LIKE, UNLIKE')
  else errors.add(path, `unknown constraint operator ${operator}`)
}
