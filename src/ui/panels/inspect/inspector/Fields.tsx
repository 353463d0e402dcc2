/** Two sections of the inspector: the main fields of a message's body, and the whole trace record as JSON. */
import type { TraceRecord } from '#model/trace/records.ts'
import { Fragment, type ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { CopyButton } from '../../../widgets/CopyButton.tsx'
import styles from './inspector.module.css'

const MAX_FIELDS = 24
const MAX_DEPTH = 4
const MAX_LIST_ITEMS = 4
/** Maximum length of the JSON text: the JSON of a thousand offers would slow down the page. */
const MAX_JSON_CHARS = 20_000

/** Fields that say nothing about a message's meaning. The JSON has them. */
const HIDDEN_FIELDS = /(?:^|\.)(?:frameworkId|slaveId|executorId|uuid|timestamp|pid)$/

type Field = readonly [name: string, value: string]

/** Flattens JSON: `{a: {b: 1}, c: [2, 3], d: [{e: 4}]}` gives ['a.b', '1'], ['c', '2, 3'] and ['d 1.e', '4']. */
function fieldsOf(value: unknown, path = '', depth = 0): readonly Field[] {
  if (value === undefined || value === null || depth > MAX_DEPTH) return []
  if (typeof value !== 'object') return HIDDEN_FIELDS.test(path) ? [] : [[path, String(value)]]
  if (!Array.isArray(value))
    return Object.entries(value).flatMap(([name, item]) => fieldsOf(item, path ? `${path}.${name}` : name, depth + 1))
  // A list of plain values becomes one field. In any other list, the items are numbered from 1.
  const joined = value.every((item) => typeof item !== 'object') ? value.join(', ') : ''
  if (joined !== '') return fieldsOf(joined, path, depth)
  return value.slice(0, MAX_LIST_ITEMS).flatMap((item, i) => fieldsOf(item, `${path} ${i + 1}`, depth + 1))
}

/** The last two parts of a dotted name, which may wrap between words. The complete name is in the JSON below. */
function ShortName({ name }: { readonly name: string }): ReactNode {
  const shortName = name.split('.').slice(-2).join('.')
  const words = shortName.split(/(?<=[._])|(?=[A-Z][a-z])/) // After `.` or `_`, and before a capitalized word.
  return words.map((word, k) => (
    <Fragment key={`${k} ${word}`}>
      {k > 0 ? <wbr /> : null}
      {word}
    </Fragment>
  ))
}

/** Drops the master's UUID from offer, agent and framework ids (`…-O0`). Other UUIDs keep only their first part. */
function shortIds(value: string): string {
  return value
    .replace(/\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}-([OS]?\d+)\b/g, '…-$1')
    .replace(/\b([0-9a-f]{8})-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g, '$1…')
}

export function Fields({ body }: { readonly body: unknown }): ReactNode {
  const { t } = useWords('inspector')
  const fields = fieldsOf(body).slice(0, MAX_FIELDS)
  if (fields.length === 0) return null
  return (
    <section className={styles.section}>
      <h3 className="subheading">{t('inspector.fields')}</h3>
      <dl className={styles.fields}>
        {fields.map(([name, value]) => (
          <div key={name}>
            <dt title={name}>
              <ShortName name={name} />
            </dt>
            <dd title={value}>{shortIds(value)}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}

export function RecordJson({ record }: { readonly record: TraceRecord }): ReactNode {
  const { t } = useWords('inspector')
  const text = JSON.stringify(record, null, 2)
  return (
    <section className={styles.section}>
      <h3 className="subheading">JSON</h3>
      <CopyButton variant="link" label={t('inspector.copy')} text={JSON.stringify(record)} />
      <pre className={styles.json}>{text.length > MAX_JSON_CHARS ? `${text.slice(0, MAX_JSON_CHARS)}…` : text}</pre>
    </section>
  )
}
