/** React keys for the rows of a list, so that the focus and typed text stay with a row that is renamed or moves. */
import { sameJson } from '#base/json.ts'
import { group, max } from 'd3'
import { useState } from 'react'

interface Row {
  readonly name: string
  readonly key: number
}

/** A new name in a list of unchanged length takes the key of the name that has gone. New rows get rising keys. */
function matchRows(before: readonly Row[], names: readonly string[]): readonly Row[] {
  const unmatched = group(before, ({ name }) => name)
  const matches = names.map((name) => unmatched.get(name)?.shift())
  const renamed = before.length === names.length ? [...unmatched.values()].flat() : []
  const firstNewKey = (max(before, ({ key }) => key) ?? -1) + 1
  return names.map((name, index) => ({ name, key: (matches[index] ?? renamed.shift())?.key ?? firstNewKey + index }))
}

/** Rows with equal names are matched in order, so call `forget` with the index of one that is removed. */
export function useRowKeys(names: readonly string[]) {
  const [stored, setRows] = useState(() => matchRows([], names))
  const storedNames = stored.map(({ name }) => name)
  const rows = sameJson(storedNames, names) ? stored : matchRows(stored, names)
  if (rows !== stored) setRows(rows)
  return { rows, forget: (index: number) => setRows(rows.toSpliced(index, 1)) }
}
