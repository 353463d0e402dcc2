/**
 * Answers to the page's questions (`#model/questions.ts`). Each answer is a generator that runs in small steps, so that
 * the worker handles the page's messages between two steps.
 */
import '#model/errors/reporting.ts'
import type { Question, QuestionKind, QuestionMap, Reply } from '#model/questions.ts'
import type { Subject } from '#model/explanation.ts'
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
import { positionOfHit, shrinkHit, runTrial, type Hit } from '#analysis/sweep/sweep.ts'
import { searchFixes } from '#analysis/why/fixes.ts'
import { budgetOf } from '#analysis/why/budget.ts'
import { explainLarge } from '#analysis/why/forks.ts'
import { MAX_LOOK_MS } from '#analysis/why/goal.ts'
import { whyAgent, whyFramework } from '#analysis/why/offer.ts'
import { Replay } from '#analysis/why/replay.ts'

/** A computation in steps. It may yield partial answers, and returns the complete one. */
type Steps<T> = Generator<T | void, T>

/** A question as it arrives. Each key is checked before use. `text` is the scenario's JSON, `at` a virtual time. */
type RawQuestion = Readonly<Record<string, unknown>>
type AnswerTo<Kind extends QuestionKind> = QuestionMap[Kind]['answer']

/** Maximum number of records of a run that answers a question. */
const MAX_RECORDS = 1_000_000
const EVENTS_PER_STEP = 2000

class InvalidQuestion extends Error {}

function textOf(question: RawQuestion, key: string): string {
  const value = question[key]
  if (typeof value !== 'string') throw new InvalidQuestion(`${key}: a text is needed`)
  return value
}

function integerOf(question: RawQuestion, key: string, otherwise?: number): number {
  const value = question[key] ?? otherwise
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0)
    throw new InvalidQuestion(`${key}: a whole number from 0 is needed`)
  return value
}

interface SimulatedRun {
  readonly scenario: Scenario
  readonly document: ScenarioDocument
  readonly trace: TraceStore
}

function parseOrThrow(text: string): Pick<SimulatedRun, 'scenario' | 'document'> {
  const parsed = parseScenario(text)
  if (!parsed.ok) throw new InvalidQuestion(parsed.error.map(({ path, message }) => `${path}: ${message}`).join('\n'))
  return { scenario: parsed.value, document: JSON.parse(text) as ScenarioDocument }
}

/** Runs a scenario up to a virtual time, or else to its end, and yields after every slice. */
function* simulateUntil(text: string, untilMs: number | null): Generator<void, SimulatedRun> {
  const { scenario, document } = parseOrThrow(text)
  // The scenario's own end is part of the run, so it stays; `untilMs` only says where to stop simulating.
  const end = scenario.untilMs ?? untilMs ?? DEFAULT_END_MS
  const run = startRun({ ...scenario, untilMs: end }, { budget: MAX_RECORDS })
  const trace = new TraceStore()
  for (;;) {
    const before = run.events
    const canContinue = run.advance({ untilMs: untilMs ?? end, events: EVENTS_PER_STEP })
    trace.append(run.takeChunk())
    if (!canContinue || run.events - before < EVENTS_PER_STEP) break
    yield
  }
  return { scenario, document, trace }
}

function subjectOf(question: RawQuestion): Subject {
  const given = question['subject']
  const subject = (typeof given === 'object' && given !== null ? given : {}) as RawQuestion
  if ('framework' in subject) return { framework: textOf(subject, 'framework') }
  return { app: textOf(subject, 'app') }
}

/** Which changes would help the waiting app or framework? `record` is the index of the trace record at the cursor. */
function* answerFixes(question: RawQuestion): Steps<AnswerTo<'fixes'>> {
  const at = integerOf(question, 'at')
  const subject = subjectOf(question)
  const { document, scenario: parsedScenario } = parseOrThrow(textOf(question, 'text'))
  // A large cluster is too slow to rerun for each candidate fix, so its fixes are tried from the paused moment.
  if (budgetOf(parsedScenario).fromMoment) {
    const large = yield* explainLarge(parsedScenario, subject, at)
    return yield* searchFixes(document, large.moment, large.explanation, { paused: large.replay })
  }
  // The run pauses at `at`. Trials of fixes may continue it for at most `MAX_LOOK_MS`.
  const pausedRun = yield* Replay.runToQuestion(document, at, at + MAX_LOOK_MS)
  if (!pausedRun) throw new InvalidQuestion('the scenario has mistakes')
  const { trace, scenario } = pausedRun.replay
  const ordinal = Math.min(integerOf(question, 'record', trace.ordinalAt(at)), trace.count - 1)
  const moment = { trace, scenario, ordinal, at }
  return yield* searchFixes(document, moment, explain(moment, subject), { runAtQuestion: pausedRun })
}

/** Why did an offer go to this framework, and why was it for this agent? */
function* answerOffer(question: RawQuestion): Steps<AnswerTo<'offer'>> {
  const id = textOf(question, 'offer')
  const { trace } = yield* simulateUntil(textOf(question, 'text'), integerOf(question, 'at'))
  return { framework: whyFramework(trace, id), agent: whyAgent(trace, id) }
}

/** `find` is the condition that a wanted run satisfies. */
function predicateOf(question: RawQuestion): Predicate {
  const compiled = makePredicate(textOf(question, 'find'))
  if (!compiled.ok) throw new InvalidQuestion(`find: at ${compiled.error.at + 1}: ${compiled.error.message}`)
  return compiled.value
}

/** Returns a function that makes the scenario for a seed, with the parameters named in `vary` drawn from that seed. */
function variantsOf(question: RawQuestion): (seed: number) => ScenarioDocument {
  const parsed = parseScenario(textOf(question, 'text'))
  if (!parsed.ok) throw new InvalidQuestion('the scenario has mistakes')
  const document = withEnd(JSON.parse(textOf(question, 'text')) as ScenarioDocument)
  const parameters = readParameters(textOf(question, 'vary'), document)
  if (!parameters.ok) throw new InvalidQuestion(`vary: at ${parameters.error.at + 1}: ${parameters.error.message}`)
  return (seed) => variantOf(document, seed, parameters.value)
}

function seedsOf(question: RawQuestion): readonly number[] {
  const { seeds } = question
  const isSeed = (seed: unknown): boolean => typeof seed === 'number' && Number.isInteger(seed) && seed >= 0
  if (!Array.isArray(seeds) || seeds.length > MAX_SEEDS_ASKED || !seeds.every(isSeed))
    throw new InvalidQuestion(`seeds: at most ${MAX_SEEDS_ASKED} whole numbers from 0`)
  return seeds as readonly number[]
}

function toHitFound(hit: Hit): HitFound {
  const { seed, groupKey, trace, ordinal } = hit
  const sentOrdinal = sentOrdinalOf(trace, ordinal)
  return {
    seed,
    // Hits that are alike are shown as one group.
    likeness: groupKey,
    position: positionOfHit(hit),
    record: recordAt(trace, ordinal),
    body: sentOrdinal < 0 ? null : trace.body(sentOrdinal),
    records: trace.count,
  }
}

/** Ordinal of the `sent` record of a message's record, or -1 if the record is not of a message. */
function sentOrdinalOf(trace: TraceStore, ordinal: number): number {
  const type = trace.typeOf(ordinal)
  if (type === 'sent') return ordinal
  return type === 'delivered' || type === 'lost' ? (trace.link[ordinal] as number) : -1
}

/** Runs each seed. A hit is a run that satisfies the predicate; `impossible` counts invalid scenarios. */
function* answerTrials(question: RawQuestion): Steps<AnswerTo<'trials'>> {
  const predicate = predicateOf(question)
  const variant = variantsOf(question)
  const seeds = seedsOf(question)
  const hits: HitFound[] = []
  let impossible = 0
  for (const seed of seeds) {
    const hit = yield* runTrial(variant(seed), predicate)
    yield
    if (hit === 'impossible') impossible += 1
    if (typeof hit === 'object') hits.push(toHitFound(hit))
  }
  return { tried: seeds.length, impossible, hits }
}

/** Which smaller scenario still satisfies the predicate that this seed's run satisfies? */
function* answerShrink(question: RawQuestion): Steps<AnswerTo<'shrink'>> {
  const predicate = predicateOf(question)
  const hit = yield* runTrial(variantsOf(question)(integerOf(question, 'seed')), predicate)
  if (typeof hit !== 'object') throw new InvalidQuestion('seed: this run does not show it')
  const shrunk = yield* shrinkHit(hit, predicate)
  return { document: shrunk.document, hit: toHitFound(shrunk) }
}

/** Which decisions about offers does the run contain? */
function* answerDecisions(question: RawQuestion): Steps<AnswerTo<'decisions'>> {
  const at = question['at'] === undefined ? null : integerOf(question, 'at')
  const { trace } = yield* simulateUntil(textOf(question, 'text'), at)
  return decisions(trace)
}

/** Does the learner's scenario, an edit of `original`, reach the goal of an exercise? */
function* answerGoal(question: RawQuestion): Steps<AnswerTo<'goal'>> {
  const issues: Issues = []
  const goal = read(GOAL, question['goal'], '/goal', issues)
  if (issues[0]) throw new InvalidQuestion(`${issues[0].path}: ${issues[0].message}`)
  const original = parseOrThrow(textOf(question, 'original'))
  return yield* judge(goal, original.scenario, parseOrThrow(textOf(question, 'text')).scenario)
}

/** What is the state chart of the machine with the id `of`? `states` and `events` are those seen in the trace. */
function* answerChart(question: RawQuestion): Steps<AnswerTo<'chart'>> {
  const { states, events } = question
  if (!Array.isArray(states) || !Array.isArray(events)) throw new InvalidQuestion('states, events: lists are needed')
  const role = textOf(question, 'role') as Role
  const framework = question['framework'] === null ? null : textOf(question, 'framework')
  yield
  const seen = { states: states.map(String), events: events.map(String) }
  return chartOf(CLUSTER, { kind: 'chart', of: textOf(question, 'of'), role, framework, ...seen })
}

const ANSWERS: { readonly [Kind in QuestionKind]: (question: RawQuestion) => Steps<AnswerTo<Kind>> } = {
  fixes: answerFixes,
  offer: answerOffer,
  trials: answerTrials,
  shrink: answerShrink,
  decisions: answerDecisions,
  goal: answerGoal,
  chart: answerChart,
}

function startAnswer(question: Question): Steps<AnswerTo<QuestionKind>> {
  if (!Object.hasOwn(ANSWERS, question.kind)) throw new InvalidQuestion(`unknown question '${String(question.kind)}'`)
  return ANSWERS[question.kind]({ ...question })
}

interface QueuedQuestion {
  readonly n: number
  readonly question: Question
  steps: Steps<AnswerTo<QuestionKind>> | null
}

/** Queue of questions; they are answered one after the other. */
export class Questions {
  private readonly waiting: QueuedQuestion[] = []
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
    this.waiting.push({ n, question, steps: null })
  }

  get busy(): boolean {
    return this.waiting.length > 0
  }

  /** Works on the queue for about `sliceMs`: a step that has begun is completed. */
  work(sliceMs: number): void {
    const started = this.nowMs()
    while (this.waiting.length > 0 && this.nowMs() - started < sliceMs) this.step(this.waiting[0] as QueuedQuestion)
  }

  private step(queued: QueuedQuestion): void {
    try {
      queued.steps ??= startAnswer(queued.question)
      const { done, value } = queued.steps.next()
      if (done === true) this.answer(queued, { ok: true, answer: value })
      else if (value !== undefined) this.postPart(queued.n, value)
    } catch (error) {
      this.answer(queued, { ok: false, answer: error instanceof Error ? error.message : String(error) })
    }
  }

  private answer(queued: QueuedQuestion, reply: Reply): void {
    this.waiting.shift()
    this.post(queued.n, reply)
  }
}
