/**
 * The two dialects of Mesos. The v0 API and the messages between master and agents use "slave" in field names and
 * reasons, the v1 APIs use "agent". Source: internal/evolve.cpp, devolve.cpp.
 */
const RENAMED_FIELDS = { slaveId: 'agentId', slaveInfo: 'agentInfo' } as const

type Names = typeof RENAMED_FIELDS

/** A message body with the field names of the v1 APIs. */
export type Evolved<T> = T extends string | number | boolean | undefined
  ? T
  : T extends readonly (infer Each)[]
    ? readonly Evolved<Each>[]
    : { [Key in keyof T as Key extends keyof Names ? Names[Key] : Key]: Evolved<T[Key]> }

type Renaming = ReadonlyMap<string, string>

/** Renames fields and values recursively. A value without anything to rename is returned as the same object. */
function renameDeep(value: unknown, names: Renaming, mapText: (key: string, text: string) => string): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) {
    const converted = value.map((each) => renameDeep(each, names, mapText))
    return converted.some((each, at) => each !== value[at]) ? converted : value
  }
  let isSame = true
  const converted: [string, unknown][] = []
  for (const [key, each] of Object.entries(value)) {
    const name = names.get(key) ?? key
    const next = typeof each === 'string' ? mapText(key, each) : renameDeep(each, names, mapText)
    isSame &&= name === key && next === each
    converted.push([name, next])
  }
  return isSame ? value : Object.fromEntries(converted)
}

const V1_NAME_BY_V0: Renaming = new Map(Object.entries(RENAMED_FIELDS))
const V0_NAME_BY_V1: Renaming = new Map(Object.entries(RENAMED_FIELDS).map(([v0, v1]) => [v1, v0]))

const ENUMS: ReadonlySet<string> = new Set(['reason', 'source'])

export function evolve<T>(body: T): Evolved<T> {
  const mapText = (key: string, text: string) => (ENUMS.has(key) ? text.replace('_SLAVE', '_AGENT') : text)
  return renameDeep(body, V1_NAME_BY_V0, mapText) as Evolved<T>
}

/** Renames fields back to v0. Reasons of task states keep the v1 names that were received. */
export function devolve<T>(body: Evolved<T> | T): T {
  return renameDeep(body, V0_NAME_BY_V1, (_key, text) => text) as T
}
