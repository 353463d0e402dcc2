/**
 * Translates the Overview's texts by key, and formats the names, amounts, times and lists that fill their placeholders.
 */
import { CHAPTER_ACTIONS_TEXTS } from '#content/locales/features/chapterActions.ts'
import { naturalOrder } from '#base/naturalOrder.ts'
import { ARROW_TEXTS } from '#content/locales/features/arrows.ts'
import { CHAPTER_LINES_TEXTS } from '#content/locales/features/chapterLines.ts'
import { CHAPTER_ROWS_TEXTS } from '#content/locales/features/chapterRows.ts'
import { CHAPTERS_TEXTS } from '#content/locales/features/chapters.ts'
import type { Params, Say, Sentence } from '#content/locales/words.ts'
import { translatedRefusal } from '#content/locales/refusalText.ts'
import type { ActionRefusal } from '#model/errors/refusal.ts'
import { quantities, resourcesOf } from '#model/resources.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import type { Task } from '../history/types.ts'
import { amountText } from '../text/amounts.ts'
import type { NoMatchReason } from '#model/trace/series.ts'
import { frameworkName } from '../text/names.ts'
import type { Formats } from '../text/whyText.ts'
import type { Caption } from './chapter.ts'
import type { Owner } from '../trace/owners.ts'
import type { Topic } from './scan/types.ts'

/** A sentence with plural forms takes `count`, also where it does not show it. */
type Counted<D> = {
  readonly [K in keyof D]: D[K] extends { readonly other: infer Text extends string } ? `${Text}{count}` : D[K] & string
}

type Texts = typeof CHAPTERS_TEXTS.en &
  typeof CHAPTER_ACTIONS_TEXTS.en &
  typeof CHAPTER_LINES_TEXTS.en &
  typeof CHAPTER_ROWS_TEXTS.en

/** Longer lists of names are cut. */
const MAX_NAMES = 3
const MAX_SHORT_LABEL = 36
const MAX_SENTENCES = 3

/** Ordinary English words that may begin a label. Any other first word may be a name, which must keep its case. */
const SMALL_WORD = /^(?:the|a|an|its?|no|one|you|tasks?) /
/**
 * Our texts that begin with a `SMALL_WORD`, each up to its first placeholder. A label gets a capital only if it also
 * starts with one of these, because the word alone proves nothing: an agent may be named `a`.
 */
const LOWERCASE_PREFIXES = Object.values<Sentence>({ ...CHAPTERS_TEXTS.en, ...CHAPTER_ROWS_TEXTS.en })
  .flatMap((sentence) => (typeof sentence === 'string' ? [sentence] : Object.values(sentence)))
  .flatMap((text) => (SMALL_WORD.test(text) ? text.split('{', 1) : []))

export function countBy<T>(items: Iterable<T>, keyOf: (item: T) => string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const item of items) counts.set(keyOf(item), (counts.get(keyOf(item)) ?? 0) + 1)
  return counts
}

export function unique<T>(items: Iterable<T>): T[] {
  return [...new Set(items)]
}

export function topicOwner({ framework, id }: Topic): Owner {
  return { framework, app: id === '' ? null : id }
}

/**
 * Keeps one task of each launched instance, so that a pod with three containers counts once. A relaunch may reuse the
 * instance's id, so the key includes `accepted`, the trace record of the task's ACCEPT call.
 */
export function oneTaskPerInstance(tasks: readonly Task[]): readonly Task[] {
  return [...new Map(tasks.map((task) => [`${task.framework} ${task.instance} ${task.accepted}`, task])).values()]
}

/** Cuts a caption to what the page shows. One text may hold several sentences; a quotation counts as none. */
export function truncateCaption({ headline, sentences }: Caption): Caption {
  let count = 0
  const fits = (text: string, k: number): boolean => {
    count += text.replace(/“[^”]*”/g, '').match(/[.?!](?: |$)|[。？！]/g)?.length ?? 1
    return k === 0 || count <= MAX_SENTENCES
  }
  return { headline, sentences: sentences.filter(fits) }
}

export class Phrases {
  readonly words: Formats
  /** Translates a key; the type checks the text's placeholders. */
  readonly t: Say<Counted<Texts>>
  private readonly tables: readonly Readonly<Record<string, Sentence | undefined>>[]

  constructor(words: Formats) {
    this.words = words
    this.tables = [CHAPTERS_TEXTS, CHAPTER_ACTIONS_TEXTS, CHAPTER_LINES_TEXTS, CHAPTER_ROWS_TEXTS].map(
      (texts) => texts[words.lang],
    )
    this.t = (key, ...[params]) => this.optional(key, params ?? {})
  }

  /** Like `t`, for placeholders that are filled from an action or from facts. */
  say(key: keyof Texts, params: Params): string {
    return this.optional(key, params)
  }

  /** One of Marathon's reasons, in the words of a row's label: `too few CPUs`. */
  reason(reason: NoMatchReason): string {
    return ARROW_TEXTS[this.words.lang][reason]
  }

  /** For a text that only some kinds have; empty if there is none. Masks secrets: the Overview is shared as a picture. */
  optional(key: string, params: Params = {}): string {
    const sentence = this.tables.find((table) => key in table)?.[key]
    return sentence === undefined ? '' : maskCredentials(this.words.say(sentence, params))
  }

  /** Begins a label with a capital. Names keep their case. */
  capitalize(label: string): string {
    const isOurText = SMALL_WORD.test(label) && LOWERCASE_PREFIXES.some((beginning) => label.startsWith(beginning))
    return isOurText ? label.charAt(0).toUpperCase() + label.slice(1) : label
  }

  sentence(label: string): string {
    const text = this.capitalize(label)
    return /[.?!。？！]”?$/.test(text) ? text : this.t('sentence', { text })
  }

  /** Statements as sentences; a single one stays without its full stop. */
  paragraph(parts: readonly string[]): string {
    return parts.length === 1 ? (parts[0] as string) : parts.map((part) => this.sentence(part)).join(this.words.gap)
  }

  caption(headline: string, ...sentences: readonly (string | false)[]): Caption {
    return { headline: this.capitalize(headline), sentences: sentences.filter((one): one is string => Boolean(one)) }
  }

  truncateLabel(label: string): string {
    return label.length <= MAX_SHORT_LABEL ? label : `${label.slice(0, MAX_SHORT_LABEL - 1).trimEnd()}…`
  }

  /** Says why an action had no effect. The simulator names a scheduler by its id. */
  refusal(refusal: ActionRefusal): string {
    return translatedRefusal(this.words, refusal).replace(/^\S+/, frameworkName)
  }

  framework(id: string): string {
    return frameworkName(id)
  }

  /** An app or a process by its id; other tasks by their framework. */
  name({ id, framework }: Topic): string {
    return id || frameworkName(framework)
  }

  /** Lists tasks in groups: `/web × 3, job × 2, etl-0`. `age` marks them as the old or new instances of an update. */
  tasks(tasks: readonly Task[], age: 'old' | 'new' | null = null): string {
    // Group by app. A batch task has no app, so `job-0` and `job-1` are grouped by their id without the number.
    const counts = countBy(
      oneTaskPerInstance(tasks),
      ({ id, app }) =>
        (age ? this.t(`age.${age}`, { name: app }) : app) || (tasks.length > 1 ? id.replace(/-\d+$/, '') : id),
    )
    // A batch task that is alone in its group gets its full id back.
    const names = [...counts].map(([name, count]) =>
      count > 1
        ? `${name} × ${this.words.number(count)}`
        : (tasks.find(({ id, app }) => !app && id.startsWith(`${name}-`))?.id ?? name),
    )
    return this.truncatedList(names)
  }

  /** `3 instances of /web`, for a sentence. */
  tasksAsSubject(tasks: readonly Task[]): string {
    const all = oneTaskPerInstance(tasks)
    const [name, ...others] = unique(all.map(({ app }) => app))
    if (others.length > 0) return this.t('tasks', { count: unique(tasks).length })
    if (name) return all.length > 1 ? this.t('instancesOf', { count: all.length, name }) : name
    return all.length > 2
      ? this.t('tasks', { count: all.length })
      : this.t('task', { count: all.length, id: this.words.list(all.map(({ id }) => id)) })
  }

  /** `a, b, c and 4 more` */
  truncatedList(items: readonly string[]): string {
    if (items.length <= MAX_NAMES + 1) return this.words.series(items)
    return this.t('more', { some: this.words.series(items.slice(0, MAX_NAMES)), count: items.length - MAX_NAMES })
  }

  /** One or two names, or else their number. */
  names(ids: readonly string[], kind: 'agents' | 'frameworks'): string {
    const all = unique(ids)
    if (all.length > 2) return this.t(kind, { count: all.length })
    return this.words.list(all.sort(naturalOrder).map((id) => (kind === 'agents' ? id : frameworkName(id))))
  }

  agents(ids: readonly string[]): string {
    return this.names(ids, 'agents')
  }

  agentsOf(tasks: readonly Task[]): string {
    return this.agents(tasks.map(({ agent }) => agent))
  }

  /** `2 on agent-2, 1 on agent-3` */
  placement(all: readonly Task[]): string {
    const tasks = oneTaskPerInstance(all)
    const counts = [...countBy(tasks, ({ agent }) => agent)].sort(([a], [b]) => naturalOrder(a, b))
    const unit = tasks[0]?.app ? 'instances' : 'tasks'
    if (counts.length > 1 && counts.length <= MAX_NAMES)
      return this.words.series(counts.map(([where, count]) => this.t('onEach', { count, where })))
    const where = this.agents(counts.map(([agent]) => agent))
    return this.t('on', { what: this.t(unit, { count: tasks.length }), where })
  }

  /** One resource in its unit: `2 CPUs`, `512 MB`. */
  amount(resource: string, value: number): string {
    return amountText(this.words, resource, value)
  }

  /** The CPUs, memory and GPUs in the sum of resource texts. */
  totalResources(texts: readonly string[]): string {
    const sums = new Map<string, number>()
    // Without their ports many texts are equal, and each distinct one is parsed only once.
    for (const [text, times] of countBy(texts, (one) => one.replace(/;?ports[^;]*/g, '')))
      for (const [name, milli] of quantities(resourcesOf(text))) sums.set(name, (sums.get(name) ?? 0) + milli * times)
    const amounts = ['cpus', 'mem', 'gpus'].flatMap((name) =>
      name === 'cpus' || sums.get(name) ? [this.amount(name, (sums.get(name) ?? 0) / 1000)] : [],
    )
    return this.words.series(amounts)
  }

  /** A duration or a moment, rounded as people say it. */
  duration(ms: number): string {
    if (ms < 100) return this.words.duration(ms)
    return ms < 1000 ? this.timestamp(ms) : this.words.duration(Math.round(ms / 100) * 100)
  }

  /** A moment of the run, always in seconds. */
  timestamp(ms: number): string {
    return this.t('seconds', { n: this.words.number(ms / 1000, 1) })
  }

  percent(share: number): string {
    return this.t('percent', { n: this.words.number(share * 100, share > 0 && share < 0.1 ? 1 : 0) })
  }
}
