/** Redaction allowlist for a BCS Process document: strings without a rule (`../rules.ts`) become placeholders. */
import { isPlainObject } from '#base/json.ts'
import type { Allowlist } from '../allowlist.ts'
import {
  DOCUMENT,
  type ParsedDocument,
  type ParsedProcess,
  SHORT_DOCUMENT,
  type ParsedShortDocument,
} from '../../bcs/shape.ts'
import {
  APP_ID,
  type RuleSelector,
  COMMAND,
  CREDENTIAL,
  KEEP,
  NUMBER,
  oneOf,
  redactAs,
  URI,
  variableValueRule,
} from '../rules.ts'
import { rulesFromSchema } from './shapes.ts'

/** Keeps a label's value only if `constraints`, the JSON text of the placement constraints, contains `"key:value"`. */
const label: RuleSelector = (value, { key, constraints }) =>
  constraints.includes(JSON.stringify(`${key}:${String(value)}`)) ? KEEP : redactAs('label')
const LABELS = { '*': label }
/** The rule for an `env` value depends on the variable's name; `parent` is the `{ name, value }` object. */
const variable: RuleSelector = (_, { parent }) => variableValueRule(parent['name'])
const SECRET_ITEMS = [{ dataKey: KEEP }] as const

const PROCESS = {
  procName: KEEP,
  ports: [{ name: KEEP, protocol: oneOf('TCP', 'UDP', 'HTTP') }],
  uris: [{ value: URI, user: CREDENTIAL, pwd: CREDENTIAL }],
  startCmd: COMMAND,
  stopCmd: COMMAND,
  restartCmd: COMMAND,
  reloadCmd: COMMAND,
  healthChecks: [
    { command: { value: COMMAND }, http: { portName: KEEP, path: URI, headers: CREDENTIAL }, tcp: { portName: KEEP } },
  ],
  resources: { limits: { cpu: NUMBER, memory: NUMBER } },
  env: [{ name: KEEP, value: variable }],
  secrets: [{ secretName: KEEP, items: SECRET_ITEMS }],
} as const satisfies Allowlist<ParsedProcess>

const COMMON = {
  apiVersion: oneOf('v4'),
  metadata: { name: APP_ID, namespace: KEEP, labels: LABELS },
  constraint: KEEP,
} as const

const STANDARD = rulesFromSchema(DOCUMENT, {
  ...COMMON,
  spec: { template: { metadata: { labels: LABELS }, spec: { processes: [PROCESS] } } },
} satisfies Allowlist<ParsedDocument>)

const SHORT = rulesFromSchema(SHORT_DOCUMENT, {
  ...COMMON,
  spec: { ...PROCESS, constraint: KEEP },
} satisfies Allowlist<ParsedShortDocument>)

/** In the short form of the document, `spec` is the process itself and has no `template`. */
export const BCS_PROCESS: RuleSelector = (value) => {
  const spec = isPlainObject(value) ? value['spec'] : null
  return isPlainObject(spec) && spec['template'] === undefined ? SHORT : STANDARD
}
