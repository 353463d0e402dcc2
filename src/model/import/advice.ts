/**
 * Picks a human-readable hint for a validation error of Marathon, such as "remove the quotes" for
 * `error.expected.jsnumber`. `AdviceKey` is a key of the texts in `content/locales/en/import.ts`.
 */
import { fieldOf, isPlainObject } from '#base/json.ts'
import { dockerOnlySettings } from '../marathon/dockerOnly.ts'
import { type Allowed, describeAllowed } from '../marathon/errors.ts'
import { type JsonDeviations, unquotedJson } from './jsonDeviations.ts'
import { findPlaceholders, isTemplateLogic } from './placeholders.ts'

export type AdviceKey =
  | 'placeholder'
  | 'templateLogic'
  | 'comma'
  | 'noBreakSpace'
  | 'comment'
  | 'id'
  | 'child'
  | 'name'
  | 'unquote'
  | 'quote'
  | 'addQuotes'
  | 'number'
  | 'whole'
  | 'boolean'
  | 'text'
  | 'list'
  | 'object'
  | 'missing'
  | 'choice'
  | 'atLeast'
  | 'atMost'
  | 'range'
  | 'command'
  | 'oneCommand'
  | 'group'
  | 'portName'
  | 'gpuContainer'
  | 'gpuContainerIgnores'
  | 'discovery'
  | 'checkTimeout'
  | 'setting'
  | 'enforceRole'

export interface Advice {
  readonly key: AdviceKey
  readonly params: Readonly<Record<string, string>>
}

export const advice = (key: AdviceKey, params: Advice['params'] = {}): Advice => ({ key, params })

const placeholderAdvice = (name: string): Advice =>
  advice(isTemplateLogic(name) ? 'templateLogic' : 'placeholder', { name })

/** Advice for each comment, stray comma and placeholder outside quotes, in the order of the text. */
export function adviceForDeviations({ comments, commas, placeholders }: JsonDeviations) {
  const unquoted = placeholders.filter(({ isQuoted }) => !isQuoted)
  return [
    ...comments.map(({ from }) => ({ offset: from, hint: advice('comment') })),
    ...commas.map((offset) => ({ offset, hint: advice('comma') })),
    ...unquoted.map(({ from, text }) => ({ offset: from, hint: placeholderAdvice(text) })),
  ].sort((a, b) => a.offset - b.offset)
}

const previewOf = (value: unknown): string => (JSON.stringify(value) ?? '').slice(0, 80)

const BY_ERROR: Readonly<Record<string, AdviceKey>> = {
  'error.expected.jsnumber': 'number',
  'error.expected.int': 'whole',
  'error.expected.long': 'whole',
  'error.expected.jsboolean': 'boolean',
  'error.expected.jsstring': 'text',
  'error.expected.jsobject': 'object',
}

/** Advice by a part of the error text. */
const BY_PHRASE: readonly (readonly [string, AdviceKey])[] = [
  ["must either contain one of 'cmd' or 'args'", 'command'],
  ['GPU resources only work with the Mesos containerizer', 'gpuContainer'],
  ['discovery is not allowed for Docker containers', 'discovery'],
]

const GROUP_KEYS = ['apps', 'groups', 'pods']

/** In seconds. */
const CHECK_DEFAULTS = { health: { timeout: '20', interval: '60' }, readiness: { timeout: '10', interval: '30' } }

interface ValueDetails {
  readonly allowed?: Allowed | undefined
  /** A number or boolean as the file writes it, if that is known. */
  readonly written?: string | undefined
}

/** Advice for an error, or null if Marathon's own text is clear enough. `value` is what the app has at `path`. */
export function adviceFor(
  path: string,
  error: string,
  value: unknown,
  { allowed, written }: ValueDetails = {},
): Advice | null {
  const stringAdvice = typeof value === 'string' ? adviceForString(value, path, error) : null
  if (stringAdvice) return stringAdvice
  const missing = /^'([^']+)' is undefined on object/.exec(error)?.[1]
  if (missing !== undefined) return advice('missing', { name: missing })
  if (error === 'error.path.missing') return advice('missing', { name: path.split('/').at(-1) ?? '' })
  const phraseKey = BY_PHRASE.find(([part]) => error.includes(part))?.[1]
  const membersKey = phraseKey === 'command' && GROUP_KEYS.find((key) => Array.isArray(fieldOf(value, key)))
  if (membersKey) return advice('group', { name: membersKey })
  if (phraseKey === 'command' && isPlainObject(value) && 'cmd' in value && 'args' in value) return advice('oneCommand')
  const ignored = phraseKey === 'gpuContainer' ? dockerOnlySettings(value) : []
  if (ignored.length > 0) return advice('gpuContainerIgnores', { keys: ignored.map((key) => `"${key}"`).join(', ') })
  if (phraseKey !== undefined) return advice(phraseKey)
  const isOutOfRange = error.startsWith('got ')
  if (path.endsWith('/timeoutSeconds') && isOutOfRange)
    return advice('checkTimeout', CHECK_DEFAULTS[path.includes('/readinessChecks') ? 'readiness' : 'health'])
  if (allowed?.isString) return written === undefined ? advice('addQuotes') : advice('quote', { value: `"${written}"` })
  const rule = allowed && describeAllowed(allowed)
  // Marathon's error for a variable names only its rarer form, an object with the name of a secret.
  const isVariable = error === 'error.expected.jsobject' && /\/env(?:ironment)?\/[^/]+$/.test(path)
  const key = isVariable ? 'text' : (rule?.kind ?? BY_ERROR[error])
  return key === undefined ? null : advice(key, { value: written ?? previewOf(value), ...rule?.params })
}

function adviceForString(value: string, path: string, error: string): Advice | null {
  // A placeholder is a template's variable that was never filled in.
  const [placeholder] = findPlaceholders(value)
  if (placeholder) return placeholderAdvice(placeholder.text)
  const unquoted = Number.isFinite(Number(value)) || value === 'true' || value === 'false' ? unquotedJson(value) : null
  const expectsOtherType = error.startsWith('error.expected.') && !error.endsWith('jsstring')
  if (expectsOtherType && unquoted !== null) return advice('unquote', { value: unquoted })
  if (error !== 'error.pattern' && !error.includes('regular expression')) return null
  const validId = nearestId(value)
  // Suggest the corrected value, or a fixed example if the correction does not help.
  return /(?:^|\/)id$|dependencies/.test(path)
    ? advice('id', { value: validId === value ? '/shop/cart' : validId })
    : advice('name', { value: validId.replaceAll('/', '-') || 'http' })
}

/** Most similar id that Marathon accepts: lower case, with dashes for forbidden characters. */
function nearestId(id: string): string {
  return id
    .toLowerCase()
    .split('/')
    .map((part) => part.replace(/[^a-z0-9.-]+/g, '-').replace(/^[.-]+|[.-]+$/g, ''))
    .join('/')
}
