/** How each kind of workload spells a setting. */
import { asList, asObject, asObjects, fieldOf, type Fields, listOf, memberAt, withMemberAt } from '#base/json.ts'
import { defaultUpgrade } from '../marathon/normalise.ts'
import { numberField } from './flagSyntax.ts'
import type { SettingDefault } from './types.ts'
import type { Field, FieldsByKind } from './workloadPlaces.ts'

type Path = readonly (string | number)[]
/** The objects in a definition that each have the setting, such as the containers of a pod. */
type Parts = (definition: Fields) => readonly Path[]

const entriesAt =
  (...path: Path): Parts =>
  (definition) =>
    asList(memberAt(definition, path)).map((_, index) => [...path, index])
const itself: Parts = () => [[]]
const containers = entriesAt('containers')
const containerChecks: Parts = (pod) =>
  containers(pod)
    .map((path) => [...path, 'healthCheck'])
    .filter((path) => memberAt(pod, path))
const processes: Parts = (process) =>
  memberAt(process, ['spec', 'template']) ? entriesAt('spec', 'template', 'spec', 'processes')(process) : [['spec']]

const pathsOf = (definition: Fields, parts: Parts, key: string): readonly Path[] =>
  parts(definition).map((path) => [...path, ...key.split('.')])

/** A number that is set in all parts alike. If they differ, the smallest counts as the value. */
function inEach(parts: Parts, key: string, of: SettingDefault['of'], byDefault: number): Field {
  return {
    key,
    syntax: numberField,
    default: () => ({ of, value: byDefault }),
    read: (definition) => {
      const values = pathsOf(definition, parts, key).map((path) => Number(memberAt(definition, path) ?? byDefault))
      return values.length > 0 ? Math.min(...values) : undefined
    },
    write: (definition, value) =>
      pathsOf(definition, parts, key).reduce((changed, path) => withMemberAt(changed, path, value), definition),
  }
}

export const GRACE_PERIOD: FieldsByKind = {
  app: inEach(entriesAt('healthChecks'), 'gracePeriodSeconds', 'Marathon', 300),
  pod: inEach(containerChecks, 'gracePeriodSeconds', 'Marathon', 300),
  process: inEach(processes, 'startGracePeriod', 'BCS', 1),
}

export const BACKOFF_FACTOR: FieldsByKind = {
  app: inEach(itself, 'backoffFactor', 'Marathon', 1.15),
  pod: inEach(itself, 'scheduling.backoff.backoffFactor', 'Marathon', 1.15),
}

/** Mesos counts resources in thousandths. */
const rounded = (amount: number): number => Math.round(amount * 1000) / 1000

/** An amount that is the sum of the parts, which keep their proportions. The last part takes the rounding error. */
function sumOf(parts: Parts, key: string, byDefault: number): Field {
  const amountAt = (definition: Fields, path: Path): number => Number(memberAt(definition, path) ?? byDefault)
  const read = (definition: Fields): number =>
    rounded(pathsOf(definition, parts, key).reduce((sum, path) => sum + amountAt(definition, path), 0))
  const write: Field['write'] = (definition, value) => {
    const total = read(definition)
    let rest = Number(value)
    return pathsOf(definition, parts, key).reduce((changed, path, index, { length }) => {
      const share = total > 0 ? amountAt(definition, path) / total : 1 / length
      const amount = rounded(index === length - 1 ? rest : Number(value) * share)
      rest -= amount
      return withMemberAt(changed, path, amount)
    }, definition)
  }
  return { key, read, write, ...(parts === itself && { syntax: numberField }) }
}

export const CPUS: FieldsByKind = {
  app: sumOf(itself, 'cpus', 1),
  job: sumOf(itself, 'cpus', 1),
  pod: sumOf(containers, 'resources.cpus', 1),
  process: sumOf(processes, 'resources.limits.cpu', 0.1),
}

export const MEMORY: FieldsByKind = {
  app: sumOf(itself, 'mem', 128),
  job: sumOf(itself, 'mem', 128),
  pod: sumOf(containers, 'resources.mem', 128),
  process: sumOf(processes, 'resources.limits.memory', 64),
}

type CapacityKey = keyof ReturnType<typeof defaultUpgrade>

/** Marathon needs both numbers of an upgrade strategy, and has other defaults for a workload with a volume. */
function capacity(key: CapacityKey, path: Path, volumesPath: Path): Field {
  const hasVolume = (definition: Fields): boolean =>
    asObjects(memberAt(definition, volumesPath)).some(({ persistent, external }) => persistent ?? external)
  const defaultOf = (definition: Fields) => defaultUpgrade(hasVolume(definition))
  const strategyOf = (definition: Fields): Fields =>
    asObject(memberAt(definition, path)) ?? { ...defaultOf(definition) }
  return {
    key,
    syntax: numberField,
    isPerUpgrade: true,
    isFixed: (definition) =>
      memberAt(definition, ['labels', 'MARATHON_SINGLE_INSTANCE_APP']) === 'true' ||
      (key === 'maximumOverCapacity' && hasVolume(definition)),
    default: (definition) => ({ of: 'Marathon', value: defaultOf(definition)[key] }),
    read: (definition) => Number(strategyOf(definition)[key] ?? 1),
    write: (definition, value) => withMemberAt(definition, path, { ...strategyOf(definition), [key]: value }),
  }
}

const capacityFields = (key: CapacityKey): FieldsByKind => ({
  app: capacity(key, ['upgradeStrategy'], ['container', 'volumes']),
  pod: capacity(key, ['scheduling', 'upgrade'], ['volumes']),
})

export const HEALTH_CAPACITY = capacityFields('minimumHealthCapacity')
export const OVER_CAPACITY = capacityFields('maximumOverCapacity')

interface ConstraintSyntax {
  readonly path: (definition: Fields) => Path
  /** The field, operator and value of a constraint. */
  readonly parse: (constraint: unknown) => readonly unknown[]
  readonly print: (limit: string) => unknown
}

/** `UNIQUE` is a limit of 1. All other constraints stay. */
function hostLimit(of: SettingDefault['of'], maxPer: string, { path, parse, print }: ConstraintSyntax): Field {
  const constraintsOf = (definition: Fields) => asList(memberAt(definition, path(definition)))
  const limitOf = (constraint: unknown): number => {
    const [field, operator, value] = parse(constraint)
    if (field !== 'hostname' && field !== '@hostname') return Infinity
    return operator === 'UNIQUE' ? 1 : operator === maxPer ? Number(value) : Infinity
  }
  return {
    key: `hostname ${maxPer}`,
    default: () => ({ of, value: null }),
    read: (definition) => {
      const limit = Math.min(...constraintsOf(definition).map(limitOf))
      return Number.isFinite(limit) ? limit : null
    },
    write: (definition, value) => {
      const others = constraintsOf(definition).filter((constraint) => limitOf(constraint) === Infinity)
      return withMemberAt(definition, path(definition), value === null ? others : [...others, print(String(value))])
    },
  }
}

export const PER_HOST: FieldsByKind = {
  app: hostLimit('Marathon', 'MAX_PER', {
    path: () => ['constraints'],
    parse: asList,
    print: (limit) => ['hostname', 'MAX_PER', limit],
  }),
  pod: hostLimit('Marathon', 'MAX_PER', {
    path: () => ['scheduling', 'placement', 'constraints'],
    parse: (constraint) => ['fieldName', 'operator', 'value'].map((key) => fieldOf(constraint, key)),
    print: (value) => ({ fieldName: 'hostname', operator: 'MAX_PER', value }),
  }),
  process: hostLimit('BCS', 'MAXPER', {
    path: (process) => [
      ...(memberAt(process, ['spec', 'constraint']) ? ['spec'] : []),
      'constraint',
      'intersectionItem',
    ],
    parse: (group) => {
      const [entry, ...alternatives] = listOf(group, 'unionData')
      return alternatives.length > 0
        ? []
        : [['name'], ['operate'], ['text', 'value']].map((key) => memberAt(entry, key))
    },
    print: (value) => ({ unionData: [{ name: 'hostname', operate: 'MAXPER', type: 3, text: { value } }] }),
  }),
}
