/** The few fields of a message that its caption shows, with short values. The inspector has the exact ones. */
import type { Words } from '#content/locales/words.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { toInstanceId } from '#facts/records/participants.ts'
import { resourcesText } from '#narration/text/amounts.ts'
import { shortOffer, shortTaskId } from '#narration/text/names.ts'
import type { Facts } from './facts.ts'
import { nameOfId } from './names.ts'

export interface Field {
  readonly key: string
  readonly value: string
}

const MAX_VALUES = 3
const MAX_LENGTH = 44
const NS_PER_MS = 1e6
const HTTP_API_KEYS: Readonly<Record<string, string>> = { slaveId: 'agentId', offerId: 'offerIds' }

function mainResources(words: Words, resources: string): string {
  const parts = resources.split(';')
  const text = resourcesText(words, parts.slice(0, 2).join(';'))
  return parts.length > 2 ? `${text} …` : text
}

function valueText(words: Words, { run }: Facts, key: string, value: string): string {
  const name = /^(?:framework|slave|agent)Id$/.test(key) && nameOfId(run.trace, value)
  if (name) return `${name} (…${value.slice(value.lastIndexOf('-') + 1)})`
  if (/offerIds?$/i.test(key)) return shortOffer(value)
  if (/^[0-9a-f-]{32,36}$/.test(value)) return `${value.slice(0, 8)}…`
  if (key === 'executorId') return shortTaskId(toInstanceId(value))
  if (/^(?:taskIds?|instanceId|id)$/.test(key)) return shortTaskId(value)
  if (/^(?:resources|total|guarantees|limits)$/.test(key)) return mainResources(words, value)
  if (key === 'gracePeriod') return words.duration(Number(value) / NS_PER_MS)
  if (/^(?:failoverTimeout|startGracePeriod|timeout)$/.test(key)) return words.duration(Number(value) * 1000)
  const text = maskCredentials(value)
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text
}

/** Keys that the message lacks are left out. */
export function fieldsOf(words: Words, facts: Facts, keys: readonly string[]): readonly Field[] {
  return keys.flatMap((tableKey) => {
    const key = facts.all(tableKey) ? tableKey : (HTTP_API_KEYS[tableKey] ?? tableKey)
    const values = facts.all(key)
    if (!values || values[0] === '') return []
    const distinct = [...new Set(values)]
    // The resources of several offers or tasks would take too many lines.
    if (key === 'resources' && values.length > 1) return []
    const texts = distinct.slice(0, MAX_VALUES).map((value) => valueText(words, facts, key, String(value)))
    const value = words.series(distinct.length > MAX_VALUES ? [...texts, '…'] : texts)
    return { key, value: value || words.with('stepCaption').t('field.none') }
  })
}
