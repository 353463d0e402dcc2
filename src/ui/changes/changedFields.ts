/** Describes changed values of an app or a scenario by the labels of their form fields, or else by their JSON keys. */
import type { Words } from '#content/locales/words.ts'
import { hasPlaceholders } from '#model/secrets/placeholders.ts'
import { sizeText } from '#narration/text/amounts.ts'
import { type ChangedValue, changedValues } from '#views/compare/edits.ts'
import { type AppFormField, type AppJson, fieldOfPath, SECTIONS } from '../panels/act/submit/appForm.ts'

/** With `hidesTexts`, a command or a variable is said to have changed, but is not quoted, as it may hold a secret. */
export type ChangeWords = Words & { readonly hidesTexts?: true }

const MAX_VALUE_LENGTH = 40
const MAX_LISTED = 3
const SIZE_KEYS: readonly unknown[] = ['mem', 'disk']
const FREE_TEXT_FIELDS = ['cmd', 'args', 'healthCommand']

export function shortList(words: Words, texts: readonly string[], most = MAX_LISTED): readonly string[] {
  const count = texts.length - most
  return count > 1 ? [...texts.slice(0, most), words.with('changes').t('more', { count })] : texts
}

export function valueText(words: ChangeWords, value: unknown): string {
  if (value === undefined || value === null) return words.with('changes').t('default')
  const text = typeof value === 'string' && value !== '' ? value : JSON.stringify(value)
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text
}

/** The scenario editor's label for a key, without a unit. */
export function editorLabel(words: ChangeWords, key: string): string | undefined {
  const [editor, whatIf] = [words.with('editor').t, words.with('whatIf').t]
  const labels = new Map([
    ['offerTimeoutMs', whatIf('name.offerTimeout')],
    ['refuseMs', whatIf('name.declineFor')],
    ['failoverTimeoutMs', whatIf('name.failoverTimeout')],
    ['maxAgentPingTimeouts', whatIf('option.missedPings')],
    ['taskLaunchConfirmTimeoutMs', whatIf('name.launchTimeout')],
    ['taskLaunchTimeoutMs', editor('whileStaging', { name: whatIf('name.launchTimeout') })],
    ['agentPingTimeoutMs', editor('pingTimeout')],
    ['executorRegistrationTimeoutMs', editor('executorTimeout')],
    ['role', editor('editor.role')],
    ['weight', editor('weight')],
    ['guarantees', editor('guarantees')],
    ['limits', editor('limits')],
    ['seed', editor('editor.seed')],
    ['attributes', editor('editor.attributes')],
    ['cpus', fieldName(words, 'cpus')],
    ['instances', fieldName(words, 'instances')],
    ['constraints', fieldName(words, 'constraints')],
    ['minimumHealthCapacity', fieldName(words, 'minHealth')],
    ['maximumOverCapacity', fieldName(words, 'maxOver')],
    ['backoffFactor', fieldName(words, 'backoffFactor')],
    ['gracePeriodSeconds', whatIf('name.gracePeriod')],
    ['declineOfferDurationMs', whatIf('name.declineFor')],
    ['mem', words.with('changes').t('memory')],
    ['disk', words.with('changes').t('disk')],
    ['count', words.with('changes').t('tasks')],
    ['resources', words.with('changes').t('resources')],
  ])
  return labels.get(key)?.split(/[,，（]/)[0]
}

/** Keys whose entries have a name, such as the agent in `agents.small.resources`. */
const NAMED_ENTRIES = ['agents', 'frameworks', 'roles', 'apps', 'tasks']
/** The keys inside these are the user's own. */
const FREE_KEYS: readonly unknown[] = ['env', 'environment', 'labels', 'secrets']

/** `frameworks.app.failoverTimeoutMs` becomes "app › Failover timeout 7 days → 60 s". */
export function settingText(words: ChangeWords, { name, path, left, right }: ChangedValue): string {
  const keys = name.split('.').filter((key) => !/^\d+$/.test(key))
  const key = path.includes('constraints') ? 'constraints' : String(path.at(-1))
  const isFree = path.some((one) => FREE_KEYS.includes(one))
  const label = isFree ? undefined : editorLabel(words, key)
  const list = keys.findLastIndex((one, index) => NAMED_ENTRIES.includes(one) && index < keys.length - 2)
  const owner = list < 0 ? [] : [keys[list + 1]]
  const place = label ? [...owner, label].join(' › ') : keys.join(' › ').replace(/Ms$/, '')
  const values = [left, right].map((value) => {
    if (typeof value !== 'number' || isFree) return valueText(words, value)
    if (SIZE_KEYS.includes(key)) return sizeText(words, value)
    if (key.endsWith('Seconds')) return words.duration(1000 * value)
    return name.endsWith('Ms') ? words.duration(value) : valueText(words, value)
  })
  const hasText = [left, right].some((value) => value && typeof value !== 'number' && typeof value !== 'boolean')
  const isHidden = (words.hidesTexts && hasText && !label) || values.some(hasPlaceholders)
  if (!isHidden) return `${place} ${values.join(' → ')}`
  // A placeholder says nothing.
  const named = place.split(' › ').filter((part) => !hasPlaceholders(part))
  return words.with('changes').t('changed', { name: named.join(' › ') })
}

/** Keeps a unit, as in "Interval, s", and drops an instruction, as in "Arguments, one per line". */
function fieldName(words: ChangeWords, id: string): string {
  return words
    .with('submit')
    .maybe(`submit.${id}`, {}, id)
    .replace(/[,，].{4,}$/, '')
}

/** What the app form calls a key: its field, or the section that has the fields of its members. */
export function appKeyLabel(words: ChangeWords, keys: readonly (string | number)[]): string | undefined {
  const path = `/${keys.filter((key) => !/^\d+$/.test(String(key))).join('/')}`
  const isInside = (field: AppFormField): boolean => field.paths.some((one) => one.startsWith(`${path}/`))
  const section = SECTIONS.find(({ fields }) => fields.filter(isInside).length > 1)
  // The fields of `behavior` are variables too.
  if (section && section.id !== 'behavior') return words.with('submit').t(`submit.${section.id}`)
  const field = fieldOfPath(path) ?? APP_FIELDS.find(isInside)
  return field && fieldName(words, field.id)
}

function fieldText(words: ChangeWords, { id, kind, choices }: AppFormField, before: string, after: string): string {
  const { maybe } = words.with('submit')
  if (SIZE_KEYS.includes(id) && Number(before) >= 0 && Number(after) >= 0)
    return settingText(words, { name: id, path: [id], left: Number(before), right: Number(after) })
  const name = fieldName(words, id)
  const isHidden = (words.hidesTexts && FREE_TEXT_FIELDS.includes(id)) || hasPlaceholders(`${before} ${after}`)
  if (isHidden) return words.with('changes').t('changed', { name })
  const [from = '', to = ''] = [before, after].map((text) => {
    const value = text || (choices?.[0] ?? '')
    return value && valueText(words, choices ? maybe(`submit.${id}.${value}`, {}, value) : value.replaceAll('\n', '; '))
  })
  const { t } = words.with('changes')
  if (!to) return t('valueRemoved', { name, value: from })
  if (!from && kind !== 'number') return t('valueAdded', { name, value: to })
  if (choices && /\s/.test(from + to)) return `${name} “${from}” → “${to}”`
  return `${name} ${from || t('default')} → ${to}`
}

/** Variables are listed one by one instead. */
const APP_FIELDS = SECTIONS.filter(({ id }) => id !== 'env').flatMap(({ fields }) => fields)

/** Marathon adds or drops these keys of a health check by itself, depending on its protocol and the app's ports. */
const IMPLIED_KEYS: readonly unknown[] = ['portIndex', 'ignoreHttp1xx', 'delaySeconds', 'ipProtocol']

export function appChangeTexts(words: ChangeWords, before: AppJson, after: AppJson): readonly string[] {
  const texts: string[] = []
  let explained = before
  for (const field of APP_FIELDS) {
    // One field can change others: without a protocol, there is no health check.
    if (field.read(explained) === field.read(after)) continue
    const isNewCheck = field.id === 'protocol' && field.read(explained) === ''
    texts.push(fieldText(words, field, field.read(explained), field.read(after)))
    explained = isNewCheck
      ? { ...explained, healthChecks: after['healthChecks'] }
      : field.write(explained, field.read(after))
  }
  const isEmpty = (value: unknown): boolean =>
    value === undefined || value === false || (Array.isArray(value) && value.length === 0)
  const isImplied = ({ path, left, right }: ChangedValue): boolean =>
    IMPLIED_KEYS.includes(path.at(-1)) ? [left, right].some(isEmpty) : [left, right].every(isEmpty)
  const others = changedValues(explained, after).filter((change) => !isImplied(change))
  return [...new Set([...texts, ...others.map((change) => otherChangeText(words, change))])]
}

/** A change that no single field shows, such as one variable or one of several health checks. */
function otherChangeText(words: ChangeWords, change: ChangedValue): string {
  const [top = '', ...members] = change.name.split('.')
  const label = appKeyLabel(words, [top]) ?? top
  return settingText(words, { ...change, name: [label, ...members].join('.') })
}
