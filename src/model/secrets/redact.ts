/** Replaces the values of a scenario that can hold secrets and do not affect its run. Described in docs/privacy.md. */
import { isPlainObject } from '#base/json.ts'
import { podOfAction } from '../marathon/podDocument.ts'
import { unknownKeysOf } from '../marathon/unknownKeys.ts'
import { pointer } from '../pointer.ts'
import type { Action, ScenarioDocument } from '../scenario/document.ts'
import { below } from '../scenario/read.ts'
import { textFromBytes } from '../scheduler/bytes.ts'
import { isLikelySecret } from './likely.ts'
import { Placeholders } from './placeholders.ts'
import { affectsRun, type Rule, ruleFor, type SecretKind } from './rules.ts'

/** Where a value was replaced. It never contains the value. */
export interface Replacement {
  readonly kind: SecretKind
  /** JSON pointer into the scenario. */
  readonly path: string
  /** Id of the app or group; empty for other values. */
  readonly owner: string
  /** Name of the variable, label or parameter, or else the value's key. */
  readonly name: string
  readonly isLikelySecret: boolean
}

/** Names that stay, because the run needs them. */
export type Remaining = Readonly<Record<'hosts' | 'apps' | 'images' | 'uris', readonly string[]>>

export interface Redacted {
  /** The given document itself if nothing was replaced. */
  readonly document: ScenarioDocument
  readonly replaced: readonly Replacement[]
  readonly remaining: Remaining
}

type Position = Pick<Replacement, 'path' | 'owner' | 'name'>
type Members = Readonly<Record<string, unknown>>

const PAIRS: readonly Rule[] = ['environment', 'label', 'parameter']

function mapMembers(value: Members, map: (member: unknown, key: string) => unknown): Members {
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, map(member, key)]))
}

class Redactor {
  readonly replaced: Replacement[] = []
  readonly names = { apps: new Set<string>(), images: new Set<string>(), uris: new Set<string>() }
  readonly placeholders: Placeholders
  /** Pointers of the keys that Marathon ignores. */
  readonly #ignored = new Set<string>()
  /** The constraints of BCS processes as JSON: they can refer to labels, as `"name:value"`. */
  readonly #constraints: string

  constructor(documents: readonly ScenarioDocument[], publicValues: ReadonlySet<string>) {
    const actions = documents.flatMap((document) => document.actions ?? [])
    this.placeholders = new Placeholders(
      JSON.stringify([actions, documents.map((one) => one.frameworks)]),
      publicValues,
    )
    const processes = actions.flatMap((action) => (action.do === 'submitProcess' ? [action.process] : []))
    const specs = processes.flatMap((process) => [process, process['spec']]).filter(isPlainObject)
    this.#constraints = JSON.stringify(specs.map((spec) => spec['constraint']))
  }

  /** Redacts a document for Marathon. */
  marathon(value: unknown, kind: 'app' | 'group' | 'pod', path: string): unknown {
    for (const unknown of unknownKeysOf(value, kind)) this.#ignored.add(path + pointer(...unknown.path))
    const redacted = this.at(value, 'plain', path)
    this.#ignored.clear()
    return redacted
  }

  at(value: unknown, rule: Rule, path: string): unknown {
    return this.#walk(value, rule, { path, owner: '', name: path.split('/').at(-1) ?? '' })
  }

  #walk(value: unknown, rule: Rule, at: Position): unknown {
    if (typeof value === 'string') return this.#text(value, rule, at)
    if (Array.isArray(value)) return this.#list(value, rule, at)
    if (isPlainObject(value))
      return PAIRS.includes(rule) ? this.#pairs(value, rule as SecretKind, at) : this.#object(value, rule, at)
    // Marathon refuses a PIN without quotes, and also the 0 that replaces it.
    if (typeof value !== 'number' || value === 0 || ![...PAIRS, 'credential', 'command'].includes(rule)) return value
    this.#record(rule as SecretKind, at, '')
    return 0
  }

  #list(list: readonly unknown[], rule: Rule, at: Position): unknown {
    if (rule === 'command' && list.every((word) => typeof word === 'string')) {
      const words = this.placeholders.words(list)
      if (words.join(' ') !== list.join(' ')) this.#record(rule, at, list.join(' '))
      return words
    }
    return list.map((item, i) => {
      const inner = { ...at, path: below(at.path, i) }
      const name = isPlainObject(item) ? (item['name'] ?? item['key']) : null
      if (!PAIRS.includes(rule) || !isPlainObject(item) || typeof name !== 'string')
        return this.#walk(item, rule, inner)
      return mapMembers(item, (member, key) => {
        const place = { ...inner, path: below(inner.path, key), name }
        if (key === 'secret') return this.#walk(member, 'reference', place)
        return ['name', 'key', 'type'].includes(key) ? member : this.#pair(member, rule as SecretKind, place)
      })
    })
  }

  /** A map of the user's names. The scheduler API has a list of pairs in its place, below one more key. */
  #pairs(pairs: Members, kind: SecretKind, at: Position): Members {
    return mapMembers(pairs, (member, name) => this.#pair(member, kind, { ...at, path: below(at.path, name), name }))
  }

  #pair(value: unknown, kind: SecretKind, at: Position): unknown {
    if (isPlainObject(value) && Object.keys(value).join() === 'secret') return this.#walk(value, 'reference', at)
    if (affectsRun(kind, at.name)) return value
    const isExcluded = kind === 'label' && this.#constraints.includes(JSON.stringify(`${at.name}:${String(value)}`))
    return isExcluded ? value : this.#walk(value, kind, at)
  }

  #object(value: Members, outer: Rule, at: Position): Members {
    const id = outer === 'plain' && typeof value['id'] === 'string' ? this.placeholders.urisIn(value['id']) : null
    if (id !== null) this.names.apps.add(id)
    return mapMembers(value, (member, name) => {
      const path = below(at.path, name)
      const rule = this.#ignored.has(path) ? 'other' : ruleFor(name, outer)
      return this.#walk(member, rule, { path, owner: id ?? at.owner, name: name === 'value' ? at.name : name })
    })
  }

  #text(text: string, rule: Rule, at: Position): string {
    const [kind, replaced] = this.#replacement(text, rule)
    if (replaced !== text) this.#record(kind, at, text)
    if (rule === 'image' && ['image', 'name', 'id'].includes(at.name)) this.names.images.add(replaced)
    if (rule === 'uri' && replaced.includes('://')) this.names.uris.add(replaced)
    return replaced
  }

  #replacement(text: string, rule: Rule): readonly [SecretKind, string] {
    const { placeholders } = this
    switch (rule) {
      case 'plain':
      case 'reference':
        return ['credential', placeholders.urisIn(text)]
      case 'uri':
      case 'image':
        return ['credential', placeholders[rule](text)]
      case 'command':
        return [rule, placeholders.command(text)]
      case 'data': {
        // A custom executor gets its command as base64, or as plain text.
        const command = textFromBytes(text) ?? text
        const replaced = placeholders.command(command)
        return ['command', replaced === command ? text : replaced]
      }
      default:
        return [rule, placeholders.whole(text)]
    }
  }

  #record(kind: SecretKind, at: Position, value: string): void {
    this.replaced.push({ kind, ...at, isLikelySecret: kind === 'credential' || isLikelySecret(at.name, value) })
  }
}

/** Redacts the images of the tasks of an agent, a framework or an action. */
function withImages(redactor: Redactor, holder: Members, path: string): Members {
  const { tasks } = holder
  if (!Array.isArray(tasks)) return holder
  const redacted = tasks.map((task: Members, i) =>
    task['image'] ? { ...task, image: redactor.at(task['image'], 'image', `${path}/tasks/${i}/image`) } : task,
  )
  return { ...holder, tasks: redacted }
}

/** What the documents of an action are to Marathon; null for other documents. */
function marathonKind(action: Action): 'app' | 'group' | 'pod' | null {
  const path = action.do === 'request' ? action.path : ''
  if (podOfAction(action)) return 'pod'
  if (action.do === 'submitApp' || action.do === 'updateApp' || path.startsWith('/v2/apps')) return 'app'
  return action.do === 'submitGroup' || path.startsWith('/v2/groups') ? 'group' : null
}

function redactAction(redactor: Redactor, action: Action, path: string): Members {
  const kind = marathonKind(action)
  const foreign = (value: unknown, at: string): unknown =>
    kind === null ? redactor.at(value, 'plain', at) : redactor.marathon(value, kind, at)
  return mapMembers(withImages(redactor, action, path), (member, key) => {
    const at = below(path, key)
    if (key === 'list' && Array.isArray(member)) return member.map((item, i) => foreign(item, below(at, i)))
    if (!isPlainObject(member)) return member
    if (key === 'agent') return withImages(redactor, member, at)
    return key === 'query' ? redactor.at(member, 'plain', at) : foreign(member, at)
  })
}

function redactFramework(redactor: Redactor, framework: Members, path: string): Members {
  return mapMembers(withImages(redactor, framework, path), (member, key) => {
    const at = below(path, key)
    if (key === 'messageToExecutor') return redactor.at(member, 'other', at)
    if ((key !== 'apps' && key !== 'pods') || !Array.isArray(member)) return member
    return member.map((app, i) => redactor.marathon(app, key === 'apps' ? 'app' : 'pod', below(at, i)))
  })
}

function redactWith(redactor: Redactor, document: ScenarioDocument): ScenarioDocument {
  const { title, agents, frameworks, actions } = document
  return {
    ...document,
    ...(title === undefined ? {} : { title: redactor.at(title, 'plain', '/title') }),
    agents: agents.map((agent, i) => withImages(redactor, { ...agent }, `/agents/${i}`)),
    frameworks: frameworks.map((framework, i) => redactFramework(redactor, { ...framework }, `/frameworks/${i}`)),
    ...(actions ? { actions: actions.map((action, i) => redactAction(redactor, action, `/actions/${i}`)) } : {}),
  } as unknown as ScenarioDocument
}

/** `document` must be valid. `publicValues`: values that everyone knows, which stay. */
export function redact(document: ScenarioDocument, publicValues: ReadonlySet<string> = new Set()): Redacted {
  const redactor = new Redactor([document], publicValues)
  const redacted = redactWith(redactor, document)
  const { replaced, names } = redactor
  const hosts = document.agents.map(({ id, hostname }) => hostname ?? id)
  const remaining = { hosts, apps: [...names.apps], images: [...names.images], uris: [...names.uris] }
  return { document: replaced.length === 0 ? document : redacted, replaced, remaining }
}

/** Redacts versions of one scenario with the same placeholders, so that they differ only where they did before. */
export function redactVersions(
  documents: readonly ScenarioDocument[],
  publicValues: ReadonlySet<string>,
): readonly ScenarioDocument[] {
  const redactor = new Redactor(documents, publicValues)
  const redacted = documents.map((document) => redactWith(redactor, document))
  return redactor.replaced.length === 0 ? documents : redacted
}

/** The values that `redact` would replace in these documents. */
export function replaceableValues(documents: readonly ScenarioDocument[]): ReadonlySet<string> {
  const redactor = new Redactor(documents, new Set())
  for (const document of documents) redactWith(redactor, document)
  return new Set(redactor.placeholders.values)
}
