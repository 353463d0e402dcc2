/**
 * Which values can hold secrets, by their keys. One table serves Marathon's documents, BCS processes and the calls of
 * the scheduler API, because they use the same words.
 */
import { isSecretName } from './likely.ts'

/** What a replaced value was. `other`: a key that Marathon ignores, or a message for an executor. */
export const SECRET_KINDS = ['environment', 'label', 'credential', 'command', 'parameter', 'other'] as const
export type SecretKind = (typeof SECRET_KINDS)[number]

/** How the values below a key are treated. `plain` values lose only the credentials of addresses within them. */
export type Rule = SecretKind | 'uri' | 'image' | 'data' | 'reference' | 'plain'

const KEYS: readonly (readonly [Rule, readonly string[]])[] = [
  ['environment', ['env', 'environment']],
  ['label', ['labels']],
  [
    'command',
    ['cmd', 'args', 'argv', 'arguments', 'command', 'shell', 'startCmd', 'stopCmd', 'restartCmd', 'reloadCmd'],
  ],
  ['parameter', ['parameters']],
  ['uri', ['uri', 'uris', 'fetch', 'artifacts', 'path', 'webui_url']],
  ['image', ['image']],
  ['data', ['data']],
  ['credential', ['credential', 'headers', 'mountFlags']],
  // Names of entries in a secret store, which Marathon compares with each other.
  ['reference', ['secret', 'secrets', 'secretName', 'nodeStageSecret', 'nodePublishSecret']],
]
const RULES: ReadonlyMap<string, Rule> = new Map(
  KEYS.flatMap(([rule, keys]) => keys.map((key) => [key, rule] as const)),
)

/** Rule for a member of an object that is no map of the user's own names. */
export function ruleFor(key: string, outer: Rule): Rule {
  if (outer === 'other' || outer === 'credential') return outer
  if (outer === 'reference') return key === 'data' ? 'credential' : outer
  const own = RULES.get(key)
  if (own) return own
  if (isSecretName(key) || (outer === 'uri' && key === 'user')) return 'credential'
  return outer === 'image' || key === 'value' ? outer : 'plain'
}

/** Labels that Marathon itself reads. Source: Apps.scala, AppValidation.scala, ResourceMatcher.scala. */
const MARATHON_LABELS: ReadonlySet<string> = new Set([
  'MARATHON_SINGLE_INSTANCE_APP',
  'GPU_SCHEDULING_BEHAVIOR',
  'DCOS_PACKAGE_FRAMEWORK_NAME',
  'DCOS_MIGRATION_API_VERSION',
  'DCOS_MIGRATION_API_PATH',
])

/** Whether the run depends on the value of this variable or label. */
export function affectsRun(kind: SecretKind, name: string): boolean {
  return kind === 'environment' ? name.startsWith('MESOSCOPE_') : kind === 'label' && MARATHON_LABELS.has(name)
}
