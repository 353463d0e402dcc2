/** Redaction allowlist for a BCS Process document: strings without a rule (`../rules.ts`) become placeholders. */
import { isPlainObject } from '#base/json.ts'
import { DOCUMENT, type DocumentRead, type ProcessRead, SHORT_DOCUMENT, type ShortRead } from '../../bcs/shape.ts'
import {
  APP_ID,
  type Choice,
  COMMAND,
  CREDENTIAL,
  type Kept,
  NAME,
  NUMBER,
  oneOf,
  replaced,
  URI,
  variableValue,
} from '../rules.ts'
import { ruleOf } from './shapes.ts'

/** A label's value is kept only if a placement constraint refers to it. */
const label: Choice = (value, { key, constraints }) =>
  constraints.includes(JSON.stringify(`${key}:${String(value)}`)) ? NAME : replaced('label')
const LABELS = { '*': label }
const variable: Choice = (_, { holder }) => variableValue(holder['name'])
const ITEMS = [{ dataKey: NAME }] as const

const PROCESS = {
  procName: NAME,
  ports: [{ name: NAME, protocol: oneOf('TCP', 'UDP', 'HTTP') }],
  uris: [{ value: URI, user: CREDENTIAL, pwd: CREDENTIAL }],
  startCmd: COMMAND,
  stopCmd: COMMAND,
  restartCmd: COMMAND,
  reloadCmd: COMMAND,
  healthChecks: [
    { command: { value: COMMAND }, http: { portName: NAME, path: URI, headers: CREDENTIAL }, tcp: { portName: NAME } },
  ],
  resources: { limits: { cpu: NUMBER, memory: NUMBER } },
  env: [{ name: NAME, value: variable }],
  secrets: [{ secretName: NAME, items: ITEMS }],
} as const satisfies Kept<ProcessRead>

const COMMON = {
  apiVersion: oneOf('v4'),
  metadata: { name: APP_ID, namespace: NAME, labels: LABELS },
  constraint: NAME,
} as const

const STANDARD = ruleOf(DOCUMENT, {
  ...COMMON,
  spec: { template: { metadata: { labels: LABELS }, spec: { processes: [PROCESS] } } },
} satisfies Kept<DocumentRead>)

const SHORT = ruleOf(SHORT_DOCUMENT, { ...COMMON, spec: { ...PROCESS, constraint: NAME } } satisfies Kept<ShortRead>)

export const BCS_PROCESS: Choice = (value) => {
  const spec = isPlainObject(value) ? value['spec'] : null
  return isPlainObject(spec) && spec['template'] === undefined ? SHORT : STANDARD
}
