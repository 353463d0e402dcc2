/**
 * Form fields of an app document. The document's text is the single source of truth: each field reads and writes its
 * own part and leaves the rest unchanged. An invalid value is stored as text, for Marathon's parser to report.
 */
import {
  asList,
  asObject,
  asObjects,
  asTexts,
  isPlainObject,
  memberAt,
  parseOrUndefined,
  sameJson,
} from '#base/json.ts'
import { parseAmountField } from '#model/amountText.ts'
import { CONTAINER_STEPS, FAILURE_VARIABLES, failuresFromEnvironment } from '#model/launchFailures.ts'
import { parseApp } from '#model/marathon/answer.ts'
import { defaultUpgrade } from '#model/marathon/normalise.ts'
import { BEHAVIOUR_VARIABLES } from '#model/process.ts'
import { greatest } from 'd3'
import type { Path } from '../../edit/editor/replaceAt.ts'
import { containerKeys, mapsPorts, readHostPorts, writeHostPorts } from './bridgePorts.ts'
import { parseNumber, textOf, withValue } from './fieldValues.ts'
import { readPorts, writePorts } from './portList.ts'

export type AppJson = Readonly<Record<string, unknown>>

export interface AppFormField {
  readonly id: string
  /** Paths in Marathon's errors that belong to the field, without indexes. */
  readonly paths: readonly string[]
  readonly kind: 'line' | 'script' | 'lines' | 'rows' | 'number' | 'choice'
  readonly choices?: readonly string[]
  /** The default that applies while the field is empty. */
  readonly placeholder?: (doc: AppJson) => string
  readonly read: (doc: AppJson) => string
  readonly write: (doc: AppJson, text: string, isUpdate?: boolean, previousText?: string) => AppJson
  /** Whether an edit in the field would damage the rest of its value. The field is then read-only. */
  readonly needsJson?: (doc: AppJson) => boolean
  /** Whether another field's value rules this one out. It is then hidden while it is empty. */
  readonly isUnused?: (doc: AppJson) => boolean
}

function textField(id: string, path: Path = [id]): AppFormField {
  return {
    id,
    paths: [`/${path.filter((key) => typeof key === 'string').join('/')}`],
    kind: 'line',
    read: (doc) => textOf(memberAt(doc, path)),
    write: (doc, text) => withValue(doc, path, text === '' ? undefined : text),
  }
}

function numberField(id: string, path: Path = [id]): AppFormField {
  return { ...textField(id, path), kind: 'number', write: (doc, text) => withValue(doc, path, parseNumber(text)) }
}

/** A field with one entry on each line. */
function linesField(id: string, key: string, parse: (texts: string[]) => unknown, print = textOf): AppFormField {
  return {
    id,
    paths: [`/${key}`],
    kind: 'lines',
    read: (doc) => linesOf(doc[key], print),
    write: (doc, text) => {
      const texts = text.split('\n').filter((line) => line.trim() !== '')
      return withValue(doc, [key], texts.length === 0 ? undefined : parse(texts))
    },
  }
}

function linesOf(value: unknown, print: (item: unknown) => string): string {
  if (value === undefined || value === null) return ''
  return Array.isArray(value) ? value.map(print).join('\n') : JSON.stringify(value)
}

const ARGS: AppFormField = {
  ...linesField('args', 'args', (texts) => texts),
  needsJson: ({ args }) => asList(args).some((arg) => typeof arg === 'string' && /^\s*$|[\r\n]/.test(arg)),
}

/** Parses `field, OPERATOR, value` or `field:OPERATOR:value`. The value may contain either, as in the pattern `a{1,3}`. */
function parseConstraint(text: string): string[] {
  const separator = /^[^,:]*:[^,:]*(?::|$)/.test(text) ? ':' : ','
  const parts = text.split(separator)
  const value = parts.length > 2 ? [parts.slice(2).join(separator)] : []
  return [...parts.slice(0, 2), ...value].map((part) => part.trim())
}

const printConstraint = (item: unknown): string => (Array.isArray(item) ? item.map(textOf).join(', ') : textOf(item))

const CONSTRAINTS: AppFormField = {
  ...linesField('constraints', 'constraints', (texts) => texts.map(parseConstraint), printConstraint),
  needsJson: ({ constraints }) => asTexts(asList(constraints).flat()).some((part) => /^\s|\s$|[\r\n]/.test(part)),
}

/** Its text is the JSON of an object, which the form shows as rows. */
function rowsField(id: string, key: 'env' | 'labels'): AppFormField {
  return {
    id,
    paths: [`/${key}`],
    kind: 'rows',
    read: (doc) => (sameJson(doc[key] ?? {}, {}) ? '' : JSON.stringify(doc[key])),
    write: (doc, text) => withValue(doc, [key], parseOrUndefined(text)),
    needsJson: (doc) => !isPlainObject(doc[key] ?? {}),
  }
}

const PORTS: AppFormField = {
  id: 'ports',
  paths: ['/portDefinitions', '/ports', '/container/portMappings'],
  kind: 'line',
  read: readPorts,
  write: writePorts,
}

const REQUIRE_PORTS: AppFormField = {
  ...textField('requirePorts'),
  kind: 'choice',
  choices: ['false', 'true'],
  // `false`, the default, reads as empty, so that its section stays collapsed. The menu then shows its first choice.
  read: (doc) => (doc['requirePorts'] === true ? 'true' : ''),
  write: (doc, text) => withValue(doc, ['requirePorts'], text === 'true'),
  // Marathon ignores it outside host networking.
  isUnused: mapsPorts,
}

const HOST_PORTS: AppFormField = {
  id: 'hostPorts',
  paths: ['/container/portMappings/hostPort'],
  kind: 'line',
  read: readHostPorts,
  write: writeHostPorts,
  isUnused: (doc) => !mapsPorts(doc),
}

const ACCEPTED_ROLES: AppFormField = {
  ...textField('acceptedRoles', ['acceptedResourceRoles']),
  read: (doc) => linesOf(doc['acceptedResourceRoles'], textOf).replaceAll('\n', ', '),
  write: (doc, text) => withValue(doc, ['acceptedResourceRoles'], text.match(/[^\s,]+/g) ?? []),
}

/** Whether the app says nothing about its container and ports beyond what the form wrote for its image. */
function hasDefaultContainer(doc: AppJson): boolean {
  if (['ports', 'portDefinitions', 'requirePorts', 'ipAddress'].some((key) => key in doc)) return false
  const { container, networks } = doc
  const image = textOf(memberAt(container, ['docker', 'image']))
  return (!container && !networks) || sameJson({ container, networks }, containerKeys(image))
}

/** The app as a plain command. It keeps its ports, and a Mesos container if it has volumes. */
function withoutImage(doc: AppJson): AppJson {
  const { container, networks: _networks, ...plain } = doc
  const { type: _type, docker: _docker, portMappings, ...others } = asObject(container) ?? {}
  const needsContainer = Object.values(others).some((value) => !sameJson(value, []))
  if (needsContainer)
    return { ...doc, container: { type: 'MESOS', ...(portMappings ? { portMappings } : {}), ...others } }
  if (!portMappings || doc['portDefinitions'] || doc['ports']) return plain
  const portDefinitions = asObjects(portMappings).map(({ servicePort = 0, name, protocol, labels }) => ({
    port: servicePort,
    name,
    protocol,
    labels,
  }))
  return { ...plain, portDefinitions }
}

/** An image creates a Docker container. */
const IMAGE: AppFormField = {
  ...textField('image', ['container', 'docker', 'image']),
  paths: ['/container'],
  write: (doc, text) => {
    if (hasDefaultContainer(doc)) {
      const { container: _container, networks: _networks, ...plain } = doc
      return text === '' ? plain : { ...doc, ...containerKeys(text) }
    }
    if (text === '') return withoutImage(doc)
    const hasType = memberAt(doc, ['container', 'type']) !== undefined
    return withValue(
      hasType ? doc : withValue(doc, ['container', 'type'], 'DOCKER'),
      ['container', 'docker', 'image'],
      text,
    )
  },
}

const HEALTH_CHECK = ['healthChecks', 0] as const
const PROTOCOLS = ['', 'HTTP', 'HTTPS', 'TCP', 'COMMAND', 'MESOS_HTTP', 'MESOS_HTTPS', 'MESOS_TCP'] as const

const PROTOCOL: AppFormField = {
  id: 'protocol',
  paths: ['/healthChecks', '/healthChecks/protocol'],
  kind: 'choice',
  choices: PROTOCOLS,
  read: (doc) => {
    const check = memberAt(doc, HEALTH_CHECK)
    return check === undefined ? '' : textOf(memberAt(check, ['protocol']) ?? 'HTTP')
  },
  write: (doc, text) => {
    if (text === '') return withValue(doc, HEALTH_CHECK, undefined)
    const unused = text === 'COMMAND' ? ['path', 'port'] : text.includes('HTTP') ? ['command'] : ['command', 'path']
    const kept = Object.entries(asObject(memberAt(doc, HEALTH_CHECK)) ?? {}).filter(([key]) => !unused.includes(key))
    return withValue(doc, HEALTH_CHECK, { ...Object.fromEntries(kept), protocol: text })
  },
}

const HEALTH_PATH: AppFormField = {
  ...textField('path', [...HEALTH_CHECK, 'path']),
  isUnused: (doc) => /TCP|COMMAND/.test(PROTOCOL.read(doc)),
}

const COMMAND_PATH = [...HEALTH_CHECK, 'command', 'value']

/** A command makes a new check a COMMAND check; Marathon's default is HTTP. */
const HEALTH_COMMAND: AppFormField = {
  ...textField('healthCommand', COMMAND_PATH),
  kind: 'script',
  write: (doc, text) => {
    if (text === '') return withValue(doc, COMMAND_PATH, undefined)
    return withValue(PROTOCOL.read(doc) === '' ? PROTOCOL.write(doc, 'COMMAND') : doc, COMMAND_PATH, text)
  },
  isUnused: (doc) => /TCP|HTTP/.test(PROTOCOL.read(doc)),
}

/** Makes a field also name the port of the health check: Marathon fills it in only for an app that declares ports. */
function namingPort(field: AppFormField): AppFormField {
  const write = (doc: AppJson, text: string): AppJson => {
    const changed = field.write(doc, text)
    const check = asObject(memberAt(changed, HEALTH_CHECK))
    if (!check || text === '' || check['port'] !== undefined) return changed
    const portIndex = check['protocol'] === 'COMMAND' ? undefined : (check['portIndex'] ?? 0)
    return withValue(changed, [...HEALTH_CHECK, 'portIndex'], portIndex)
  }
  return { ...field, write }
}

/** Makes a simulated launch step fail, through `env`. Adds an image to pull or a file to fetch if there is none. */
const FAILING_STEP: AppFormField = {
  id: 'failingStep',
  paths: [],
  kind: 'choice',
  choices: ['', ...CONTAINER_STEPS],
  read: ({ env }) => failuresFromEnvironment(isPlainObject(env) ? env : {}).steps[0] ?? '',
  write: (doc, text) => {
    let changed = doc
    for (const step of CONTAINER_STEPS)
      changed = withValue(changed, ['env', FAILURE_VARIABLES[step]], step === text ? 'fail' : undefined)
    if (text === 'pull' && IMAGE.read(changed) === '') return IMAGE.write(changed, 'example/app')
    const hasFiles = memberAt(changed, ['fetch', '0']) !== undefined || memberAt(changed, ['uris', '0']) !== undefined
    return text === 'fetch' && !hasFiles ? { ...changed, fetch: [{ uri: 'https://files.example/app.tgz' }] } : changed
  },
}

function upgradeDefaults(doc: AppJson) {
  const volumes = asList(memberAt(doc, ['container', 'volumes']))
  return defaultUpgrade(volumes.some((volume) => memberAt(volume, ['persistent']) ?? memberAt(volume, ['external'])))
}

/** Marathon refuses an `upgradeStrategy` with only one of its capacities, so an empty one is sent with its default. */
function capacityField(id: string, key: 'minimumHealthCapacity' | 'maximumOverCapacity'): AppFormField {
  return {
    ...numberField(id, ['upgradeStrategy', key]),
    placeholder: (doc) => String(upgradeDefaults(doc)[key]),
    write: (doc, text) => {
      const defaults = upgradeDefaults(doc)
      const value = parseNumber(text)
      const strategy = { ...defaults, ...asObject(doc['upgradeStrategy']), [key]: value ?? defaults[key] }
      return withValue(
        doc,
        ['upgradeStrategy'],
        value === undefined && sameJson(strategy, defaults) ? undefined : strategy,
      )
    },
  }
}

const INACTIVE_AFTER = ['unreachableStrategy', 'inactiveAfterSeconds']
const EXPUNGE_AFTER = ['unreachableStrategy', 'expungeAfterSeconds']

/** Marathon refuses an `expungeAfterSeconds` below `inactiveAfterSeconds`, so it follows, unless it was set higher. */
const UNREACHABLE_WAIT: AppFormField = {
  ...numberField('unreachableWait', INACTIVE_AFTER),
  paths: ['/unreachableStrategy'],
  needsJson: ({ unreachableStrategy }) => !isPlainObject(unreachableStrategy ?? {}),
  write: (doc, text) => {
    const seconds = parseNumber(text)
    const expungeAfter = Number(memberAt(doc, EXPUNGE_AFTER))
    const isHigher = expungeAfter > Math.max(Number(memberAt(doc, INACTIVE_AFTER)) || 0, Number(seconds) || 0)
    const changed = withValue(doc, INACTIVE_AFTER, seconds)
    return isHigher ? changed : withValue(changed, EXPUNGE_AFTER, seconds)
  },
}

const PLAIN_APP = parseApp({ id: '/plain', cmd: 'true' })

function resourceField(id: 'cpus' | 'mem' | 'disk' | 'gpus' | 'instances'): AppFormField {
  const kind = ({ cpus: 'cpus', mem: 'mem', disk: 'mem', gpus: 'instances', instances: 'instances' } as const)[id]
  return {
    ...numberField(id),
    placeholder: () => (PLAIN_APP.ok ? String(PLAIN_APP.value[id]) : ''),
    write: (doc, text) => withValue(doc, [id], parseAmountField(kind, text) ?? parseNumber(text)),
  }
}

/** A collapsible group of fields. It expands when one of its fields is not empty. */
export interface Section {
  readonly id: 'basics' | 'resources' | 'network' | 'env' | 'behavior' | 'health' | 'upgrade'
  readonly fields: readonly AppFormField[]
}

export const SECTIONS: readonly Section[] = [
  { id: 'basics', fields: [textField('id'), { ...textField('cmd'), kind: 'script' }, ARGS, IMAGE] },
  { id: 'resources', fields: (['cpus', 'mem', 'disk', 'gpus', 'instances'] as const).map(resourceField) },
  { id: 'network', fields: [PORTS, REQUIRE_PORTS, HOST_PORTS, textField('role'), ACCEPTED_ROLES, CONSTRAINTS] },
  {
    id: 'behavior',
    fields: [
      FAILING_STEP,
      textField('memoryUse', ['env', FAILURE_VARIABLES.memory]),
      textField('exitAfter', ['env', FAILURE_VARIABLES.exitAfter]),
      textField('exitCode', ['env', FAILURE_VARIABLES.exit]),
      textField('healthyAfter', ['env', BEHAVIOUR_VARIABLES.healthyAfter]),
      textField('shutdown', ['env', BEHAVIOUR_VARIABLES.shutdown]),
    ],
  },
  // Typing in `behavior` sets variables, which expands `env`. So `env` comes second, or the focused field would jump.
  { id: 'env', fields: [rowsField('variables', 'env'), rowsField('labels', 'labels')] },
  {
    id: 'health',
    fields: [
      PROTOCOL,
      HEALTH_PATH,
      HEALTH_COMMAND,
      numberField('interval', [...HEALTH_CHECK, 'intervalSeconds']),
      numberField('timeout', [...HEALTH_CHECK, 'timeoutSeconds']),
      numberField('grace', [...HEALTH_CHECK, 'gracePeriodSeconds']),
      numberField('failures', [...HEALTH_CHECK, 'maxConsecutiveFailures']),
    ].map(namingPort),
  },
  {
    id: 'upgrade',
    fields: [
      capacityField('minHealth', 'minimumHealthCapacity'),
      capacityField('maxOver', 'maximumOverCapacity'),
      numberField('backoff', ['backoffSeconds']),
      numberField('backoffFactor'),
      numberField('maxDelay', ['maxLaunchDelaySeconds']),
      UNREACHABLE_WAIT,
    ],
  },
]

const FIELDS = SECTIONS.flatMap(({ fields }) => fields)
const FIELD_PATHS = FIELDS.flatMap((field) => field.paths.map((path) => ({ field, path })))

/** The field that shows an error, or null for an error of the whole app. The longest matching path takes precedence. */
export function fieldOfPath(path: string): AppFormField | null {
  // `/healthChecks(0)/path` becomes `/healthChecks/path`.
  const withoutIndexes = path.replace(/\(\d+\)/g, '')
  const matches = FIELD_PATHS.filter((entry) => `${withoutIndexes}/`.startsWith(`${entry.path}/`))
  return greatest(matches, (entry) => entry.path.length)?.field ?? null
}

/** Keys of the document that no field shows; they are kept. */
export function keysWithoutField(doc: AppJson): readonly string[] {
  const known = new Set(FIELD_PATHS.map(({ path }) => path.split('/')[1]))
  return Object.keys(doc).filter((key) => !known.has(key))
}
