/** Describes changed values of an app or a scenario by the labels of their form fields, or else by their JSON keys. */
import type { Words } from '#content/locales/words.ts'
import { type ChangedValue, changedValues } from '#views/compare/edits.ts'
import { type AppFormField, type AppJson, fieldOfPath, SECTIONS } from '#ui/panels/act/submit/appForm.ts'

const MAX_VALUE_LENGTH = 40

export function valueText(words: Words, value: unknown): string {
  if (value === undefined || value === null) return words.with('challenge').t('change.default')
  const text = typeof value === 'string' ? value : JSON.stringify(value)
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text
}

/** The scenario editor's label for a key, without a unit. */
export function editorLabel(words: Words, key: string): string | undefined {
  const [editor, whatIf] = [words.with('editor').t, words.with('whatIf').t]
  const labels = new Map([
    ['offerTimeoutMs', whatIf('name.offerTimeout')],
    ['refuseMs', whatIf('name.declineFor')],
    ['failoverTimeoutMs', whatIf('name.failoverTimeout')],
    ['maxAgentPingTimeouts', whatIf('name.missedPings')],
    ['taskLaunchConfirmTimeoutMs', whatIf('name.launchTimeout')],
    ['taskLaunchTimeoutMs', editor('whileStaging', { name: whatIf('name.launchTimeout') })],
    ['agentPingTimeoutMs', editor('pingTimeout')],
    ['executorRegistrationTimeoutMs', editor('executorTimeout')],
    ['role', editor('editor.role')],
    ['weight', editor('weight')],
    ['guarantees', editor('guarantees')],
    ['limits', editor('limits')],
    ['resources', words.with('challenge').t('change.resources')],
  ])
  return labels.get(key)?.split(/[,，（]/)[0]
}

/** Keys whose entries have a name, such as the agent in `agents.small.resources`. */
const NAMED_ENTRIES = ['agents', 'frameworks', 'roles']

/** `frameworks.app.failoverTimeoutMs` becomes "app › Failover timeout default → 60 s". */
export function settingText(words: Words, { name, path, left, right }: ChangedValue): string {
  const keys = name.split('.').filter((key) => !/^\d+$/.test(key))
  const [top = '', entry = ''] = keys
  const label = editorLabel(words, String(path.at(-1)))
  const owner = NAMED_ENTRIES.includes(top) ? [entry] : []
  const place = label ? [...owner, label].join(' › ') : keys.join(' › ').replace(/Ms$/, '')
  const values = [left, right].map((value) =>
    name.endsWith('Ms') && typeof value === 'number' ? words.duration(value) : valueText(words, value),
  )
  return `${place} ${values.join(' → ')}`
}

/** Keeps a unit, as in "Interval, s", and drops an instruction, as in "Arguments, one per line". */
function fieldName(words: Words, id: string): string {
  return words
    .with('submit')
    .maybe(`submit.${id}`, {}, id)
    .replace(/[,，].{4,}$/, '')
}

/** What the app form calls a key: its field, or the section that has the fields of its members. */
export function appKeyLabel(words: Words, keys: readonly (string | number)[]): string | undefined {
  const path = `/${keys.filter((key) => !/^\d+$/.test(String(key))).join('/')}`
  const isInside = (field: AppFormField): boolean => field.paths.some((one) => one.startsWith(`${path}/`))
  const section = SECTIONS.find(({ fields }) => fields.filter(isInside).length > 1)
  // The fields of `behavior` are variables too.
  if (section && section.id !== 'behavior') return words.with('submit').t(`submit.${section.id}`)
  const field = fieldOfPath(path) ?? APP_FIELDS.find(isInside)
  return field && fieldName(words, field.id)
}

function fieldText(words: Words, { id, kind, choices }: AppFormField, before: string, after: string): string {
  const { maybe } = words.with('submit')
  const name = fieldName(words, id)
  const [from = '', to = ''] = [before, after].map((text) => {
    const value = text || (choices?.[0] ?? '')
    return value && valueText(words, choices ? maybe(`submit.${id}.${value}`, {}, value) : value.replaceAll('\n', '; '))
  })
  const { t } = words.with('challenge')
  if (!to) return t('change.valueRemoved', { name, value: from })
  if (!from && kind !== 'number') return t('change.valueAdded', { name, value: to })
  if (choices && /\s/.test(from + to)) return `${name} “${from}” → “${to}”`
  return `${name} ${from || t('change.default')} → ${to}`
}

/** Variables are listed one by one instead. */
const APP_FIELDS = SECTIONS.filter(({ id }) => id !== 'env').flatMap(({ fields }) => fields)

/** Marathon adds or drops these keys of a health check by itself, depending on its protocol and the app's ports. */
const IMPLIED_KEYS: readonly unknown[] = ['portIndex', 'ignoreHttp1xx', 'delaySeconds', 'ipProtocol']

export function appChangeTexts(words: Words, before: AppJson, after: AppJson): readonly string[] {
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
  return [...texts, ...others.map((change) => otherChangeText(words, change))]
}

/** A change that no single field shows, such as one variable or one of several health checks. */
function otherChangeText(words: Words, change: ChangedValue): string {
  const [top = '', ...members] = change.name.split('.')
  const label = appKeyLabel(words, [top]) ?? top
  return settingText(words, { ...change, name: [label, ...members].join('.') })
}
