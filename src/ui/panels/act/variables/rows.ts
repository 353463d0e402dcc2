/** The rows of an object such as `env`. Unlike its keys, rows can be blank, or repeat a name while it is being typed. */
import { type Fields, isPlainObject, parseOrUndefined } from '#base/json.ts'

export interface Row {
  readonly key: number
  readonly name: string
  /** What the value's field shows. */
  readonly text: string
  /** Stays as it came until the user edits `text`. */
  readonly value: unknown
  /** The value came as an object, such as a reference to a secret, and is edited as JSON. */
  readonly isJson: boolean
  /** Rises with each renaming. Of two rows with one name, the one that had it first counts. */
  readonly namedAt: number
}

let counter = 0

export function newRow(name = '', value: unknown = ''): Row {
  counter += 1
  const text = typeof value === 'string' ? value : JSON.stringify(value)
  return { key: counter, name, text, value, isJson: isPlainObject(value), namedAt: counter }
}

export const rowsOf = (object: Fields): readonly Row[] => Object.entries(object).map((entry) => newRow(...entry))

const isBlank = ({ name, text }: Row): boolean => name === '' && text === ''

export function isDuplicate(rows: readonly Row[], row: Row): boolean {
  return (
    !isBlank(row) && rows.some((other) => other.name === row.name && other.namedAt < row.namedAt && !isBlank(other))
  )
}

export function objectOf(rows: readonly Row[]): Fields {
  const counted = rows.filter((row) => !isBlank(row) && !isDuplicate(rows, row))
  return Object.fromEntries(counted.map(({ name, value }) => [name, value]))
}

export const withName = (row: Row, name: string): Row => ({ ...row, name, namedAt: (counter += 1) })

export function withText(row: Row, text: string): Row {
  const parsed = row.isJson ? parseOrUndefined(text) : undefined
  return { ...row, text, value: isPlainObject(parsed) ? parsed : text }
}

/** A name that has a row already gets the new value there. The others fill `target` if it is blank, and follow it. */
export function withPasted(rows: readonly Row[], target: Row, pasted: ReadonlyMap<string, unknown>): readonly Row[] {
  const isNew = (name: string): boolean => name === '' || !rows.some((row) => row.name === name)
  const added = [...pasted].filter(([name]) => isNew(name)).map((entry) => newRow(...entry))
  const [first, ...others] = added
  return rows.flatMap((row) => {
    const value = row.name === '' ? undefined : pasted.get(row.name)
    const updated = value === undefined ? row : { ...newRow(row.name, value), key: row.key, namedAt: row.namedAt }
    if (row !== target) return updated
    return first && isBlank(row) ? [{ ...first, key: row.key }, ...others] : [updated, ...added]
  })
}
