/**
 * The schema of a Process document of BCS (Tencent's Mesos framework). The key `simulate` is our addition: it sets how
 * the commands, the package and the process behave in the simulation. Source: docs/reference/bcs.md#process-documents.
 * The numbers are limits: `text(kind, maxLength)`, `list(item, maxItems)`, `integer(min, max)`.
 */
import { coded } from '../errors/coded.ts'
import {
  type ParsedKeys,
  anyObject,
  boolean,
  choice,
  constant,
  textOr,
  list,
  nonEmptyList,
  map,
  optional,
  ms,
  required,
  number,
  nullable,
  object,
  withDefault,
  text,
  integer,
} from '../scenario/shape.ts'
import { DEFAULT_NAMESPACE } from './processIds.ts'

const shortText = () => text('text', 500)

const nameText = () => text('name', 100, (name) => (/^[A-Za-z][A-Za-z0-9-]*$/.test(name) ? null : coded('badName')))

/** An amount may also be written as text, such as `"0.5"`. */
const amountText = () => text('amount', 20, (value) => (/^\d+(\.\d+)?$/.test(value) ? null : coded('badAmountText')))
const amount = () => textOr(amountText(), number(0, 1e6))

const TEXTS = optional(map(shortText(), text('text', 100_000)))

const PORT = object({
  name: required(text('name', 100)),
  hostPort: withDefault(integer(0, 65_535), 0),
  protocol: withDefault(shortText(), 'TCP'),
  containerPort: optional(integer(0, 65_535)),
  hostIP: optional(shortText()),
})

const URI = object({
  value: required(text('packageUrl', 1000)),
  user: withDefault(shortText(), ''),
  pwd: withDefault(shortText(), ''),
  outputDir: withDefault(shortText(), ''),
  pullPolicy: optional(choice('Always', 'IfNotPresent')),
})

const CHECK = object({
  type: required(choice('HTTP', 'TCP', 'COMMAND', 'REMOTE_HTTP', 'REMOTE_TCP')),
  delaySeconds: withDefault(integer(), 0),
  intervalSeconds: withDefault(integer(1), 60),
  timeoutSeconds: withDefault(integer(1), 20),
  consecutiveFailures: withDefault(integer(), 3),
  gracePeriodSeconds: withDefault(integer(), 300),
  command: optional(object({ value: required(shortText()) })),
  http: optional(
    object({
      port: withDefault(integer(0, 65_535), 0),
      portName: withDefault(shortText(), ''),
      scheme: withDefault(choice('http', 'https'), 'http'),
      path: withDefault(shortText(), '/'),
      headers: withDefault(map(shortText(), shortText()), {}),
    }),
  ),
  tcp: optional(object({ port: withDefault(integer(0, 65_535), 0), portName: withDefault(shortText(), '') })),
})

const DATA_ITEM = object({
  type: required(choice('env', 'file')),
  dataKey: required(shortText()),
  dataKeyAlias: optional(shortText()),
  keyOrPath: required(shortText()),
  subPath: optional(shortText()),
  readOnly: withDefault(boolean(), false),
  user: withDefault(shortText(), 'root'),
})
const DATA_ITEMS = withDefault(list(DATA_ITEM, 100), [])

/** Simulated behaviour; durations in ms. */
const SIMULATE = object({
  /** Time that StartCmd needs to put the process into the background. */
  startMs: optional(ms()),
  startExitCode: optional(integer(0, 255)),
  /** Whether StartCmd is the process itself and returns only at its end. */
  foreground: withDefault(boolean(), false),
  stopMs: optional(ms()),
  /** Whether StopCmd ends the process. */
  obeysStop: withDefault(boolean(), true),
  /** Whether the process survives even SIGKILL. */
  unkillable: withDefault(boolean(), false),
  /** Run time, or null if the process runs until it is stopped. */
  runMs: withDefault(nullable(ms()), null),
  exitCode: withDefault(integer(0, 255), 0),
  /** Whether every host already has the package. */
  cached: withDefault(boolean(), false),
  downloadMs: withDefault(ms(), 3000),
  unpackMs: withDefault(ms(), 500),
  /** Whether the pid file ends in a newline. */
  pidFileNewline: withDefault(boolean(), false),
})

const RESTART_POLICY = object({
  policy: withDefault(choice('Never', 'Always', 'OnFailure'), 'OnFailure'),
  interval: withDefault(integer(0, 1_000_000), 0),
  backoff: withDefault(integer(0, 1_000_000), 0),
  maxtimes: withDefault(integer(0, 1_000_000), 0),
  hostRetainTime: optional(integer()),
})

const KILL_POLICY = object({ gracePeriod: optional(integer(0, 1_000_000)) })

const RESOURCES = object({
  limits: withDefault(
    object({ cpu: withDefault(amount(), 0.1), memory: withDefault(amount(), 64), storage: optional(amount()) }),
    {},
  ),
  // BCS reads these only for containers.
  requests: optional(anyObject()),
  extendedResources: optional(list(anyObject(), 100)),
})

const VARIABLE = object({
  name: required(shortText()),
  value: withDefault(text('text', 1000), ''),
  valueFrom: optional(anyObject()),
})

const PROCESS_KEYS = {
  procName: required(text('executableName', 200)),
  user: withDefault(shortText(), ''),
  workPath: withDefault(shortText(), ''),
  pidFile: withDefault(shortText(), ''),
  ports: withDefault(list(PORT, 100), []),
  uris: withDefault(list(URI, 20), []),
  startCmd: required(text('command', 1000)),
  startGracePeriod: withDefault(integer(0, 1_000_000), 1),
  /** Overrides the kill policy of the document. */
  killPolicy: optional(KILL_POLICY),
  stopCmd: withDefault(shortText(), ''),
  restartCmd: withDefault(shortText(), ''),
  reloadCmd: withDefault(shortText(), ''),
  healthChecks: withDefault(list(CHECK, 3), []),
  resources: withDefault(RESOURCES, {}),
  env: withDefault(list(VARIABLE, 1000), []),
  secrets: withDefault(list(object({ secretName: required(shortText()), items: DATA_ITEMS }), 100), []),
  configmaps: withDefault(list(object({ name: required(shortText()), items: DATA_ITEMS }), 100), []),
  simulate: withDefault(SIMULATE, {}),
  // BCS accepts these, but its daemon never gets them.
  killCmd: optional(shortText()),
  checkCmd: optional(shortText()),
  logPath: optional(shortText()),
  cfgPath: optional(shortText()),
  procGroup: optional(shortText()),
}

const CONSTRAINT_ENTRY = object({
  name: required(shortText()),
  operate: required(
    choice('UNIQUE', 'MAXPER', 'CLUSTER', 'LIKE', 'UNLIKE', 'GROUPBY', 'EXCLUDE', 'GREATER', 'TOLERATION'),
  ),
  type: optional(integer(0, 4)),
  ranges: optional(list(anyObject(), 100)),
  scalar: optional(object({ value: required(number(-1e9, 1e9)) })),
  text: optional(object({ value: required(shortText()) })),
  set: optional(object({ item: required(nonEmptyList(shortText(), 1000)) })),
})

const CONSTRAINT = object({
  intersectionItem: withDefault(list(object({ unionData: required(nonEmptyList(CONSTRAINT_ENTRY, 100)) }), 100), []),
  nodeSelector: TEXTS,
})

const METADATA_KEYS = {
  labels: withDefault(map(shortText(), shortText()), {}),
  annotations: TEXTS,
  creationTimestamp: optional(shortText()),
  clusterName: optional(shortText()),
}

const COMMON_KEYS = {
  apiVersion: withDefault(shortText(), 'v4'),
  kind: required(constant('process')),
  restartPolicy: withDefault(RESTART_POLICY, {}),
  killPolicy: withDefault(KILL_POLICY, {}),
  updatePolicy: optional(anyObject()),
  constraint: withDefault(CONSTRAINT, {}),
  metadata: required(
    object({ name: required(nameText()), namespace: withDefault(nameText(), DEFAULT_NAMESPACE), ...METADATA_KEYS }),
  ),
}

const INSTANCE = withDefault(integer(0, 1000), 1)

/** Standard form: the processes of a task group are a list in the template. */
export const DOCUMENT = object({
  ...COMMON_KEYS,
  spec: required(
    object({
      instance: INSTANCE,
      selector: TEXTS,
      template: required(
        object({
          metadata: optional(
            object({ name: optional(shortText()), namespace: optional(shortText()), ...METADATA_KEYS }),
          ),
          spec: required(
            object({
              processes: required(nonEmptyList(object(PROCESS_KEYS), 20)),
              nodeSelector: TEXTS,
              networkMode: optional(shortText()),
              networktype: optional(shortText()),
              netLimit: optional(anyObject()),
            }),
          ),
        }),
      ),
    }),
  ),
})

/** Short form, our addition: the keys of a single process are directly in `spec`. */
export const SHORT_DOCUMENT = object({
  ...COMMON_KEYS,
  spec: required(
    object({
      instance: INSTANCE,
      ...PROCESS_KEYS,
      restartPolicy: optional(RESTART_POLICY),
      constraint: optional(CONSTRAINT),
    }),
  ),
})

export type ParsedDocument = ParsedKeys<typeof DOCUMENT.keys>
export type ParsedShortDocument = ParsedKeys<typeof SHORT_DOCUMENT.keys>
export type ParsedProcess = ParsedKeys<typeof PROCESS_KEYS>
export type RestartPolicy = ParsedKeys<typeof RESTART_POLICY.keys>
export type ConstraintEntry = ParsedKeys<typeof CONSTRAINT_ENTRY.keys>
