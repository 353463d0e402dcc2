/**
 * Translates the texts of chapters and results, and formats the names, amounts and lists in them. It builds
 * on `words`, the basic formats of the user's language: `say` fills in a text's placeholders, `series` joins items as
 * "a, b, c", `list` joins them as "a, b and c", and `gap` separates sentences.
 */
import { getOrAdd, groupBy, unique } from '#base/collections.ts'
import { naturalOrder } from '#base/naturalOrder.ts'
import { translatedRefusal } from '#content/locales/refusalText.ts'
import type { Params, PlaceholderNames, Say, Sentence as Template, Value, TextsOf } from '#content/locales/words.ts'
import type { ActionRefusal } from '#model/errors/refusal.ts'
import { quantities, resourcesOf } from '#model/resources.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import type { Task } from '#facts/history/types.ts'
import { appName, isAppId, type WithApps } from '#facts/trace/appName.ts'
import { amountText } from './amounts.ts'
import { frameworkName } from './names.ts'
import type { Formats } from './whyText.ts'
import { oneTaskPerInstance } from '#facts/history/census.ts'

type Texts = TextsOf<'chapters'> &
  TextsOf<'chapterActions'> &
  TextsOf<'chapterLines'> &
  TextsOf<'contest'> &
  TextsOf<'result'> &
  TextsOf<'chapterRows'>

export type TextKey = keyof Texts

/**
 * The string types from which the compiler reads the placeholders that each key requires. A plural text also needs a
 * count to choose its form, so `{ one: '{name} runs', other: '{name} run' }` becomes `'{name} run{count}'`.
 */
type PlaceholderSources = {
  readonly [Key in TextKey]: Texts[Key] extends { readonly other: infer Plural extends string }
    ? `${Plural}{count}`
    : Texts[Key] & string
}

/** The parameters that a key requires: `name` and `cause` if its text is `{name} failed: {cause}`. */
export type ParamsFor<Key> = Params & Record<PlaceholderNames<PlaceholderSources[Key & TextKey]>, Value>

/** Longer lists of names are cut. */
const MAX_NAMES = 3
const MAX_SHORT_LABEL_LENGTH = 36
const MAX_SENTENCES = 3

/** The ordinary words with which our lower-case English labels begin. */
const COMMON_FIRST_WORD = /^(?:the|a|an|its?|no|one|you|tasks?|rack|zone) /

/** The labels that begin with such a word, up to their first placeholder: `no agent has `. */
function commonBeginningsOf({ sentencesOf }: Formats): readonly string[] {
  return Object.values<Template>({ ...sentencesOf('chapters'), ...sentencesOf('chapterRows') })
    .flatMap((template) => (typeof template === 'string' ? [template] : Object.values(template)))
    .filter((text) => COMMON_FIRST_WORD.test(text))
    .map((text) => text.replace(/\{.*/, ''))
}

const COMMON_BEGINNINGS = new Map<string, readonly string[]>()

/** The first word alone cannot tell, because a user may name an agent `a` ("a crashes"). */
function beginsWithCommonWord(words: Formats, label: string): boolean {
  if (!COMMON_FIRST_WORD.test(label)) return false
  const beginnings = getOrAdd(COMMON_BEGINNINGS, words.lang, () => commonBeginningsOf(words))
  return beginnings.some((beginning) => label.startsWith(beginning))
}

/** Texts of which some are left out, as in `[first, isLate && second]`. */
export type OptionalTexts = readonly (string | false | null | undefined)[]

export function nonEmptyTexts(texts: OptionalTexts): string[] {
  return texts.flatMap((text) => text || [])
}

/** Full stops within a quotation do not count. */
function sentenceCount(text: string): number {
  return text.replace(/“[^”]*”/g, '').match(/[.?!](?: |$)|[。？！]/g)?.length ?? 1
}

/** Cuts a caption to `MAX_SENTENCES`. Its texts are kept or dropped whole, and the first is always kept. */
export function truncateCaption(caption: Caption): Caption {
  const texts = caption.sentences
  let total = 0
  for (const [index, text] of texts.entries()) {
    total += sentenceCount(text)
    if (index > 0 && total > MAX_SENTENCES) return { ...caption, sentences: texts.slice(0, index) }
  }
  return caption
}

/** Adds up texts such as `cpus:1;mem:256`. Ports are dropped, so that many texts are equal and are parsed once. */
function sumResourcesMilli(resourceTexts: readonly string[]): ReadonlyMap<string, number> {
  const withoutPorts = (text: string): string => text.replace(/(?:^|;)ports[^;]*/g, '')
  const sums = new Map<string, number>()
  for (const [text, copies] of groupBy(resourceTexts, withoutPorts))
    for (const [name, thousandths] of quantities(resourcesOf(text)))
      sums.set(name, (sums.get(name) ?? 0) + thousandths * copies.length)
  return sums
}

export class Phrases {
  readonly words: Formats
  /** Translates a key; the type checks the text's placeholders. */
  readonly t: Say<PlaceholderSources>
  private readonly tables: readonly Readonly<Record<string, Template | undefined>>[]
  private readonly scenario: WithApps

  /** Only with the `scenario` are two frameworks' apps of one id told apart. */
  constructor(words: Formats, scenario: WithApps = {}) {
    this.words = words
    this.scenario = scenario
    this.tables = (['chapters', 'chapterActions', 'chapterLines', 'chapterRows', 'contest', 'result'] as const).map(
      words.sentencesOf,
    )
    this.t = (key, ...[params]) => this.tOrEmpty(key, params ?? {})
  }

  /** For a key that is chosen at run time: the compiler checks that it exists, but not its placeholders. */
  tUnchecked(key: TextKey, params: Params): string {
    return this.tOrEmpty(key, params)
  }

  /** For a key that may not exist, which gives ''. Every text has its secrets masked, because users share it. */
  tOrEmpty(key: string, params: Params = {}): string {
    const template = this.tables.find((table) => key in table)?.[key]
    return template === undefined ? '' : maskCredentials(this.words.say(template, params))
  }

  /** Capitalizes only a common first word such as "the". Any other might be a name, which must keep its case. */
  capitalize(label: string): string {
    const isCommon = beginsWithCommonWord(this.words, label) && !isAppId(this.scenario, label.replace(/ .*/s, ''))
    return isCommon ? label.charAt(0).toUpperCase() + label.slice(1) : label
  }

  /** Capitalizes a label, and adds a full stop if it has none. */
  sentence(label: string): string {
    const text = this.capitalize(label)
    return /[.?!。？！]”?$/.test(text) ? text : this.t('sentence', { text })
  }

  /** Joins several statements as full sentences. A single one is returned unchanged. */
  paragraph(statements: OptionalTexts): string {
    const parts = nonEmptyTexts(statements)
    return parts.length === 1 ? (parts[0] as string) : parts.map((part) => this.sentence(part)).join(this.words.gap)
  }

  caption(headline: string, ...sentences: OptionalTexts): Caption {
    return { headline: this.capitalize(headline), sentences: nonEmptyTexts(sentences) }
  }

  /** `label: detail`, or only the label if the detail is empty. */
  withDetail(label: string, detail: string): string {
    return detail === '' ? label : label + this.words.colon + detail
  }

  truncateLabel(label: string): string {
    return label.length <= MAX_SHORT_LABEL_LENGTH ? label : `${label.slice(0, MAX_SHORT_LABEL_LENGTH - 1).trimEnd()}…`
  }

  /** Says why an action had no effect. If the first word is a scheduler's id, it is replaced by the display name. */
  refusal(refusal: ActionRefusal): string {
    return translatedRefusal(this.words, refusal).replace(/^\S+/, frameworkName)
  }

  framework(id: string): string {
    return frameworkName(id)
  }

  /** An app's name, or the framework's name for tasks that belong to no app. */
  nameOf({ id, framework }: { readonly id: string; readonly framework: string }): string {
    return id ? appName(this.scenario, framework, id) : frameworkName(framework)
  }

  /** The name of a task's app. Empty if it has none. */
  appOf(task: Task | undefined): string {
    return task?.app ? appName(this.scenario, task.framework, task.app) : ''
  }

  /** Lists tasks in groups: `/web × 3, job × 2, etl-0`. `ageOf` marks an update's instances as old, new or by version. */
  tasks(tasks: readonly Task[], ageOf?: (task: Task) => 'old' | 'new' | 'version' | null): string {
    const groupName = (task: Task): string => {
      const app = this.appOf(task)
      // A batch task has no app, so `job-0` and `job-1` are grouped as `job`.
      if (!app) return task.id.replace(/-\d+$/, '')
      const age = ageOf?.(task)
      return age ? this.t(`age.${age}`, { name: app, number: task.version }) : app
    }
    const names = [...groupBy(oneTaskPerInstance(tasks), groupName)].map(([name, group]) => {
      if (group.length > 1) return `${name} × ${this.words.number(group.length)}`
      return group[0].app ? name : group[0].id
    })
    return this.truncatedList(names)
  }

  /** The subject of a sentence: `/web`, `3 instances of /web`, the ids of one or two batch tasks, or else `5 tasks`. */
  tasksAsSubject(tasks: readonly Task[]): string {
    const instances = oneTaskPerInstance(tasks) // An instance of a pod has several tasks.
    const count = instances.length
    const [appId, ...otherApps] = unique(instances.map((task) => this.appOf(task)))
    if (otherApps.length > 0) return this.t('tasks', { count: unique(tasks).length })
    if (appId) return count > 1 ? this.t('instancesOf', { count, name: appId }) : appId
    if (count > 2) return this.t('tasks', { count })
    return this.t('task', { count, id: this.words.list(instances.map(({ id }) => id)) })
  }

  /** `a, b, c and 4 more`. A single extra item is named, since "and 1 more" would save nothing. */
  truncatedList(items: readonly string[]): string {
    if (items.length <= MAX_NAMES + 1) return this.words.series(items)
    return this.t('more', { some: this.words.series(items.slice(0, MAX_NAMES)), count: items.length - MAX_NAMES })
  }

  /** One or two names, or else their number. */
  namesOrCount(ids: readonly string[], kind: 'agents' | 'frameworks'): string {
    const all = unique(ids)
    if (all.length > 2) return this.t(kind, { count: all.length })
    return this.words.list(all.sort(naturalOrder).map((id) => (kind === 'agents' ? id : frameworkName(id))))
  }

  agents(ids: readonly string[]): string {
    return this.namesOrCount(ids, 'agents')
  }

  /** For a drawn label: `agent-1`, or `2 agents`. */
  agentOrCount(ids: readonly string[]): string {
    const all = unique(ids)
    return all.length === 1 ? this.agents(all) : this.t('agents', { count: all.length })
  }

  agentsOf(tasks: readonly Task[]): string {
    return this.agents(tasks.map(({ agent }) => agent))
  }

  /** `2 on agent-2, 1 on agent-3`. For a single agent or many, only the total: `9 instances on 5 agents`. */
  placement(tasks: readonly Task[]): string {
    const instances = oneTaskPerInstance(tasks)
    const byAgent = [...groupBy(instances, ({ agent }) => agent)]
    if (byAgent.length > 1 && byAgent.length <= MAX_NAMES) {
      byAgent.sort(([a], [b]) => naturalOrder(a, b))
      return this.words.series(byAgent.map(([where, group]) => this.t('onEach', { count: group.length, where })))
    }
    const what = this.t(instances[0]?.app ? 'instances' : 'tasks', { count: instances.length })
    return this.t('on', { what, where: this.agentsOf(instances) })
  }

  /** One resource in its unit: `2 CPUs`, `512 MB`. */
  amount(resource: string, value: number): string {
    return amountText(this.words, resource, value)
  }

  /** Adds up texts such as `cpus:1;mem:256` to `2 CPUs, 512 MB`. Memory and GPUs are left out if there are none. */
  totalResources(texts: readonly string[]): string {
    const thousandths = sumResourcesMilli(texts)
    const totalOf = (name: string): number => (thousandths.get(name) ?? 0) / 1000
    const shown = ['cpus', 'mem', 'gpus'].filter((name) => name === 'cpus' || totalOf(name) > 0)
    return this.words.series(shown.map((name) => this.amount(name, totalOf(name))))
  }

  /** `40 ms`, `0.4 s`, `7.1 s`: from 100 ms on, a duration is rounded to tenths of a second. */
  duration(ms: number): string {
    if (ms < 100) return this.words.duration(ms)
    // Below one second, `words.duration` would print milliseconds.
    return ms < 1000 ? this.timestamp(ms) : this.words.duration(Math.round(ms / 100) * 100)
  }

  /** A moment of the run, always in seconds. */
  timestamp(ms: number): string {
    return this.t('seconds', { n: this.words.number(ms / 1000, 1) })
  }

  percent(share: number): string {
    const decimals = share > 0 && share < 0.1 ? 1 : 0
    return this.t('percent', { n: this.words.number(share * 100, decimals) })
  }
}

/** Whole seconds from 10 s on: the latencies of single messages do not matter there. */
export const roundedMs = (ms: number): number => (ms < 10_000 ? ms : Math.round(ms / 1000) * 1000)

export const roundedTime = (phrases: Phrases, ms: number): string => phrases.duration(roundedMs(ms))

export function repeatsTitle(title: string, sentence: string): boolean {
  return title.toLowerCase().includes(sentence.replace(/[.。]$/, '').toLowerCase())
}

/** A headline, and at most three sentences that explain it. */
export interface Caption {
  readonly headline: string
  readonly sentences: readonly string[]
  /** A general rule, without figures of the run. A result shows it last. */
  readonly rule?: string
}
