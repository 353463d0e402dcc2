import { beforeAll, describe, expect, it } from 'vitest'
import { castOf, LaneBook } from '#derive/diagram/lanes.ts'
import { lessonPlaces, lessonProgress } from '#derive/lessons/lessonProgress.ts'
import { diagramModel } from '#derive/diagram/model.ts'
import { shownSubject, stopOf } from '#derive/lessons/lessonSubject.ts'
import { termsOfSteps } from '#derive/lessons/lessonTerms.ts'
import { DEFAULT_VIEW } from '#derive/view.ts'
import type { Lesson } from '#model/lesson.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { withAction } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { recordAt } from '#model/trace/decode.ts'
import { TraceStore } from '#model/trace/store.ts'
import { simulate } from '#sim/simulate.ts'
import { TERMS } from '../glossary/terms.ts'
import { LESSONS, loadLessons } from './index.ts'
import { NOTES } from './notes/index.ts'
import { QUESTIONS } from './questions.ts'

const lessons = await loadLessons()

/**
 * Time limits, tried in order, between the last action and a lesson's next event: a partition is detected after 90
 * s.
 */
const PATIENCE_MS = [12_000, 45_000, 100_000]

function traceOf(document: ScenarioDocument, untilMs: number): TraceStore {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return simulate(parsed.value, { untilMs }).trace
}

/** Runs a document until a step begins, or up to the last time limit if it never does. */
function traceTo(lesson: Lesson, document: ScenarioDocument, step: number, from: number): TraceStore {
  let trace = new TraceStore()
  for (const patience of PATIENCE_MS) {
    trace = traceOf(document, from + patience)
    if (lessonPlaces(lesson, trace)[step]?.begins !== null) break
  }
  return trace
}

function modelOf(lesson: Lesson, trace: TraceStore, step = 0) {
  const depth = lesson.steps.slice(0, step + 1).findLast((one) => one.depth)?.depth ?? 1
  const parsed = parseScenario(lesson.scenario)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return diagramModel(trace, parsed.value, { ...DEFAULT_VIEW, depth, ...lesson.view })
}

interface Played {
  readonly trace: TraceStore
  /** Steps whose goal was reached by the learner's action, and not before it. */
  readonly acted: readonly number[]
}

/** Plays a lesson as a learner does: moves to the step's record, performs the solution, and continues. */
function played(lesson: Lesson): Played {
  let document = lesson.scenario
  let [from, trace] = [0, new TraceStore()]
  const acted: number[] = []
  lesson.steps.forEach(({ goal }, step) => {
    const known = lessonPlaces(lesson, trace)[step]?.begins ?? null
    if (known === null || trace.count === 0) trace = traceTo(lesson, document, step, from)
    const place = lessonPlaces(lesson, trace)[step]
    const begins = place?.begins ?? null
    if (begins === null || place === undefined) throw new Error(`step ${step} never begins`)
    from = begins < 0 ? 0 : (trace.at[begins] as number)
    if (!goal) return
    if (place.reached !== null) throw new Error(`the goal of step ${step} is reached by itself`)
    document = withAction(document, { ...goal.solution, atMs: Math.floor(from) + 1 } as Action)
    trace = traceTo(lesson, document, step + 1, from)
    acted.push(step)
  })
  return { trace, acted }
}

describe.each(lessons)('lesson $id', (lesson) => {
  let { trace, acted }: Played = { trace: new TraceStore(), acted: [] }
  beforeAll(() => {
    ;({ trace, acted } = played(lesson))
  })

  it('plays to its end: each step begins after the previous one, and each solution reaches its goal', () => {
    const order = lessonPlaces(lesson, trace).flatMap(({ begins, reached }, step) =>
      lesson.steps[step]?.goal ? [begins, reached] : [begins],
    )
    expect(order).not.toContain(null)
    expect(order).toEqual([...order].sort((a, b) => (a as number) - (b as number)))
    expect(new Set(order).size).toBe(order.length)
    expect(acted).toEqual(lesson.steps.flatMap(({ goal }, step) => (goal ? [step] : [])))
  })

  it('can be finished with Next alone once the goals are reached', () => {
    let ordinal = -1
    for (let presses = 0; ; presses += 1) {
      const { step, next } = lessonProgress(lesson, trace, ordinal)
      if (next === null) {
        expect(step).toBe(lesson.steps.length - 1)
        break
      }
      expect(presses).toBeLessThan(2 * lesson.steps.length)
      expect(next).toBeGreaterThan(ordinal)
      ordinal = next
    }
  })

  it('has all texts in both languages, and begins at the start', () => {
    const words = [lesson.title, lesson.summary].concat(
      lesson.steps.flatMap(({ headline, text, goal }) => [headline, text, ...(goal ? [goal.text, goal.hint] : [])]),
    )
    for (const { en, zh } of words) {
      expect(en).toMatch(/[A-Za-z]{2}/)
      expect(en).not.toMatch(/\p{Script=Han}/u)
      expect(zh).toMatch(/\p{Script=Han}/u)
    }
    expect(lesson.steps.map(({ on }) => on === null).indexOf(true)).toBe(0)
    expect(lesson.steps.slice(1).every(({ on }) => on !== null)).toBe(true)
  })

  it("has a presenter's note for every step, and questions with answers, in both languages", async () => {
    const notes = (await NOTES[lesson.id]?.()) ?? []
    expect(notes, 'a note for each step, in lessons/notes').toHaveLength(lesson.steps.length)
    const questions = QUESTIONS[lesson.id] ?? []
    expect(questions.length, 'three questions, in lessons/questions.ts').toBeGreaterThanOrEqual(3)
    for (const { en, zh } of [...notes, ...questions.flatMap(({ ask, answer }) => [ask, answer])]) {
      expect(en).toMatch(/[A-Za-z]{2}/)
      expect(en).not.toMatch(/\p{Script=Han}/u)
      expect(zh).toMatch(/\p{Script=Han}/u)
    }
  })

  it('hides and folds only existing lanes, and none that its events need', () => {
    const { hidden = [], folded = {} } = lesson.view ?? {}
    const parsed = parseScenario(lesson.scenario)
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
    const depth = lesson.steps[0]?.depth ?? 1
    const unfolded = new LaneBook(castOf(parsed.value), { ...DEFAULT_VIEW, depth })
    expect(unfolded.lanes.map(({ id }) => id)).toEqual(expect.arrayContaining([...hidden]))
    expect(unfolded.lanes.map(({ group }) => group)).toEqual(expect.arrayContaining(Object.keys(folded)))
    const book = new LaneBook(castOf(parsed.value), { ...DEFAULT_VIEW, depth, hidden, folded })
    for (const { begins } of lessonPlaces(lesson, trace)) {
      if (begins === null || begins < 0 || !['sent', 'delivered', 'lost'].includes(trace.typeOf(begins))) continue
      const { from, to } = recordAt(trace, begins) as { readonly from: string; readonly to: string }
      const [one, other] = [book.laneOf(from), book.laneOf(to)]
      expect([one.hidden, other.hidden, one.id === other.id], `${from} to ${to}`).toEqual([false, false, false])
    }
  })

  it('opens before its second step, and draws the message at which a step begins, or its cause', () => {
    expect(stopOf(lesson, trace, 0) ?? Infinity).toBeLessThan(stopOf(lesson, trace, 1) ?? -1)
    for (const [step, { headline, subject }] of lesson.steps.entries()) {
      const stop = stopOf(lesson, trace, step) ?? -1
      if (subject || stop < 0 || !['sent', 'delivered', 'lost'].includes(trace.typeOf(stop))) continue
      expect.soft(shownSubject(modelOf(lesson, trace, step), stop), headline.en).toHaveProperty('sent')
    }
  })

  it('ends in free play', () => {
    expect(lesson.steps.at(-1)).not.toHaveProperty('goal')
    expect(lesson.steps.at(-1)?.text.en).toMatch(/free play|play freely/i)
  })
})

describe('the lessons', () => {
  it('are listed under their own ids', () => {
    expect(LESSONS.map(({ id }) => id)).toEqual(lessons.map(({ id }) => id))
    expect(new Set(lessons.map(({ id }) => id)).size).toBe(LESSONS.length)
  })

  it('have their number in the title of their scenario', () => {
    for (const [n, { id, scenario }] of lessons.entries()) {
      const { en, zh } = scenario.title as { readonly en: string; readonly zh: string }
      expect([en, zh], id).toEqual([
        expect.stringMatching(`^Lesson ${n + 1}: `),
        expect.stringMatching(`^第 ${n + 1} 课：`),
      ])
    }
  })

  // Source: docs/reference/mesos.md#misconceptions.
  it.each([
    [1, 'the scheduler asks for resources', 'twelve-steps'],
    [2, 'the scheduler tells the agent to run the task', 'twelve-steps'],
    [3, 'an offer is free until it is accepted', 'why-waiting'],
    [4, 'declining is free and immediate', 'saying-no'],
    [5, 'DRF hands out task-sized slices', 'who-is-next'],
    [6, 'the scheduler acknowledges to the executor', 'two-acknowledgements'],
    [7, 'resources are freed when the scheduler acknowledges', 'two-acknowledgements'],
    [8, 'messages are reliable', 'two-acknowledgements'],
    [9, 'lost means dead', 'lost-and-found'],
    [10, 'a crash of the master or of the scheduler kills the apps', 'crashes'],
  ])('correct misconception %i, that %s, in %s, and its notes name the step', async (n, _, id) => {
    expect(lessons.filter(({ faces }) => faces.includes(n)).map((lesson) => lesson.id)).toEqual([id])
    const notes = (await NOTES[id]?.()) ?? []
    expect(notes.filter(({ en }) => en.startsWith(`Wrong idea ${n}:`))).toHaveLength(1)
    expect(notes.filter(({ zh }) => zh.startsWith(`错误想法 ${n}：`))).toHaveLength(1)
  })

  it('explain terms at their first use', () => {
    const [first, no, drf, quota, acks, executors] = lessons.map((lesson) => termsOfSteps(lesson, TERMS, 'en'))
    const ids = (steps: typeof first): readonly string[] => (steps ?? []).flat().map(({ id }) => id)
    expect(ids(first).slice(0, 8)).toEqual(
      expect.arrayContaining(['agent', 'client', 'executor', 'master', 'scheduler']),
    )
    expect(first?.[2]?.map(({ id }) => id)).toEqual(['allocator', 'offer'])
    expect(ids(first)).toEqual(expect.arrayContaining(['accept', 'decline', 'filter', 'framework', 'status', 'task']))
    expect(ids(no)).toEqual(expect.arrayContaining(['filter', 'revive', 'suppress']))
    expect(ids(drf)).toEqual(expect.arrayContaining(['share', 'role']))
    expect(ids(quota)).toEqual(expect.arrayContaining(['drf', 'quota', 'role']))
    expect(ids(acks)).toEqual(expect.arrayContaining(['acknowledgement']))
    expect(ids(executors)).toEqual(expect.arrayContaining(['group', 'grace']))
    for (const lesson of lessons) expect(ids(termsOfSteps(lesson, TERMS, 'zh')).length).toBeGreaterThan(4)
  })
})

describe('lesson bcs-process', () => {
  it('stops at every method of the interfaces Executor and Manager, and the arrow has its name', () => {
    const lesson = lessons.find(({ id }) => id === 'bcs-process') as Lesson
    const { trace } = played(lesson)
    const model = modelOf(lesson, trace)
    const calls = lesson.steps.flatMap(({ headline }, step) => {
      const shown = shownSubject(model, stopOf(lesson, trace, step) ?? -1)
      return 'sent' in shown && model.looks.withState(shown.sent).call === headline.en ? [headline.en] : []
    })
    expect(calls.join(' ')).toBe(
      'LaunchTaskgroup CreateProcess InspectProcessStatus AckTaskStatusMessage HeartBeat ReloadTasks RestartTasks Shutdown StopProcess DeleteProcess',
    )
  })
})

describe('lesson 1', () => {
  const said = (lang: 'en' | 'zh') =>
    (lessons[0] as Lesson).steps
      .flatMap(({ headline, text, goal }) => [headline, text, ...(goal ? [goal.text, goal.hint] : [])])
      .map((words) => words[lang])
      .join(' ')

  it('uses at most 1,200 words in each language', () => {
    const count = (lang: 'en' | 'zh') =>
      [...new Intl.Segmenter(lang, { granularity: 'word' }).segment(said(lang))].filter(({ isWordLike }) => isWordLike)
        .length
    expect(count('en')).toBeGreaterThan(500)
    expect(count('en')).toBeLessThanOrEqual(1200)
    expect(count('zh')).toBeGreaterThan(400)
    expect(count('zh')).toBeLessThanOrEqual(1200)
  })
})
