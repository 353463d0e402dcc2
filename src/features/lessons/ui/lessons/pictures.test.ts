// @vitest-environment happy-dom
import { describe, expect, it } from 'vitest'
import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { diagramModelOf } from '#views/diagram/diagram.ts'
import { historyOf } from '#facts/history/history.ts'
import { workloadsUntil } from '#facts/history/steps.ts'
import { diagramSubjects } from '#views/subjects/lessonSubject.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { filterInstalled } from '#features/lessons/content/lessons/events.ts'
import { lastRowOf } from '#features/lessons/content/lessons/parts.ts'
import { LESSONS } from '#features/lessons/content/lessons/index.ts'
import { outcomeOf, played, scenarioOf } from '#features/lessons/content/lessons/runs.fixture.ts'
import { subjectsOf } from '#model/lesson/document.ts'
import { viewOfPart } from '#model/lesson/lessonView.ts'
import { chooseContents } from '#ui/diagram/contents/chooseContents.ts'
import { diagramContent } from '#ui/diagram/diagramContent.ts'
import { emphasize } from '#ui/diagram/emphasis.ts'
import { taskRoute } from './taskRoute.ts'

const words = makeWords('en', await loadDictionary('en'))
const labelsOf = (rows) => rows.map(({ label }) => label)

/** The diagram of a part, or of one of its answers. Lessons and parts count from 1. */
async function pictureOf(
  lessonNumber: number,
  partNumber: number,
  { rowsInView = 8, answerIndex = -1, more = [] } = {},
) {
  const lesson = await LESSONS[lessonNumber - 1].load()
  const run = await played(lesson)
  const part = lesson.parts[partNumber - 1]
  const answer = part.question?.answers[answerIndex]
  const { trace, document, stop } = answer ? outcomeOf(run, answer) : { ...run, ...run.partPositions[partNumber - 1] }
  const view = { ...DEFAULT_VIEW, ...viewOfPart(lesson, partNumber - 1) }
  const moment = { trace, scenario: scenarioOf(document), ...stop }
  const model = diagramModelOf(trace, moment.scenario, view, words)
  const shown = { ...moment, model, cursor: stop.ordinal, isOverview: view.figure === 'overview' }
  const subjects = diagramSubjects(shown, [...more, ...subjectsOf(answer ?? part)])
  const { body, excerpt } = diagramContent({ ...moment, view, subjects, rowsInView }, words.with('overview'))
  const emphasis = emphasize(body, { subjects }, false)
  const rows = body.slice(0, body.count)
  const framed = rows.filter((row, index) => emphasis.emphasisOf(row, index).subject)
  return { ...moment, ...emphasis, part, body, excerpt, rows, framed }
}

describe('a lesson’s picture', { tags: 'long' }, () => {
  it.each([
    [9, 'executors', 'agents'],
    [10, 'agents', 'master'],
    [11, 'master', 'framework:marathon'],
    [12, 'framework:marathon', 'client'],
  ])('marks only the hop of step %i, from %s to %s', async (step, from, to) => {
    const { rows, framed, activeLanes } = await pictureOf(1, step + 1)
    expect(framed.flatMap(({ hops }) => hops.filter(({ isMuted }) => !isMuted))).toMatchObject([{ step, from, to }])
    expect(rows.filter((row) => row.shape === 'status' && !row.hidesSteps && !framed.includes(row))).toEqual([])
    expect(activeLanes).toEqual([from, to])
    expect(framed).toMatchObject([{ taskState: 'TASK_RUNNING' }])
  })

  it('keeps the filter below its decline, in the chapter above the submission', async () => {
    const { excerpt, rows } = await pictureOf(1, 5, { more: [lastRowOf(filterInstalled('marathon'))] })
    expect(excerpt.chapter.label).toBe('The cluster starts')
    expect(labelsOf(excerpt.body.slice(0, Infinity)).join()).toMatch(
      /omitted,declines[^,]*,a filter is set for 120 s,2 rows omitted$/,
    )
    expect(rows[0].label).toMatch(/^run \/my-app/)
  })

  it('shows the time of a row that has joined another chapter, and of the row after it', async () => {
    const { rows } = await pictureOf(7, 1, { rowsInView: 20 })
    expect(rows.slice(0, 2)).toMatchObject([
      { label: 'indexer running on agent-1', showsTime: true },
      { showsTime: true },
    ])
  })

  it.each([
    [1, 6, /asks for offers\|.*offers/],
    [11, 4, /offers.*2 CPUs/],
    [2, 9, /a filter is set for 120 s/],
    [2, 10, /wants offers\|Marathon asks for offers/],
    [8, 7, /^Marathon subscribes\|.*cancel/],
    [10, 3, /a filter is set for 120 s/],
    [8, 3, /^learns after 10\ss that the master’s ZooKeeper session expired/],
    [9, 6, /^kill old \/web × 2[^|]*$/],
  ])('frames what lesson %i describes in part %i', async (lesson, part, label) => {
    expect(labelsOf((await pictureOf(lesson, part)).framed).join('|')).toMatch(label)
  })

  it('ends with the accept when lesson 16 says that the master handles it', async () => {
    expect((await pictureOf(16, 3)).rows.at(-1).hops).toMatchObject([{ step: 6, to: 'master', fate: 'arrived' }])
  })

  it('shows a lost update and the wait above its resend', async () => {
    const { rows, strongIndex } = await pictureOf(5, 9)
    const [lost, gap] = rows.slice(strongIndex - 2)
    expect(lost.hops[0].fate).toBe('lost')
    expect(gap.label).toMatch(/^10\ss · \d+ rows omitted/)
  })

  it('points at the menu of the newest job', async () => {
    const picture = await pictureOf(5, 10)
    const workloads = workloadsUntil(historyOf(picture), picture.ordinal)
    const route = taskRoute({ ...picture, words, workloads, hasSheet: false }, picture.part.task.solution)
    expect(route.directions).toContain('“batch: third”')
    expect(route.controls[0].selector).toContain('[data-job="third"]')
  })

  it('hangs a late backoff below the frame that counts its failure', async () => {
    const picture = await pictureOf(9, 10, { answerIndex: 0 })
    const owner = { framework: 'marathon', app: '/web' }
    const { index, own } = chooseContents({ ...picture, owner, contentsCursor: { atMs: picture.at, isPastRow: true } })
    expect(own.contents).toMatchObject({ timer: 'backoff' })
    expect(picture.rows[index].repeat.label).toMatch(/^26 failures/)
  })
})
