/** Redaction allowlist for a BCS Process document: strings without a rule (`../rules.ts`) become placeholders. */
import { isPlainObject } from '#base/json.ts'
import { redactPackageUrl } from '../addresses.ts'
import type { Allowlist } from '../allowlist.ts'
import { fieldInAnyCase, keyInAnyCase } from '../../bcs/keyCase.ts'
import {
  DOCUMENT,
  type ParsedDocument,
  type ParsedProcess,
  SHORT_DOCUMENT,
  type ParsedShortDocument,
} from '../../bcs/shape.ts'
import {
  ADDRESS,
  APP_ID,
  type Rule,
  type RuleSelector,
  TextRule,
  COMMAND,
  CREDENTIAL,
  KEEP,
  keepIf,
  KEYS,
  NAME,
  NUMBER,
  oneOf,
  redactAs,
} from '../rules.ts'
import { rulesFromSchema } from './shapes.ts'
import { VARIABLE_NAME, variableValueRule } from './variables.ts'

/** Keeps a label's value only if `constraints`, the JSON text of the placement constraints, contains `"key:value"`. */
const label: RuleSelector = (value, { key, constraints }) =>
  constraints.includes(JSON.stringify(`${key}:${String(value)}`)) ? KEEP : redactAs('label')
const LABELS: RuleSelector = (_, { constraints }) => ({
  '*': label,
  [KEYS]: keepIf((key) => constraints.includes(JSON.stringify(`${key}:`).slice(0, -1)), NAME),
})
/** The rule for an `env` value depends on the variable's name; `parent` is the `{ name, value }` object. */
const variable: RuleSelector = (_, { parent }) => variableValueRule(fieldInAnyCase(parent, 'name'))

const PROCESS = {
  procName: KEEP,
  ports: [{ name: KEEP, protocol: oneOf('TCP', 'UDP', 'HTTP') }],
  uris: [{ value: ADDRESS.withClean(redactPackageUrl), user: CREDENTIAL, pwd: CREDENTIAL }],
  startCmd: COMMAND,
  stopCmd: COMMAND,
  restartCmd: COMMAND,
  reloadCmd: COMMAND,
  killCmd: COMMAND,
  checkCmd: COMMAND,
  healthChecks: [
    {
      command: { value: COMMAND },
      http: { portName: KEEP, path: ADDRESS, headers: CREDENTIAL },
      tcp: { portName: KEEP },
    },
  ],
  resources: { limits: { cpu: NUMBER, memory: NUMBER, storage: NUMBER } },
  env: [{ name: VARIABLE_NAME, value: variable }],
  secrets: [{ secretName: NAME, items: [{ dataKey: NAME }] }],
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

/** Applies the rule of each key to its other spellings too, because BCS accepts them. */
function inAnyCase(rule: Rule): Rule {
  if (rule instanceof TextRule || typeof rule === 'function') return rule
  if (Array.isArray(rule)) return [inAnyCase(rule[0])]
  const rules = rule as Readonly<Record<string, Rule>>
  return (value) => {
    const written = Object.keys(isPlainObject(value) ? value : {}).flatMap((key) => {
      const own = rules[keyInAnyCase(Object.keys(rules), key) ?? '']
      return own ? [[key, inAnyCase(own)] as const] : []
    })
    return { ...rules, ...Object.fromEntries(written) }
  }
}

/** In the short form of the document, `spec` is the process itself and has no `template`. */
export const BCS_PROCESS: RuleSelector = (value) => {
  const spec = fieldInAnyCase(value, 'spec')
  return inAnyCase(isPlainObject(spec) && fieldInAnyCase(spec, 'template') === undefined ? SHORT : STANDARD)
}
