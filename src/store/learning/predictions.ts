/**
 * Questions to a learner about decisions of the current run. The worker finds the decisions and their answers
 * (analysis/grade); this module schedules them: each is asked once, similar ones are limited, and wrongly answered ones
 * are repeated after a few others.
 */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import type { App } from '../app.ts'
import { currentBranch } from '../session/session.ts'

type Params = Readonly<Record<string, string | number | readonly string[]>>

export interface Decision {
  readonly id: string
  /** `reason`: asks for the reason of a decline. */
  readonly kind: 'framework' | 'answer' | 'reason' | 'agent' | 'message'
  /** The run stops before this record. */
  readonly ordinal: number
  readonly question: { readonly key: string; readonly params: Params }
  readonly options: readonly string[]
  readonly right: string
  readonly why: { readonly key: string; readonly params: Params }
}

/** Limit for questions of one kind with the same answer. */
const ALIKE = 2
/** Number of other questions before a wrongly answered one is repeated. */
const RETURNS_AFTER = 2
/** Virtual ms after the cursor that are searched for decisions. */
const AHEAD_MS = 60_000

/** Answer to a `reason` question if no task was waiting for an offer. */
export const NOTHING_WAITED = 'nothing'
/** Number of wrong options in a `reason` question. */
const OTHER_REASONS = 3

/**
 * Adds a `reason` question after each decline. The right answer is the first failed check, or that no task was waiting.
 */
export function withReasons(decisions: readonly Decision[]): readonly Decision[] {
  return decisions.flatMap((decision): Decision[] => {
    const { kind, right, why, question, ordinal } = decision
    if (kind !== 'answer' || right !== 'decline') return [decision]
    const reason = String(why.params['reason'] ?? '') || NOTHING_WAITED
    // Rotated by the ordinal, so that the wrong options vary.
    const turned = NO_MATCH_REASONS.map(
      (_, k) => NO_MATCH_REASONS[(k + ordinal) % NO_MATCH_REASONS.length] as (typeof NO_MATCH_REASONS)[number],
    )
    const others = turned.filter((other) => other !== reason).slice(0, OTHER_REASONS)
    const options = [...NO_MATCH_REASONS.filter((one) => one === reason || others.includes(one)), NOTHING_WAITED]
    const id = decision.id.replace(/^answer/, 'reason')
    return [
      decision,
      { ...decision, id, kind: 'reason', question: { ...question, key: 'predict.why' }, options, right: reason },
    ]
  })
}

/** Hash of a document, under which its missed questions are stored. FNV-1a, 32 bits; not for secrets. */
export function scenarioKey(document: ScenarioDocument): string {
  let hash = 0x811c9dc5
  for (const letter of printScenario(document)) hash = Math.imul(hash ^ (letter.codePointAt(0) as number), 0x01000193)
  return (hash >>> 0).toString(36)
}

function alike({ kind, question, right }: Decision): string {
  const { framework = '', name = '' } = question.params
  return `${kind} ${String(framework)} ${String(name)} ${right}`
}

/** Removes questions of the same kind and answer beyond the limit. */
export function varied(decisions: readonly Decision[]): readonly Decision[] {
  const counts = new Map<string, number>()
  return decisions.filter((decision) => {
    const key = alike(decision)
    const count = (counts.get(key) ?? 0) + 1
    counts.set(key, count)
    return count <= ALIKE
  })
}

/** Keeps track of the questions asked and of those to repeat. */
export class Asking {
  private readonly put = new Set<string>()
  private readonly missed: { readonly decision: Decision; due: number }[] = []

  /** The next unasked question after a record, or a missed one that is due. */
  next(decisions: readonly Decision[], ordinal: number): Decision | null {
    const due = this.missed.findIndex((missed) => missed.due <= 0)
    if (due >= 0) return (this.missed.splice(due, 1)[0] as (typeof this.missed)[number]).decision
    const next = decisions.find((decision) => decision.ordinal > ordinal && !this.put.has(decision.id))
    if (next) return next
    return this.missed.shift()?.decision ?? null
  }

  /** The first unasked question between two records, checked while playing; or null. */
  between(decisions: readonly Decision[], from: number, to: number): Decision | null {
    return decisions.find(({ id, ordinal }) => ordinal > from && ordinal <= to && !this.put.has(id)) ?? null
  }

  /** Schedules questions that were missed on an earlier visit. */
  recall(decisions: readonly Decision[], ids: readonly string[]): void {
    for (const decision of decisions) {
      if (!ids.includes(decision.id) || this.put.has(decision.id)) continue
      this.put.add(decision.id)
      this.missed.push({ decision, due: RETURNS_AFTER })
    }
  }

  wasPut(decision: Decision): boolean {
    return this.put.has(decision.id)
  }

  /** Records an answer and returns whether it was right; a wrongly answered question is scheduled again. */
  answered(decision: Decision, answer: string): boolean {
    this.put.add(decision.id)
    for (const missed of this.missed) missed.due -= 1
    const right = answer === decision.right
    if (!right) this.missed.push({ decision, due: RETURNS_AFTER })
    return right
  }
}

/** Decisions of the current run, from its start to a minute after the cursor. */
export async function allDecisionsOf(app: App): Promise<readonly Decision[]> {
  const session = app.store.getState()
  const { document } = currentBranch(session)
  const at = Math.floor(session.cursor.at) + AHEAD_MS
  const reply = await app.client.ask({ kind: 'decisions', text: printScenario(document), at })
  return reply.ok ? reply.answer : []
}

/** Questions about the current run. */
export async function decisionsOf(app: App): Promise<readonly Decision[]> {
  return varied(withReasons(await allDecisionsOf(app)))
}
