/** Edits of a document for the form. Pure functions; keys unknown to the form are kept. */
import { asList, asObject, memberAt } from '#base/json.ts'
import type { FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'

/** Keys of objects and indexes of lists. */
export type Path = readonly (string | number)[]

/** Returns a copy of a JSON value with another value at a path; undefined removes it. */
export function replaceAt(container: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value
  const inner = replaceAt(memberAt(container, [key]), rest, value)
  if (typeof key === 'number') return asList(container).toSpliced(key, 1, ...(inner === undefined ? [] : [inner]))
  return Object.fromEntries(
    Object.entries({ ...asObject(container), [key]: inner }).filter(([, one]) => one !== undefined),
  )
}

/** Sets the value at a path; undefined removes the key, or the entry of a list. */
export function withValue(document: ScenarioDocument, path: Path, value: unknown): ScenarioDocument {
  return replaceAt(document, path, value) as ScenarioDocument // -- the editor parses it before it runs
}

/** Like `withValue`, but an object that loses its last key, such as an agent's flags, is removed too. */
export function withSetting(document: ScenarioDocument, path: Path, value: unknown): ScenarioDocument {
  const [changed, parent] = [withValue(document, path, value), path.slice(0, -1)]
  return Object.keys(memberAt(changed, parent) ?? {}).length > 0 ? changed : withValue(changed, parent, undefined)
}

/** Adds an entry at the end of the list at a path. */
export function withEntry(document: ScenarioDocument, path: Path, entry: unknown): ScenarioDocument {
  return withValue(document, path, [...asList(memberAt(document, path)), entry])
}

/** An unused name such as `agent-4`. */
function freeId(taken: readonly { readonly id: string }[], word: string): string {
  let n = taken.length + 1
  while (taken.some(({ id }) => id === `${word}-${n}`)) n += 1
  return `${word}-${n}`
}

/** Adds an agent with the resources of the last one. */
export function withNewAgent(document: ScenarioDocument): ScenarioDocument {
  const { count: _count, ...last } = document.agents.at(-1) ?? { id: '' }
  return withEntry(document, ['agents'], { ...last, id: freeId(document.agents, 'agent') })
}

export function withNewFramework(document: ScenarioDocument): ScenarioDocument {
  return withEntry(document, ['frameworks'], { id: freeId(document.frameworks, 'batch'), kind: 'batch' })
}

/** Changes the kind of a framework. Kinds have different keys, so only the common ones are kept. */
export function withKind(document: ScenarioDocument, n: number, kind: FrameworkDocument['kind']): ScenarioDocument {
  const { id, role } = document.frameworks[n] ?? {}
  return withValue(document, ['frameworks', n], { id, kind, ...(role === undefined ? {} : { role }) })
}

/** Sets attributes from the text of Mesos' `--attributes`: `rack:a;zone:west`. */
export function withAttributes(document: ScenarioDocument, n: number, text: string): ScenarioDocument {
  const pairs = text.split(';').filter((pair) => pair.trim() !== '')
  const entries = pairs.map((pair) => {
    const [name = '', ...value] = pair.split(':')
    return [name.trim(), value.join(':').trim()] as const
  })
  return withValue(document, ['agents', n, 'attributes'], entries.length > 0 ? Object.fromEntries(entries) : undefined)
}

/** Renames a role and keeps its position; returns the document unchanged if the name is taken. */
export function withRoleName(document: ScenarioDocument, name: string, next: string): ScenarioDocument {
  const roles = document.roles ?? {}
  if (next in roles) return document
  const renamed = Object.entries(roles).map(([key, role]) => [key === name ? next : key, role])
  return { ...document, roles: Object.fromEntries(renamed) }
}

export function withNewRole(document: ScenarioDocument): ScenarioDocument {
  let n = 1
  while (`role-${n}` in (document.roles ?? {})) n += 1
  return withValue(document, ['roles', `role-${n}`], { weight: 1 })
}
