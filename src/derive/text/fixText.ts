/** Describes a fix that `analysis/why` found for a waiting app: what it changes, when it acts, and who loses tasks. */
import { FIXES_TEXTS } from '#content/locales/features/fixes.ts'
import type { Params, Sentence } from '#content/locales/words.ts'
import { FIX_KINDS, type Fix, type FixFacts, type FixLabel, FIX_WITH_ADDED_AGENT } from '#model/fixes.ts'
import type { NamingFormats } from './whyText.ts'
import { sizeText } from './amounts.ts'
import { factsToParams, capacityText } from './factText.ts'

type Key = keyof (typeof FIXES_TEXTS)['en']

/** Joins the label of a fix's first part (`does`, `facts`) and those of its further parts (`also`) by “and”. */
export function fixText(words: NamingFormats, { does, facts, also }: FixLabel): string {
  // If a further part adds an agent, `does` may name both: `raiseAndAdd`, whose first part is `raiseLimit`.
  const firstKind = FIX_KINDS.find((kind) => FIX_WITH_ADDED_AGENT[kind] === does)
  // A label restored from the user's saved work may lack `also`; the added agent then gets a generic text.
  const furtherParts = also?.map((part) => partText(words, part)) ?? (firstKind ? [say(words, 'anotherAgent')] : [])
  return furtherParts.reduce(
    (one, other) => say(words, 'and', { one, other: other.charAt(0).toLowerCase() + other.slice(1) }),
    partText(words, { does: firstKind ?? does, facts }),
  )
}

function say(words: NamingFormats, key: Key, params: Params = {}): string {
  return words.say(FIXES_TEXTS[words.lang][key], params)
}

/** Label of a fix that adds agents: their number, name, role and resources. */
function agentText(words: NamingFormats, { count = 1, name, role, what, disk, mb, port, resources }: FixFacts): string {
  const features = [
    what, // What a constraint of the app asks for.
    disk && say(words, 'agent.disk', { disk, amount: sizeText(words, Number(mb), { exact: true }) }),
    port && say(words, 'agent.port', { port }),
    resources && capacityText(words, String(resources)),
  ]
  return say(words, 'agent', {
    count,
    name: name ? say(words, 'agent.name', { name }) : '',
    role: role ? say(words, 'agent.role', { role }) : '',
    all: words.series(features.filter(Boolean).map(String)),
  })
}

/** `does` is the kind of fix. Some kinds have a text for each variant (`how`). */
function partText(words: NamingFormats, { does, facts }: FixLabel): string {
  if (does.startsWith('addAgent') && does !== 'addAgentLike') return agentText(words, facts)
  const texts: Readonly<Record<string, Sentence>> = FIXES_TEXTS[words.lang]
  return words.say(texts[`fix.${does}.${facts['how']}`] ?? texts[`fix.${does}`] ?? does, factsToParams(words, facts))
}

/** Says whether the fix applies at `atMs`, the time that the user asked about, or reruns from an earlier time. */
export function timingText(words: NamingFormats, { fromMs }: Fix, atMs: number): string {
  if (fromMs >= Math.floor(atMs)) return say(words, 'now')
  return fromMs === 0 ? say(words, 'fromStart') : say(words, 'replays', { from: words.number(fromMs / 1000, 1) })
}

export function launchText(words: NamingFormats, { launchesAtMs }: Fix, atMs: number): string {
  return say(words, launchesAtMs < atMs ? 'wouldHaveRun' : 'runs', { at: words.number(launchesAtMs / 1000, 1) })
}

/** Names the apps and frameworks that lose tasks because of the fix; null if there are none. */
export function displacesText(words: NamingFormats, fix: Fix): string | null {
  const texts = (['displaces', 'displacesTasksOf'] as const)
    .filter((key) => fix[key].length > 0)
    .map((key) => say(words, key, { count: fix[key].length, names: words.series(fix[key]) }))
  return texts.length === 0 ? null : joinClauses(words, texts)
}

/** Joins the non-null texts about one fix into a sentence. At least one text must be non-null. */
export function joinClauses(words: NamingFormats, texts: readonly (string | null)[]): string {
  return texts.filter((text) => text !== null).reduce((one, other) => say(words, 'clauses', { one, other }))
}
