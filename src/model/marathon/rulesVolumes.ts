/** Rules for volumes. Source: AppValidation.scala, validVolume. */
import { javaPatternError } from '../pattern.ts'
import { type ValidationErrors } from './errors.ts'
import { checkExternal } from './rulesExternal.ts'
import { areUnique, demandSecrets, type Settings } from './rulesFeatures.ts'
import type { CanonicalApp } from './migrate.ts'
import type { Container, PersistentVolume, Volume } from './shape.ts'

export function checkVolumes(
  container: Container,
  secrets: CanonicalApp['secrets'],
  settings: Settings,
  findings: ValidationErrors,
): void {
  const path = '/container/volumes'
  const names = container.volumes.flatMap((volume) =>
    (volume.kind === 'external' || volume.kind === 'csi') && volume.external.name !== null
      ? [volume.external.name]
      : [],
  )
  findings.demand(areUnique(names), path, 'Volume names must be unique')
  container.volumes.forEach((volume, index) => {
    const at = `${path}(${index})`
    if (volume.kind === 'external' || volume.kind === 'csi')
      checkExternal(volume, container.type, at, settings, findings)
    else checkVolume(volume, secrets, at, findings)
  })
  // The path is the text of Marathon's own expression.
  if (container.volumes.some(({ kind }) => kind === 'secret'))
    demandSecrets(settings, '/container/secretVolumes(container)', findings)
}

type LocalVolume = Exclude<Volume, { readonly kind: 'external' | 'csi' }>

function checkVolume(
  volume: LocalVolume,
  secrets: CanonicalApp['secrets'],
  path: string,
  findings: ValidationErrors,
): void {
  switch (volume.kind) {
    case 'host':
      return
    case 'secret':
      findings.demand(Object.hasOwn(secrets, volume.secret), path, 'volume.secret must refer to an existing secret')
      return
    case 'persistent': {
      const { containerPath } = volume
      findings.demand(!['.', '..'].includes(containerPath), `${path}/containerPath`, 'can not be one of (.,..)')
      findings.demand(!containerPath.includes('/'), `${path}/containerPath`, 'value must not contain "/"')
      findings.demand(volume.mode === 'RW', `${path}/mode`, 'does not equal RW')
      checkPersistent(volume.persistent, `${path}/persistent`, findings)
    }
  }
}

function checkPersistent(info: PersistentVolume, path: string, findings: ValidationErrors): void {
  findings.demand(info.size > 0, `${path}/size`, `got ${info.size}, expected more than 0`)
  findings.demand(info.type === 'mount' || info.maxSize === null, path, 'Only mount volumes can have maxSize')
  findings.demand(
    info.type !== 'root' || info.constraints.length === 0,
    path,
    'Constraints on root volumes are not supported',
  )
  findings.demand(info.maxSize === null || info.maxSize > info.size, path, 'Max size must be larger than size')
  checkDiskConstraints(info, path, findings)
}

export function checkDiskConstraints(
  { constraints }: PersistentVolume,
  path: string,
  findings: ValidationErrors,
): void {
  constraints.forEach((constraint, index) => checkDiskConstraint(constraint, `${path}/constraints(${index})`, findings))
}

const OTHER_OPERATORS = ['UNIQUE', 'CLUSTER', 'GROUP_BY', 'MAX_PER', 'IS', 'IN']

/** Checks a constraint on the disk. The error path of an invalid pattern ends with the pattern. */
function checkDiskConstraint(constraint: readonly string[], path: string, findings: ValidationErrors): void {
  const [field, operator, value] = constraint
  if (field === undefined) findings.add(path, 'Missing field and operator')
  else if (field !== 'path' || operator === undefined || value === undefined)
    findings.add(path, `Unsupported constraint ${constraint.join(',')}`)
  else if (operator === 'LIKE' || operator === 'UNLIKE') {
    const error = javaPatternError(value, 'Invalid regular expression')
    if (error !== null) findings.add(`${path}/${value}`, error)
  } else if (OTHER_OPERATORS.includes(operator)) findings.add(path, 'Operator must be one of LIKE, UNLIKE')
  else findings.add(path, `unknown constraint operator ${operator}`)
}
