/**
 * Answers to the page's questions (`#model/questions.ts`). Each answer is a generator that runs in small steps, so that the worker
 * handles the page's messages between two of them.
 */
import type { Question, QuestionKind, QuestionMap, Reply, Subject } from '#model/questions.ts'
import { GOAL } from '#model/lesson/goalShape.ts'
import { DEFAULT_END_MS, withEnd } from '#model/scenario/edit.ts'
import { type Issues, read } from '#model/scenario/read.ts'
import type { Role } from '#model/roles.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { MAX_SEEDS_ASKED, type HitFound } from '#model/sweep/answers.ts'
import { readParameters, variantOf } from '#model/sweep/parameters.ts'
import { explain } from '#derive/why/explain.ts'
import { recordAt } from '#model/trace/decode.ts'
import { TraceStore } from '#model/trace/store.ts'
import { chartOf } from '#sim/components/chartOf.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { startRun } from '#sim/simulate.ts'
import { judge } from '#analysis/goal/judge.ts'
import { decisions } from '#derive/decide/decisions.ts'
import { makePredicate, type Predicate } from '#analysis/sweep/predicate.ts'
import { positionOfHit, shrinkingHit, trying, type Hit } from '#analysis/sweep/sweep.ts'
import { searchFixes } from '#analysis/why/fixes.ts'
import { budgetOf } from '#analysis/why/budget.ts'
import { explainLarge } from '#analysis/why/forks.ts'
import { MAX_LOOK_MS } from '#analysis/why/goal.ts'
import { whyAgent, whyFramework } from '#analysis/why/offer.ts'
import { Replay } from '#analysis/why/replay.ts'

/** Work on an answer; it may yield the part of it that is known. */
type Work<T> = Generator<T | void, T>

/** A question as it arrives. Each key is checked before use. */
type Unread = Readonly<Record<string, unknown>>
type Answered<Kind extends QuestionKind> = QuestionMap[Kind]['answer']

/** Maximum number of records of a run that answers a question. */
const MAX_RECORDS = 1_000_000
const EVENTS_PER_STEP = 2000

class Refused extends Error {}

function textOf(question: Unread, key: string): string {
  const value = question[key]
  if (typeof value !== 'string') throw new Refused(`${key}: a text is needed`)
  return value
}

function wholeOf(question: Unread, key: string, otherwise?: number): number {
  const value = question[key] ?? otherwise
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0)
    throw new Refused(`${key}: a whole number from 0 is needed`)
  return value
}

interface Ran {
  readonly scenario: Scenario
  readonly document: ScenarioDocument
  readonly trace: TraceStore
}

function readable(text: string): Pick<Ran, 'scenario' | 'document'> {
  const parsed = parseScenario(text)
  if (!parsed.ok) throw new Refused(parsed.error.map(({ path, message }) => `${path}: ${message}`).join('\n'))
  return { scenario: parsed.value, document: JSON.parse(text) as ScenarioDocument }
}

/** Runs a scenario up to a virtual time and yields after every slice. */
function* ran(text: string, untilMs: number | null): Generator<void, Ran> {
  const { scenario, document } = readable(text)
  const end = scenario.untilMs ?? untilMs ?? DEFAULT_END_MS
  const run = startRun({ ...scenario, untilMs: end }, { budget: MAX_RECORDS })
  const trace = new TraceStore()
  const limit = untilMs ?? end
  for (;;) {
    const before = run.events
    const goesOn = run.advance({ untilMs: limit, events: EVENTS_PER_STEP })
    trace.append(run.takeChunk())
    if (!goesOn || run.events - before < EVENTS_PER_STEP) break
    yield
  }
  return { scenario, document, trace }
}

function subjectOf(question: Unread): Subject {
  const given = question['subject']
  const subject = (typeof given === 'object' && given !== null ? given : {}) as Unread
  if ('framework' in subject) return { framework: textOf(subject, 'framework') }
  return { app: textOf(subject, 'app') }
}

function* fixes(question: Unread): Work<Answered<'fixes'>> {
  const at = wholeOf(question, 'at')
  const subject = subjectOf(question)
  const { document, scenario: whole } = readable(textOf(question, 'text'))
  if (budgetOf(whole).fromMoment) {
    const large = yield* explainLarge(whole, subject, at)
    return yield* searchFixes(document, large.moment, large.explanation, { paused: large.replay })
  }
  const begun = yield* Replay.upTo(document, at, at + MAX_LOOK_MS)
  if (!begun) throw new Refused('the scenario has mistakes')
  const { trace, scenario } = begun.replay
  const ordinal = Math.min(wholeOf(question, 'record', trace.ordinalAt(at)), trace.count - 1)
  const moment = { trace, scenario, ordinal, at }
  return yield* searchFixes(document, moment, explain(moment, subject), { begun })
}

function* offer(question: Unread): Work<Answered<'offer'>> {
  const id = textOf(question, 'offer')
  const { trace } = yield* ran(textOf(question, 'text'), wholeOf(question, 'at'))
  return { framework: whyFramework(trace, id), agent: whyAgent(trace, id) }
}

function predicateOf(question: Unread): Predicate {
  const made = makePredicate(textOf(question, 'find'))
  if (!made.ok) throw new Refused(`find: at ${made.error.at + 1}: ${made.error.message}`)
  return made.value
}

/** The function that makes the question's variant for a seed. */
function variantsOf(question: Unread): (seed: number) => ScenarioDocument {
  const parsed = parseScenario(textOf(question, 'text'))
  if (!parsed.ok) throw new Refused('the scenario has mistakes')
  const document = withEnd(JSON.parse(textOf(question, 'text')) as ScenarioDocument)
  const parameters = readParameters(textOf(question, 'vary'), document)
  if (!parameters.ok) throw new Refused(`vary: at ${parameters.error.at + 1}: ${parameters.error.message}`)
  return (seed) => variantOf(document, seed, parameters.value)
}

function seedsOf(question: Unread): readonly number[] {
  const { seeds } = question
  const isSeed = (seed: unknown): boolean => typeof seed === 'number' && Number.isInteger(seed) && seed >= 0
  if (!Array.isArray(seeds) || seeds.length > MAX_SEEDS_ASKED || !seeds.every(isSeed))
    throw new Refused(`seeds: at most ${MAX_SEEDS_ASKED} whole numbers from 0`)
  return seeds as readonly number[]
}

function foundOf(hit: Hit): HitFound {
  const { seed, likeness, trace, ordinal } = hit
  const head = messageOf(trace, ordinal)
  return {
    seed,
    likeness,
    position: positionOfHit(hit),
    record: recordAt(trace, ordinal),
    body: head < 0 ? null : trace.body(head),
    records: trace.count,
  }
}

/** Ordinal of the `sent` record of a message's record, or -1 if the record is not of a message. */
function messageOf(trace: TraceStore, ordinal: number): number {
  const type = trace.typeOf(ordinal)
  if (type === 'sent') return ordinal
  return type === 'delivered' || type === 'lost' ? (trace.link[ordinal] as number) : -1
}

function* trials(question: Unread): Work<Answered<'trials'>> {
  const predicate = predicateOf(question)
  const variant = variantsOf(question)
  const seeds = seedsOf(question)
  const hits: HitFound[] = []
  let impossible = 0
  for (const seed of seeds) {
    const hit = yield* trying(variant(seed), predicate)
    yield
    if (hit === 'impossible') impossible += 1
    if (typeof hit === 'object') hits.push(foundOf(hit))
  }
  return { tried: seeds.length, impossible, hits }
}

function* shrink(question: Unread): Work<Answered<'shrink'>> {
  const predicate = predicateOf(question)
  const hit = yield* trying(variantsOf(question)(wholeOf(question, 'seed')), predicate)
  if (typeof hit !== 'object') throw new Refused('seed: this run does not show it')
  const small = yield* shrinkingHit(hit, predicate)
  return { document: small.document, hit: foundOf(small) }
}

function* decisionsOfRun(question: Unread): Work<Answered<'decisions'>> {
  const at = question['at'] === undefined ? null : wholeOf(question, 'at')
  const { trace } = yield* ran(textOf(question, 'text'), at)
  return decisions(trace)
}

function* verdict(question: Unread): Work<Answered<'goal'>> {
  const issues: Issues = []
  const goal = read(GOAL, question['goal'], '/goal', issues)
  if (issues[0]) throw new Refused(`${issues[0].path}: ${issues[0].message}`)
  const original = readable(textOf(question, 'original'))
  return yield* judge(goal, original.scenario, readable(textOf(question, 'text')).scenario)
}

function* chart(question: Unread): Work<Answered<'chart'>> {
  const { states, events } = question
  if (!Array.isArray(states) || !Array.isArray(events)) throw new Refused('states, events: lists are needed')
  const role = textOf(question, 'role') as Role
  const framework = question['framework'] === null ? null : textOf(question, 'framework')
  yield
  const seen = { states: states.map(String), events: events.map(String) }
  return chartOf(CLUSTER, { kind: 'chart', of: textOf(question, 'of'), role, framework, ...seen })
}

const ANSWERS: { readonly [Kind in QuestionKind]: (question: Unread) => Work<Answered<Kind>> } = {
  fixes,
  offer,
  trials,
  shrink,
  decisions: decisionsOfRun,
  goal: verdict,
  chart,
}

function work(question: Question): Work<Answered<QuestionKind>> {
  if (!Object.hasOwn(ANSWERS, question.kind)) throw new Refused(`unknown question '${String(question.kind)}'`)
  return ANSWERS[question.kind]({ ...question })
}

interface Asked {
  readonly n: number
  readonly question: Question
  working: Work<Answered<QuestionKind>> | null
}

/** Queue of questions; they are answered one after the other. */
export class Questions {
  private readonly waiting: Asked[] = []
  private readonly nowMs: () => number
  private readonly post: (n: number, reply: Reply) => void
  private readonly postPart: (n: number, answer: unknown) => void

  /** `postPart` gets what is known of an answer while the work on it goes on. */
  constructor(
    nowMs: () => number,
    post: (n: number, reply: Reply) => void,
    postPart: (n: number, answer: unknown) => void = () => undefined,
  ) {
    this.nowMs = nowMs
    this.post = post
    this.postPart = postPart
  }

  ask(n: number, question: Question): void {
    this.waiting.push({ n, question, working: null })
  }

  get busy(): boolean {
    return this.waiting.length > 0
  }

  /** Works on the queue for about `sliceMs`: a step that has begun is completed. */
  work(sliceMs: number): void {
    const started = this.nowMs()
    while (this.waiting.length > 0 && this.nowMs() - started < sliceMs) this.step(this.waiting[0] as Asked)
  }

  private step(asked: Asked): void {
    try {
      asked.working ??= work(asked.question)
      const { done, value } = asked.working.next()
      if (done === true) this.answer(asked, { ok: true, answer: value })
      else if (value !== undefined) this.postPart(asked.n, value)
    } catch (error) {
      this.answer(asked, { ok: false, answer: error instanceof Error ? error.message : String(error) })
    }
  }

  private answer(asked: Asked, reply: Reply): void {
    this.waiting.shift()
    this.post(asked.n, reply)
  }
}
