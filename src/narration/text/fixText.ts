/**
 * Describes a fix that `analysis/why` found for a waiting app: what it changes, when it acts, and what it costs.
 * `words` translates and formats. A fix has a kind (`does`), the values for its text (`facts`), and perhaps further
 * parts (`also`). "Raise the limit of dev to 4 CPUs and add an agent …" comes from:
 *
 *     { does: 'raiseAndAdd', facts: { role: 'dev', … }, also: [{ does: 'addAgent', facts: { … } }] }
 */
import type { Params, Sentence, TextsOf } from '#content/locales/words.ts'
import {
  FIX_KINDS,
  type Fix,
  type FixFacts,
  type FixLabel,
  FIX_WITH_ADDED_AGENT,
  type TriedChange,
} from '#model/fixes.ts'
import type { InstanceFindings } from '#facts/why/instanceFindings.ts'
import { type NamingFormats, whyText } from './whyText.ts'
import { factsToParams, capacityText, exactSizeText, portParams, whyTranslator } from './factText.ts'
import { remainsClauses, resultText } from './finalServiceText.ts'
import { harmClauses } from './harmText.ts'

type Key = keyof TextsOf<'fixes'>

export function fixText(words: NamingFormats, fix: FixLabel): string {
  const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1)
  return partTexts(words, fix).reduce((one, other) => say(words, 'and', { one, other: lowerFirst(other) }))
}

/** Further changes are only counted. */
const MAX_NAMED_CHANGES = 4

/** Names the changes that were tried in vain. Others, or several together, might still help. */
export function triedText(words: NamingFormats, tried: readonly TriedChange[]): string {
  const sayWhy = whyTranslator(words)
  const partial = tried.find(({ obstacle }) => obstacle)
  if (partial?.obstacle) {
    const { why, facts, scheduler } = partial.obstacle
    return sayWhy('tried.partly', { change: fixText(words, partial), cause: whyText(words, why, facts, scheduler) })
  }
  const labels = [...new Set(tried.map((label) => fixText(words, label)))]
  const count = labels.length - MAX_NAMED_CHANGES
  const named = count > 1 ? [...labels.slice(0, MAX_NAMED_CHANGES), sayWhy('tried.more', { count })] : labels
  return sayWhy('tried', { changes: joinClauses(words, named) })
}

function partTexts(words: NamingFormats, { does, facts, also }: FixLabel): string[] {
  // A combined kind such as `raiseAndAdd` is worded as its base kind, `raiseLimit`, followed by the added agent.
  const baseKind = FIX_KINDS.find((kind) => FIX_WITH_ADDED_AGENT[kind] === does)
  const first = partText(words, { does: baseKind ?? does, facts })
  if (also) return [first, ...also.map((part) => partText(words, part))]
  // A combined fix stored in the browser may lack `also`. Its agent then gets the generic text "Add an agent".
  return baseKind ? [first, say(words, 'anotherAgent')] : [first]
}

function say(words: NamingFormats, key: Key, params: Params = {}): string {
  return words.say(words.sentencesOf('fixes')[key], params)
}

/** An agent is "in" a rack, but not in an IP address. */
const PLACE_FIELD = /^(?:rack|zone|region)$/

/** The text of a fix that adds agents: their number, name, role and resources. */
function addedAgentText(words: NamingFormats, facts: FixFacts): string {
  const { count = 1, name, role, what = '', newField, disk, mb: diskMb, port, resources } = facts
  const { field, values = count } = facts // The agents differ in `field`, which takes this many values.
  // The value of `newField` is made up, so the text only says that it is new.
  const requiredByConstraint = String(what)
    .split(', ')
    .filter((one) => !newField || !one.startsWith(`${newField} `))
  const place = PLACE_FIELD.test(String(newField)) && newField
  const features = [
    newField && !place && say(words, 'agent.unused', { field: newField }),
    field && say(words, values === count ? 'agent.own' : 'agent.oneOf', { field, count: values }),
    ...requiredByConstraint,
    disk && say(words, 'agent.disk', { disk, amount: exactSizeText(words, diskMb) }),
    port && say(words, 'agent.port', portParams(words, port)),
    resources && capacityText(words, String(resources)),
  ]
  const shares = Array.from(String(facts['shares'] ?? '').matchAll(/^(\d+):(.+)/gm), ([, agents, value = '']) =>
    say(words, 'agent.share', { count: Number(agents), value }),
  )
  return say(words, 'agent', {
    count,
    shares: shares.length > 0 ? say(words, 'agent.shares', { all: words.list(shares) }) : '',
    name: name ? say(words, 'agent.name', { name }) : '',
    place: place ? say(words, 'agent.place', { field: place }) : '',
    role: role ? say(words, 'agent.role', { role }) : '',
    all: words.series(features.filter(Boolean).map(String)),
  })
}

/** `front=mem:512, search=mem:1024` becomes "Request 512 MB for front and 1 GB for search". */
function requestsText(words: NamingFormats, parts: string): string {
  const requests = Array.from(parts.matchAll(/(.*?)=([\w:;.]+)(?:, |$)/g), ([, name = '', resources = '']) =>
    say(words, 'requestOf', { name, amount: capacityText(words, resources) }),
  )
  return say(words, 'fix.ask', { amount: words.list(requests) })
}

function partText(words: NamingFormats, { does, facts }: FixLabel): string {
  // "Add an empty agent like agent-1" is an ordinary text. Any other new agent is described by a list of features.
  if (does.startsWith('addAgent') && does !== 'addAgentLike') return addedAgentText(words, facts)
  if (does === 'ask' && facts['parts']) return requestsText(words, String(facts['parts']))
  const texts: Readonly<Record<string, Sentence>> = words.sentencesOf('fixes')
  const variant = facts['how']
  const template = texts[`fix.${does}.${variant}`] ?? texts[`fix.${does}`] ?? does
  const ports = facts['port'] && { ports: say(words, 'agent.port', portParams(words, facts['port'])) }
  return words.say(template, { ...factsToParams(words, facts), ...ports })
}

/** These go back to the old definition, so their instances are not called new. */
const ROLLBACKS: ReadonlySet<string> = new Set(['rollBack', 'cancelUpgrade'])

/** "all 3 are running within a second", or "if done at 3 s, all 3 are running at 7.1 s". `now`: the counts at `atMs`. */
export function effectText(words: NamingFormats, fix: Fix, atMs: number, now: InstanceFindings): string {
  const { fromMs, observed, finalService } = fix
  const isNow = fromMs >= Math.floor(atMs)
  const isRollback = [fix, ...(fix.also ?? [])].some(({ does }) => ROLLBACKS.has(does))
  const times = { doneMs: observed?.atMs ?? fix.launchesAtMs, sinceMs: isNow ? fromMs : undefined }
  const result = resultText(words, { finalService, observed, isRollback, ...times }, now)
  if (isNow) return result
  return say(words, fromMs === 0 ? 'fromStart' : 'replays', { from: words.number(fromMs / 1000, 1), result })
}

/** A running upgrade spends kills on its queued instances, so it may stop fewer than the new setting lets the next one. */
function laterUpgradeTexts(words: NamingFormats, fix: Fix): readonly string[] {
  const strategy = [fix, ...(fix.also ?? [])].find(({ does }) => does === 'oldFirst')
  // Without a capacity, the label says that all instances are stopped.
  if (!strategy?.facts['capacity'] || !fix.observed) return []
  const { wanted } = fix.observed
  const count = wanted - Math.ceil(wanted * Number(strategy.facts['capacity']))
  const stoppedNow = fix.price.stops?.count ?? Number(strategy.facts['count'])
  return count > stoppedNow ? [say(words, 'price.stopsLater', { count })] : []
}

/** Names the fix's price, and the apps and batch frameworks that lose tasks to it. Null if it costs nothing. */
export function priceText(words: NamingFormats, fix: Fix): string | null {
  const { harms, reverts, deletes, abandons, safeguards, removes = [], cutOff = 0, old = 0 } = fix.price
  const missing = fix.price.missing - cutOff - old
  const { wanted = Infinity, running = 0 } = fix.observed ?? {}
  const neverUp = Math.min(missing, Math.max(0, wanted - running))
  const { displacesTasksOf: jobs } = fix
  const isVolumeNamed = harms?.some(({ losesVolume }) => losesVolume)
  const texts = [
    ...remainsClauses(words, fix.finalService),
    ...(fix.observed?.assumesKeptPull ? [say(words, 'price.keptPull')] : []),
    ...(reverts ? [say(words, 'price.reverts', { names: words.list(reverts) })] : []),
    ...(deletes ? [say(words, 'price.deletes', { names: words.list(deletes) })] : []),
    ...(abandons ? [say(words, `price.abandons.${abandons}`)] : []),
    ...harmClauses(words, harms),
    ...laterUpgradeTexts(words, fix),
    ...safeguards.filter((one) => one !== 'volumes' || !isVolumeNamed).map((one) => say(words, `price.${one}`)),
    ...removes.map((setting) => say(words, `removes.${setting}`)),
    ...(neverUp > 0 ? [say(words, 'price.missing', { count: neverUp })] : []),
    ...(missing > neverUp ? [say(words, 'price.lostLater', { count: missing - neverUp })] : []),
    ...(jobs.length > 0 ? [say(words, 'displacesTasksOf', { count: jobs.length, names: words.series(jobs) })] : []),
  ]
  return texts.length === 0 ? null : joinClauses(words, texts)
}

/** Joins the non-null texts about one fix into a sentence. At least one text must be non-null. */
export function joinClauses(words: NamingFormats, texts: readonly (string | null)[]): string {
  return texts.filter((text) => text !== null).reduce((one, other) => say(words, 'clauses', { one, other }))
}
