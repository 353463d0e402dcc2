import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { TERMS } from '#content/glossary/terms.ts'
import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { diagramModelOf } from '#views/diagram/diagram.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt, troubledComponentsUntil, workloadsUntil } from '#facts/history/steps.ts'
import { lessonProgress } from '#features/lessons/views/lessonProgress.ts'
import {
  diagramSubjects,
  machineOfSubject,
  type DisplayedRun,
  rowAt,
  timelineTargets,
} from '#views/subjects/lessonSubject.ts'
import { taskOfSubjects } from '#features/lessons/views/subjectTask.ts'
import { termsOfParts } from '#features/lessons/facts/lessonTerms.ts'
import { displayedAnswers, judgingPart, scoredParts } from '#features/lessons/facts/questions.ts'
import { matchesRecord } from '#views/subjects/recordPattern.ts'
import { laneFacts } from '#views/panels/laneFacts.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { diagnose } from '#facts/why/explain.ts'
import { agentsAt } from '#facts/trace/seriesIndex.ts'
import { partTextFormatter } from '#features/lessons/views/placeholders.ts'
import { simulateLesson, type LessonRun } from '#features/lessons/store/learning/lessonRun.ts'
import { type HasSubjects, type Lesson, subjectsOf } from '#model/lesson/document.ts'
import { viewOfPart } from '#model/lesson/lessonView.ts'
import { parseLesson } from '#model/lesson/parse.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { withAction } from '#model/scenario/edit.ts'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { CHALLENGES } from '../gallery/lessons.ts'
import { CLAIMS, evidenceOf } from './claims.fixture.ts'
import { arrived, taskStateSeenBy } from './events.ts'
import { COURSE, DEMO_ID, LESSONS, loadLessons } from './index.ts'
import { outcomeOf, played, scenarioOf, traceOf } from './runs.fixture.ts'
import { TOPICS } from './topics.ts'

const lessons = await loadLessons()

const ENGLISH = makeWords('en', await loadDictionary('en'))

function shownAt(lesson: Lesson, { trace, partPositions: places, document }: LessonRun, part: number): DisplayedRun {
  const [scenario, view] = [scenarioOf(document), { ...DEFAULT_VIEW, ...viewOfPart(lesson, part) }]
  const model = diagramModelOf(trace, scenario, view, ENGLISH)
  return { trace, scenario, model, cursor: places[part].stop.ordinal, isOverview: view.figure === 'overview' }
}

function textsOf(lesson: Lesson) {
  const { title, subtitle, summary, parts, takeaways, review = [] } = lesson
  const questions = [...parts.flatMap(({ question }) => question ?? []), ...review]
  return [
    title,
    subtitle,
    summary,
    ...takeaways,
    ...(lesson.runbook ?? []).flatMap(({ symptom, fix }) => [symptom, fix]),
    ...parts.flatMap((part) => [
      part.title,
      part.text,
      part.notes,
      ...[part.task?.text, part.task?.hint, part.button, part.progress].filter(Boolean),
      ...(part.requests ?? []).flatMap(({ label, text }) => [label, text]).filter(Boolean),
      ...(part.goal ? [...part.goal.hints, part.goal.cause, part.goal.solution.text] : []),
    ]),
    ...questions.flatMap(({ text, answers = [] }) => [text, ...answers.map((answer) => answer.text)]),
    ...explanationsOf(lesson),
  ]
}

/** What explains each answer and each review question. In Flow, the part that judges a guess does. */
function explanationsOf(lesson: Lesson) {
  const { parts, view, review = [] } = lesson
  const ofAnswers = parts.flatMap(({ question }, n) => {
    const ofJudgingPart = view.figure === 'flow' ? parts[judgingPart(lesson, n)]?.text : undefined
    return (question?.answers ?? []).map((answer) => answer.explanation ?? question.explanation ?? ofJudgingPart)
  })
  return [...ofAnswers, ...review.map(({ explanation }) => explanation)]
}

function expectSubjects(shown: DisplayedRun, pointing: HasSubjects, message: string): void {
  const { trace, cursor, scenario } = shown
  const subjects = subjectsOf(pointing)
  const ofKind = (...kinds: string[]) => subjects.filter(({ kind }) => kinds.includes(kind))
  const { records, lanes, states } = diagramSubjects(shown, subjects)
  expect([new Set(records).size, lanes.length, states.length], message).toEqual(
    ['row', 'lane', 'state'].map((kind) => ofKind(kind).length),
  )
  const history = historyOf(shown)
  const workloads = workloadsUntil(history, cursor)
  const candidates = {
    track: [...workloads, ...troubledComponentsUntil(history, cursor), { id: 'shares' }],
    app: [...workloads, ...scenario.frameworks],
    share: scenario.frameworks,
    agent: agentsAt(trace, cursor).map(({ agent }) => ({ id: agent })),
    task: history.tasks.filter(({ steps }) => stepAt(steps, cursor)),
  }
  for (const [kind, found] of Object.entries(candidates))
    for (const { id } of ofKind(kind))
      expect(
        found.map((one) => one.id),
        message,
      ).toContain(id)
  expect(timelineTargets(shown, cursor, subjects), message).toHaveLength(ofKind('track', 'bar').length)
  for (const { id } of ofKind('chart', 'machines')) expect(machineOfSubject(trace, cursor, id)).not.toBeNull()
}

describe.each(lessons)('lesson $id', (lesson) => {
  let run: LessonRun
  beforeAll(async () => {
    run = await played(lesson)
  })

  it('is a valid lesson document in plain JSON', () => {
    expect(parseLesson(JSON.stringify(lesson))).toEqual({ ok: true, value: lesson })
  })

  it('plays to its end: the parts stop in order, and each solution completes its task', () => {
    const order = run.partPositions.flatMap(({ stop, done }, n) => [
      stop?.ordinal,
      ...(lesson.parts[n].task ? [done] : []),
    ])
    expect(order.every((ordinal) => typeof ordinal === 'number')).toBe(true)
    expect(order).toEqual(order.toSorted((a, b) => a - b))
  })

  it("has all texts in both languages, a presenter's note for every part, and three questions to review", () => {
    expect(lesson.review.length).toBeGreaterThanOrEqual(3)
    for (const { en, zh } of textsOf(lesson)) {
      expect(en).toMatch(/[A-Za-z]{2}/)
      expect(en).not.toMatch(/\p{Script=Han}/u)
      expect(zh).toMatch(/\p{Script=Han}/u)
    }
  })

  // With a placeholder, a link would open a run that the lesson does not describe.
  it('has nothing that a link redacts', () => {
    expect(redactForSharing(lesson.scenario).replaced).toEqual([])
  })

  it('explains every answer and every review question', () => {
    expect(explanationsOf(lesson)).not.toContain(undefined)
  })

  it('calls those answers right that its run shows by the time of the verdict', { tags: 'long' }, () => {
    const claims = CLAIMS[lesson.id]
    const found = scoredParts(lesson).map((part, n) => {
      const evidence = evidenceOf(lesson, run, part)
      return [evidence.answer, claims[n][1](evidence)]
    })
    expect(found).toEqual(claims.map(([answer, , value]) => [answer, value]))
  })

  it('asks for a prediction before its last part, and never only for Next five times in a row', () => {
    expect(lesson.parts.some((_, part) => judgingPart(lesson, part) !== null)).toBe(true)
    expect(lesson.parts.map(({ task, question }) => (task || question ? '?' : '.')).join('')).not.toContain('.....')
  })

  it('opens on a picture, and has a value for each placeholder', async () => {
    expect(run.partPositions[0].stop.ordinal).toBeGreaterThanOrEqual(0)
    for (const lang of ['en', 'zh'] as const) {
      const words = makeWords(lang, await loadDictionary(lang))
      for (const [n, { title, text }] of lesson.parts.entries()) {
        const say = partTextFormatter(words, lesson, run.trace, n)
        expect(`${say(title)} ${say(text)}`).not.toMatch(/…|\{\w/)
      }
    }
  })

  it('finds everything that its parts point at', { tags: 'long' }, () => {
    for (const [n, part] of lesson.parts.entries()) expectSubjects(shownAt(lesson, run, n), part, part.title.en)
  })

  it('never stops after a message has reached the master, but before the master has updated the task', () => {
    const { trace, partPositions } = run
    const isUnapplied = (ordinal: number): boolean => {
      const arrival = trace.typeOf(ordinal) === 'sent' ? trace.cause[ordinal] : ordinal
      for (let i = ordinal + 1; trace.cause[i] === arrival; i += 1)
        if (trace.typeOf(i) === 'task' && trace.seenBy(i) === 'master') return true
      return false
    }
    expect(partPositions.flatMap(({ stop }, n) => (isUnapplied(stop.ordinal) ? n + 1 : []))).toEqual([])
  })

  it('names DC/OS wherever it teaches the number of missed pings', () => {
    const texts = textsOf(lesson).filter((text) => !lesson.parts.some(({ notes }) => notes === text))
    for (const { en, zh } of texts.filter((text) => /\bpings?\b/.test(text.en) && /\b(five|5)\b/i.test(text.en)))
      expect([en, zh]).toEqual([expect.stringContaining('DC/OS'), expect.stringContaining('DC/OS')])
  })

  // A lesson in Flow is a story, and ends with its outcome.
  it.skipIf(lesson.view.figure === 'flow')(
    'ends with a prediction that can be wrong, whose answers each have their outcome in the run',
    () => {
      const { task, question } = lesson.parts.at(-1)
      expect(task).toBeUndefined()
      expect(new Set(question.answers.map(({ correct }) => correct === true))).toEqual(new Set([true, false]))
      // The answers of a prediction share one experiment.
      for (const answer of new Map(question.answers.map((one) => [one.moment, one])).values()) {
        const outcome = outcomeOf(run, answer)
        expect(outcome, answer.text.en).not.toBeNull()
        const { document, trace, stop } = outcome
        const shown = shownAt(lesson, { ...run, document, trace }, lesson.parts.length - 1)
        expectSubjects({ ...shown, cursor: stop.ordinal }, answer, answer.text.en)
      }
    },
  )
})

describe('the lessons', () => {
  it('are listed under their own ids', () => {
    expect(LESSONS.map(({ id }) => id)).toEqual(lessons.map(({ id }) => id))
    expect(new Set(lessons.map(({ id }) => id)).size).toBe(LESSONS.length)
  })

  it('each belong to the first course or to one topic', () => {
    const others = LESSONS.map(({ id }) => id).filter((id) => !COURSE.includes(id))
    expect(TOPICS.flatMap((topic) => topic.lessons)).toEqual(others)
  })

  it.each(['teach', 'teach.zh-CN'])('of the course are the plan for one hour in the page %s', (page) => {
    const rows = [...readFileSync(`docs/${page}.md`, 'utf8').matchAll(/^\| (\d+) \| .*\?lesson=([\w-]+)/gm)]
    expect(rows.map(([, , id]) => id)).toEqual(COURSE)
    expect(rows.reduce((sum, [, minutes]) => sum + Number(minutes), 0)).toBe(60)
  })

  it('keep the released numbers of their parts, which links and stored progress name', () => {
    expect(lessons.map(({ parts }) => parts.length).join(' ')).toBe(
      '14 10 9 7 11 12 7 8 10 7 6 5 9 8 13 10 11 9 9 8 11',
    )
  })

  it('end with two or three takeaways, and lead only to challenges that exist', () => {
    for (const { id, takeaways, next } of lessons) {
      expect([2, 3], id).toContain(takeaways.length)
      expect([undefined, ...CHALLENGES.map((one) => one.id)], id).toContain(next?.challenge)
    }
  })

  it('name no lesson or misconception by a number', () => {
    for (const lesson of lessons)
      expect(JSON.stringify(lesson), lesson.id).not.toMatch(/(lesson|misconception|误解) \d|第 \d+ 课/i)
  })

  // In the order of docs/reference/mesos.md#misconceptions, with the part whose notes name each.
  const MISCONCEPTIONS = [
    ['the scheduler asks for resources', 'twelve-steps', 3],
    ['the scheduler tells the agent', 'twelve-steps', 8],
    ['an offer is free until it is accepted', 'why-waiting', 5],
    ['declining is free', 'saying-no', 3],
    ['DRF hands out task-sized slices', 'who-is-next', 2],
    ['the scheduler acknowledges to the executor', 'two-acknowledgements', 3],
    ['resources are free when the scheduler acknowledges', 'two-acknowledgements', 6],
    ['messages are reliable', 'two-acknowledgements', 9],
    ['lost means dead', 'lost-and-found', 5],
    ['a crash of the master kills the apps', 'crashes', 3],
  ] as const

  it('correct as many misconceptions as the reference lists', () => {
    const section = readFileSync('docs/reference/mesos.md', 'utf8').split('## Misconceptions')[1].split('\n## ')[0]
    expect(section.match(/^\| \d+ \|/gm)).toHaveLength(MISCONCEPTIONS.length)
  })

  it.each(MISCONCEPTIONS)('correct the misconception that %s in %s, part %i', (idea, id, part) => {
    const { en, zh } = lessons.find((lesson) => lesson.id === id).parts[part - 1].notes
    expect(en).toContain(`A common misconception: “${idea}”.`)
    expect(zh).toMatch(/^常见误解：“/)
  })

  it('explain terms at their first use', () => {
    const [first, no, drf, quota, acks, executors] = lessons.map((lesson) => termsOfParts(lesson, TERMS, 'en'))
    const ids = (steps: typeof first): readonly string[] => (steps ?? []).flat().map(({ id }) => id)
    expect(ids(first).slice(0, 8)).toEqual(
      expect.arrayContaining(['agent', 'client', 'executor', 'master', 'scheduler']),
    )
    expect(first?.[2]?.map(({ id }) => id)).toEqual(['offer'])
    expect(ids(first)).toEqual(expect.arrayContaining(['accept', 'decline', 'status', 'task']))
    expect(ids(no)).toEqual(expect.arrayContaining(['filter', 'revive', 'suppress']))
    expect(ids(drf)).toEqual(expect.arrayContaining(['share', 'role']))
    expect(ids(quota)).toEqual(expect.arrayContaining(['drf', 'quota', 'role']))
    expect(ids(acks)).toEqual(expect.arrayContaining(['acknowledgement']))
    expect(ids(executors)).toEqual(expect.arrayContaining(['group', 'grace']))
    for (const lesson of lessons) expect(ids(termsOfParts(lesson, TERMS, 'zh')).length).toBeGreaterThan(4)
  })
})

it.each([
  ['rolling-upgrades', 4, { app: { id: '/web', instances: 3 } }],
  ['rolling-upgrades', 4, { app: { id: '/web', env: { RELEASE: '2' }, instances: 3 } }],
  ['tickets', 3, { app: { id: '/proxy', mem: 128 } }],
  ['twelve-steps', 4, { app: { id: '/short', cmd: 'exit 1' } }],
  ['twelve-steps', 4, { app: { id: '/short', cmd: 'serve', env: { MESOSCOPE_EXIT: '1' } } }],
  ['twelve-steps', 4, { app: { id: '/large', cmd: 'serve', mem: 256 } }],
  ['why-waiting', 3, { app: { id: '/web', cpus: 5 } }],
  ['quota', 3, { limits: 'cpus:40' }],
  ['two-acknowledgements', 7, { count: 2 }],
  ['crashes', 6, { forgets: true }],
  ['draining', 2, { markGone: true }],
])('the task of %s, part %i, stays open after %j, which would make later texts false', async (id, n, change) => {
  const lesson = lessons.find((one) => one.id === id)
  const part = n - 1
  const { document, partPositions: places } = await simulateLesson(lesson, (one) => Promise.resolve(traceOf(one)), part)
  const atMs = places[part].stop.at + 1
  const acted = withAction(document, { ...lesson.parts[part].task.solution, ...change, atMs } as Action)
  const position = { ordinal: places[part].stop.ordinal, shown: part }
  const { task, strayActions } = lessonProgress(lesson, traceOf({ ...acted, untilMs: atMs + 3000 }), position)
  expect([task, strayActions.length]).toEqual(['open', 1])
})

it.each([
  ['who-is-next', 9],
  ['quota', 4],
  ['state-machines', 10],
])('no chapter of %s names a cause of waiting that has just ended at part %i', async (id, n) => {
  const lesson = lessons.find((one) => one.id === id)
  const run = await simulateLesson(lesson, (one) => Promise.resolve(traceOf(one)), n - 1)
  const { model, cursor } = shownAt(lesson, run, n - 1)
  const results = model.chaptersAt(cursor).map(({ result }) => result)
  expect(results.filter((result) => /^waiting: (no agent|Marathon has not)/.test(result))).toEqual([])
})

it.each([
  ['quota', 4, 'prod’s quota first, then dev’s turn: gets the offer'],
  ['quota', 5, 'dev has tasks to run: waiting: the free resources are guaranteed to role prod'],
  ['two-acknowledgements', 11, 'batch reconciles its tasks: 1 task staging'],
])('a chapter of %s says what the text of part %i says', { tags: 'long' }, async (id, n, line) => {
  const lesson = lessons.find((one) => one.id === id)
  const { model, cursor } = shownAt(lesson, await played(lesson), n - 1)
  expect(model.chaptersAt(cursor).map(({ label, result }) => `${label}: ${result}`)).toContain(line)
})

it.each([
  ['quota', { frameworks: [{ id: 'dev' }, { id: 'prod' }] }],
  ['lost-and-found', { frameworks: [{ id: 'aware' }, { id: 'unaware' }] }],
])('a stored run of 1.7 gets a version of %s that plays to its last answer', { tags: 'long' }, async (id, stored) => {
  const { load } = LESSONS.find((entry) => entry.id === id)
  const lesson = await load(stored as ScenarioDocument)
  expect(lesson.scenario).toMatchObject(stored)
  expect(lesson.scenario.roles).toBeUndefined()
  expect(await load((await load()).scenario)).toBe(await load())
  expect(outcomeOf(await played(lesson), lesson.parts.at(-1).question.answers[0])).not.toBeNull()
})

it('does not call a task starting whose launch has just been lost', async () => {
  const { trace, document, partPositions } = await played(lessons.find(({ id }) => id === 'two-acknowledgements'))
  const moment = { trace, scenario: scenarioOf(document), ...partPositions[9].stop }
  expect(diagnose(moment, { framework: 'batch' })).toMatchObject({ why: 'Starting', facts: { how: 'unheard' } })
})

it('points at the row of an outcome while another chapter is still open', { tags: 'long' }, async () => {
  const lesson = lessons.find(({ id }) => id === 'executors')
  const run = await played(lesson)
  const { document, trace, stop } = outcomeOf(run, {
    text: 'The command executor',
    actions: [{ do: 'crashExecutor', executor: 'job@agent-1' }],
    moment: taskStateSeenBy('TASK_FAILED', 'scheduler', { task: 'job' }),
  })
  const shown = { ...shownAt(lesson, { ...run, document, trace }, lesson.parts.length - 1), cursor: stop.ordinal }
  const [record] = diagramSubjects(shown, [{ kind: 'row' }]).records
  const body = shown.model.bodyAt(shown.model.chapterOf(record, stop.ordinal), stop.ordinal)
  expect(rowAt(body, body.indexOf(record)).label).toMatch(/^job failed/)
})

it('lesson 8 does not mark Marathon as down above the row in which it steps down', async () => {
  const lesson = lessons.find(({ id }) => id === 'crashes')
  const shown = shownAt(lesson, await simulateLesson(lesson, (one) => Promise.resolve(traceOf(one)), 2), 2)
  const revealed = diagramSubjects(shown, subjectsOf(lesson.parts[2])).records
  const model = diagramModelOf(shown.trace, shown.scenario, { ...DEFAULT_VIEW, figure: 'overview', revealed }, ENGLISH)
  const rows = model.bodyAt(model.chapterOf(revealed[1], shown.cursor), shown.cursor).slice(0, Infinity)
  const marks = rows.flatMap((row) => row.marks ?? []).filter(({ machine }) => machine === 'marathon')
  expect(marks.map(({ state }) => state)).toEqual(['stepping down'])
})

/** The screen at the end of the experiment that answers a lesson's last question. */
async function shownAtAnswer(id: string): Promise<DisplayedRun> {
  const lesson = lessons.find((one) => one.id === id)
  const run = await played(lesson)
  const { document, trace, stop } = outcomeOf(run, lesson.parts.at(-1).question.answers[0])
  const shown = shownAt(lesson, { ...run, document, trace }, lesson.parts.length - 1)
  return { ...shown, cursor: stop.ordinal }
}

it('the answer of lesson 16 counts no running task from the exit of its process on', async () => {
  const shown = await shownAtAnswer('state-machines')
  const { trace, cursor } = shown
  const records = [...Array(cursor + 1).keys()]
  const exit = records.findLast((i) => trace.typeOf(i) === 'delivered' && trace.nameAt(i) === 'exit')
  const signal = records.findLast((i) => trace.typeOf(i) === 'sent' && trace.nameAt(i) === 'SIGTERM')
  expect([signal, exit, cursor].map((i) => laneFacts(shown, i).runningTasks)).toEqual([1, 0, 0])
})

it('the answer of lesson 8 shows the lane of the torn-down Marathon as removed', { tags: 'long' }, async () => {
  const shown = await shownAtAnswer('crashes')
  expect(laneFacts(shown, shown.cursor).removed).toContain('framework:marathon')
})

it('lesson 9 shows the state machines of a killed instance, and stops after the repeated failures', async () => {
  const lesson = lessons.find(({ id }) => id === 'rolling-upgrades')
  const run = await played(lesson)
  const [atKill, atRetry] = [5, 9].map((part) => shownAt(lesson, run, part))
  const { steps } = taskOfSubjects(atKill, subjectsOf(lesson.parts[5]))
  expect(stepAt(steps, atKill.cursor).end.status).toBe('TASK_KILLED')
  const ends = historyOf(atRetry).tasks.map((task) => stepAt(task.steps, atRetry.cursor)?.end?.status)
  expect(ends.filter((status) => status === 'TASK_FAILED')).toHaveLength(4)
})

it('the answer of lesson 3 calls the task on a rescinded offer not launched', { tags: 'long' }, async () => {
  const { model, cursor } = await shownAtAnswer('who-is-next')
  const rows = model.chaptersAt(cursor).flatMap(({ id }) => model.bodyAt(id, cursor).slice(0, Infinity))
  expect(rows.map(({ label }) => label).join()).toContain('not launched: the offer was no longer valid')
})

it('lesson 13 gives the time that the master takes after the cut', { tags: 'long' }, async () => {
  const lesson = lessons.find(({ id }) => id === 'tickets')
  const { partPositions } = await simulateLesson(lesson, (one) => Promise.resolve(traceOf(one)), 5)
  const cut = lesson.scenario.actions.find((action) => action.do === 'cutLink')
  const seconds = ((partPositions[5].stop.at - cut.atMs) / 1000).toFixed(1)
  for (const text of Object.values(lesson.parts[5].text)) expect(text).toContain(seconds)
})

it('lesson 10 does not pin the state machines to a running instance while others are waiting', async () => {
  const lesson = lessons.find(({ id }) => id === 'why-waiting')
  expect(taskOfSubjects(shownAt(lesson, await played(lesson), 5), subjectsOf(lesson.parts[5]))).toBeNull()
})

describe('lesson bcs-process', () => {
  it(
    'names the relaunches of its failing process, instead of counting them as instances',
    { tags: 'long' },
    async () => {
      const { trace, scenario, cursor } = await shownAtAnswer('bcs-process')
      const model = diagramModelOf(trace, scenario, { ...DEFAULT_VIEW, depth: 2 }, ENGLISH)
      const { follow } = model.bodyAt(model.defaultChapterAt(cursor), cursor)
      const instances = follow.choices().filter(({ value }) => value.kind === 'instance')
      expect(follow.current.label).toBe('lobby.0')
      expect(instances.slice(0, 2).map(({ label }) => label)).toEqual(['lobby.0', 'lobby.0 #2'])
    },
  )

  it(
    'stops at every method of the interfaces Executor and Manager, and the arrow has its name',
    { tags: 'long' },
    async () => {
      const lesson = lessons.find(({ id }) => id === 'bcs-process') as Lesson
      const run = await played(lesson)
      const calls = lesson.parts.flatMap((part, n) => {
        const shown = shownAt(lesson, run, n)
        const labels = diagramSubjects(shown, subjectsOf(part)).records.map((record) => {
          const view = { ...DEFAULT_VIEW, ...viewOfPart(lesson, n), revealed: [record] }
          const model = diagramModelOf(run.trace, shown.scenario, view, ENGLISH)
          const body = model.bodyAt(model.chapterOf(record, shown.cursor), shown.cursor)
          return body.slice(body.indexOf(record), body.indexOf(record) + 1)[0].label
        })
        return labels.some((label) => label.startsWith(`${part.title.en}()`)) ? [part.title.en] : []
      })
      expect(calls.join(' ')).toBe(
        'LaunchTaskgroup CreateProcess InspectProcessStatus AckTaskStatusMessage HeartBeat ReloadTasks RestartTasks Shutdown StopProcess DeleteProcess',
      )
    },
  )
})

describe('lesson 1', () => {
  const said = (lang: 'en' | 'zh') =>
    (lessons[0] as Lesson).parts
      .flatMap(({ title, text, task }) => [title, text, ...(task ? [task.text, task.hint] : [])])
      .map((words) => words[lang])
      .join(' ')

  it('uses at most 450 words in each language', () => {
    const count = (lang: 'en' | 'zh') =>
      [...new Intl.Segmenter(lang, { granularity: 'word' }).segment(said(lang))].filter(({ isWordLike }) => isWordLike)
        .length
    for (const lang of ['en', 'zh'] as const) {
      expect(count(lang)).toBeGreaterThan(250)
      expect(count(lang)).toBeLessThanOrEqual(450)
    }
  })
})

it.each(['en', 'zh'])('no rule of thumb finds the right answers much more often than chance: %s', (lang) => {
  const questions = lessons.flatMap(({ parts }) => parts.flatMap(({ question }) => question ?? []))
  const byLength = (answers) => answers.toSorted((a, b) => a.text[lang].length - b.text[lang].length)
  const hitRates = [(answers) => answers, byLength].flatMap((order) =>
    [0, 1, -1].map((n) => questions.filter(({ answers }) => order(answers).at(n).correct).length / questions.length),
  )
  expect(Math.max(...hitRates), hitRates.join(' ')).toBeLessThan(0.42)
})

it('the position of a right answer on the screen follows no pattern', () => {
  const positions = lessons.flatMap((lesson) =>
    scoredParts(lesson).map((part) => displayedAnswers(lesson, part).findIndex(([, { correct }]) => correct)),
  )
  const steps = positions.slice(1).map((position, n) => (position - positions[n] + 3) % 3)
  for (const values of [positions, steps])
    for (const guess of [0, 1, 2])
      expect(values.filter((value) => value === guess).length / values.length).toBeLessThan(0.42)
})

it('the demo shows its answers in their written order, so that durations ascend', () => {
  const demo = lessons.find(({ id }) => id === DEMO_ID)
  const orders = scoredParts(demo).map((part) => displayedAnswers(demo, part).map(([index]) => index))
  expect(orders.map((order) => order.join(''))).toEqual(['012', '01'])
})

it('keeps the released indexes of the right answers, which stored progress refers to', () => {
  const rightIndexes = ({ parts }: Lesson) =>
    parts.map(({ question }) => question?.answers.findIndex(({ correct }) => correct) ?? '').join('')
  expect(lessons.map(rightIndexes).join(' ')).toBe(
    '1201 20 1022 01 2011 120 21 012 201 201 120 10 2010 201 201 021 11 012 201 102 12012',
  )
})

it('answers the question about "staging" at the ACCEPT’s stop, where the master’s task is lit', async () => {
  const { trace, document, partPositions } = await played(lessons.find(({ id }) => id === 'state-machines'))
  const model = diagramModelOf(trace, scenarioOf(document), { ...DEFAULT_VIEW, figure: 'overview' }, ENGLISH)
  const accept = trace.at.findIndex((_, ordinal) => matchesRecord(trace, ordinal, arrived('ACCEPT')))
  expect(partPositions[2].stop.ordinal).toBe(model.nextStop(accept).ordinal)
})
