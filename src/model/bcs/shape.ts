/**
 * Shape of the Process document that users of BCS write: keys, kinds of values, defaults. Source:
 * docs/reference/bcs.md#process-documents. The key `simulate` is our addition: behaviour of the commands, the
 * package and the process in the simulation.
 */
import { type CodedError, coded } from '../errors/coded.ts'
import {
  type KeysOut,
  boolean,
  choice,
  constant,
  either,
  list,
  map,
  may,
  ms,
  must,
  number,
  nullable,
  object,
  or,
  text,
  whole,
} from '../scenario/shape.ts'

const word = () => text('text', 500)

function badName(name: string): CodedError | null {
  return /^[A-Za-z][A-Za-z0-9-]*$/.test(name) ? null : coded('badName')
}
const named = () => text('name', 100, badName)

/** Error in an amount that is written as text, such as `"0.5"`, or null. */
function badAmount(value: string): CodedError | null {
  return /^\d+(\.\d+)?$/.test(value) ? null : coded('badAmountText')
}
const amount = () => either(text('amount', 20, badAmount), number(0, 1e6))

const PORT = object({
  name: must(named()),
  hostPort: or(whole(0, 65_535), 0),
  protocol: or(word(), 'TCP'),
})

const URI = object({
  value: must(text('packageUrl', 1000)),
  user: or(word(), ''),
  pwd: or(word(), ''),
  outputDir: or(word(), ''),
  pullPolicy: may(choice('Always', 'IfNotPresent')),
})

const CHECK = object({
  type: must(choice('HTTP', 'TCP', 'COMMAND', 'REMOTE_HTTP', 'REMOTE_TCP')),
  delaySeconds: or(whole(), 0),
  intervalSeconds: or(whole(1), 60),
  timeoutSeconds: or(whole(1), 20),
  consecutiveFailures: or(whole(), 3),
  gracePeriodSeconds: or(whole(), 300),
  command: may(object({ value: must(word()) })),
  http: may(
    object({
      port: or(whole(0, 65_535), 0),
      portName: or(word(), ''),
      scheme: or(choice('http', 'https'), 'http'),
      path: or(word(), '/'),
      headers: or(map(word(), word()), {}),
    }),
  ),
  tcp: may(object({ port: or(whole(0, 65_535), 0), portName: or(word(), '') })),
})

const ITEM = {
  type: must(choice('env', 'file')),
  dataKey: must(word()),
  dataKeyAlias: may(word()),
  keyOrPath: must(word()),
  subPath: may(word()),
  readOnly: or(boolean(), false),
  user: or(word(), 'root'),
}

/** Simulated behaviour; durations in ms. */
const SIMULATE = object({
  /** Time that StartCmd needs to put the process into the background. */
  startMs: may(ms()),
  startExitCode: may(whole(0, 255)),
  /** Whether StartCmd is the process itself and returns only at its end. */
  foreground: or(boolean(), false),
  stopMs: may(ms()),
  /** Whether StopCmd ends the process. */
  obeysStop: or(boolean(), true),
  /** Whether the process survives even SIGKILL. */
  unkillable: or(boolean(), false),
  /** Run time, or null if the process runs until it is stopped. */
  runMs: or(nullable(ms()), null),
  exitCode: or(whole(0, 255), 0),
  /** Whether every host already has the package. */
  cached: or(boolean(), false),
  downloadMs: or(ms(), 3000),
  unpackMs: or(ms(), 500),
  /** Whether the pid file ends in a newline. */
  pidFileNewline: or(boolean(), false),
})

const RESTART_POLICY = object({
  policy: or(choice('Never', 'Always', 'OnFailure'), 'OnFailure'),
  interval: or(whole(0, 1_000_000), 0),
  backoff: or(whole(0, 1_000_000), 0),
  maxtimes: or(whole(0, 1_000_000), 0),
})

const KILL_POLICY = object({ gracePeriod: may(whole(0, 1_000_000)) })

const PROCESS_KEYS = {
  procName: must(text('executableName', 200)),
  user: or(word(), ''),
  workPath: or(word(), ''),
  pidFile: or(word(), ''),
  ports: or(list(PORT, 100), []),
  uris: or(list(URI, 20), []),
  startCmd: must(text('command', 1000)),
  startGracePeriod: or(whole(0, 1_000_000), 1),
  /** Overrides the kill policy of the document. */
  killPolicy: may(KILL_POLICY),
  stopCmd: or(word(), ''),
  restartCmd: or(word(), ''),
  reloadCmd: or(word(), ''),
  healthChecks: or(list(CHECK, 3), []),
  resources: or(object({ limits: or(object({ cpu: or(amount(), 0.1), memory: or(amount(), 64) }), {}) }), {}),
  env: or(list(object({ name: must(word()), value: or(text('text', 1000), '') }), 1000), []),
  secrets: or(list(object({ secretName: must(word()), items: or(list(object(ITEM), 100), []) }), 100), []),
  configmaps: or(list(object({ name: must(word()), items: or(list(object(ITEM), 100), []) }), 100), []),
  simulate: or(SIMULATE, {}),
}

const UNION = object({
  name: must(word()),
  operate: must(choice('UNIQUE', 'MAXPER', 'CLUSTER', 'LIKE', 'UNLIKE', 'GROUPBY', 'EXCLUDE', 'GREATER')),
  type: may(whole(1, 4)),
  scalar: may(object({ value: must(number(-1e9, 1e9)) })),
  text: may(object({ value: must(word()) })),
  set: may(object({ item: must(list(word(), 1000, 1)) })),
})

const CONSTRAINT = object({
  intersectionItem: or(list(object({ unionData: must(list(UNION, 100, 1)) }), 100), []),
})

const LABELS = or(map(word(), word()), {})

const ABOUT = {
  apiVersion: or(word(), 'v4'),
  kind: must(constant('process')),
  restartPolicy: or(RESTART_POLICY, {}),
  killPolicy: or(KILL_POLICY, {}),
  constraint: or(CONSTRAINT, {}),
  metadata: must(object({ name: must(named()), namespace: or(named(), 'defaultGroup'), labels: LABELS })),
}

const INSTANCE = or(whole(0, 1000), 1)

/** Standard form: the processes of a task group are a list in the template. */
export const DOCUMENT = object({
  ...ABOUT,
  spec: must(
    object({
      instance: INSTANCE,
      template: must(
        object({
          metadata: may(object({ name: may(word()), labels: LABELS })),
          spec: must(object({ processes: must(list(object(PROCESS_KEYS), 20, 1)) })),
        }),
      ),
    }),
  ),
})

/** Short form, our addition: the keys of a single process are directly in `spec`. */
export const SHORT_DOCUMENT = object({
  ...ABOUT,
  spec: must(
    object({ instance: INSTANCE, ...PROCESS_KEYS, restartPolicy: may(RESTART_POLICY), constraint: may(CONSTRAINT) }),
  ),
})

export type DocumentRead = KeysOut<typeof DOCUMENT.keys>
export type ShortRead = KeysOut<typeof SHORT_DOCUMENT.keys>
export type ProcessRead = KeysOut<typeof PROCESS_KEYS>
export type RestartPolicy = KeysOut<typeof RESTART_POLICY.keys>
export type Union = KeysOut<typeof UNION.keys>
