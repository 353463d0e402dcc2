import { chainAt } from '#views/charts/chain.ts'
import { runOf } from '#views/diagram/diagram.fixture.ts'
import { knowledgeByLane } from '#views/diagram/relayRows.ts'
import { SUBMIT_MS, submissionRun } from '#views/incident/submissions.fixture.ts'
import { cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { stepAt } from '#views/steps/step.ts'
import { reportedState } from '#model/trace/messageParts.ts'
import { range } from 'd3'
import { describe, expect, it } from 'vitest'
import { parseSelection, selectionText } from '../links/linkView.ts'
import { pauseAtFirstRow, selectFirstRow } from './firstRow.ts'
import { momentOf } from './moment.ts'
import { playToOutcome } from './outcome.ts'
import { afterSettling } from './settling.ts'
import { watching, WORDS } from './watching.fixture.ts'

const OVERVIEW = { figure: 'overview' }
const MESSAGES = { depth: 1, followsOne: true }
const MAX_PRESSES = 60

const launchOf = (kind, instances, seed = 1) => ({
  ...submissionRun({ kind, instances, seed, hosts: 3, isSpread: kind === 'docker' }),
  untilMs: 35_000,
})
const stepsOf = (screens) => screens.flatMap(({ step }) => step || [])

/** A user at the result of the action at `atMs`. */
async function atResult(document, view = OVERVIEW, atMs = SUBMIT_MS) {
  const { app, work, watch } = await watching()
  const { intents, playback, store } = app
  intents.openDocument(document, { name: '', base: null })
  intents.setSettings({ reducedMotion: true })
  intents.setView(OVERVIEW)
  intents.setSpeed(16)
  work()
  playback.seekTime(atMs - 1)
  work()
  playToOutcome(app, { atMs })
  await watch()
  intents.setView(view)
  // By way of a link, which must keep the selection.
  const moment = () =>
    momentOf({ ...store.getState(), selection: parseSelection(selectionText(store.getState().selection)) }, WORDS)
  const screen = () => {
    const shown = moment()
    const { now, chapter, row, isSummary, result } = shown
    const caption = isSummary ? null : stepAt(shown, shown.view.figure, WORDS)
    const lanes = caption ? [...knowledgeByLane(now, chapter.id, row)] : []
    return {
      ordinal: now.ordinal,
      isSummary,
      headline: (caption ?? result)?.headline,
      step: Number(/^step (\d+)/.exec(caption?.place)?.[1] ?? 0),
      instance: chainAt(shown, shown.view).instance,
      uninformed: lanes.flatMap(([lane, hasHeard]) => (hasHeard ? [] : lane)),
    }
  }
  const press = (direction) => (playback.step(direction), work(), screen())
  const end = screen()
  const stepToResult = () => {
    const screens = [screen()]
    const isAtEnd = ({ isSummary, ordinal }) => isSummary && ordinal >= end.ordinal
    while (!isAtEnd(screens.at(-1)) && screens.length < MAX_PRESSES) screens.push(press(1))
    expect(screens.at(-1)).toEqual(end)
    return screens
  }
  const stepThrough = () => (selectFirstRow(app, moment().result), stepToResult())
  return { app, press, stepToResult, stepThrough }
}

describe.each([OVERVIEW, MESSAGES])('in %o', { tags: 'long' }, (view) => {
  it.each([...range(1, 6).map((n) => ['plain', n, 7 * n]), ['docker', 3, 1]])(
    'a %s app with %i instances (seed %i) has each step once, on one instance',
    async (kind, instances, seed) => {
      const { app, press, stepThrough, stepToResult } = await atResult(launchOf(kind, instances, seed), view)
      const screens = stepThrough()
      expect(stepsOf(screens)).toEqual(range(4, 13))
      expect(new Set(screens.map(({ instance }) => instance)).size).toBe(1)
      expect(screens.toSorted((a, b) => a.ordinal - b.ordinal)).toEqual(screens)
      const hops = screens.filter(({ step }) => step >= 9)
      expect(new Set(hops.map(({ headline }) => headline)).size).toBe(4)
      expect(hops.map(({ uninformed }) => uninformed.filter((lane) => /^(client|marathon)$/.test(lane)))).toEqual([
        ['marathon', 'client'],
        ['marathon', 'client'],
        ['client'],
        [],
      ])

      const earlier = screens.slice(0, -1).reverse()
      expect(earlier.map(() => press(-1))).toEqual(earlier)
      await pauseAtFirstRow(app, SUBMIT_MS)
      expect(stepToResult()).toEqual(screens)
    },
  )

  it('explains the decline of an app that is too big, before its result', async () => {
    const { stepThrough, press } = await atResult(cluster([submit(SUBMIT_MS, { id: '/big', cpus: 9 })]), view)
    const decline = stepThrough().at(-2)
    expect(decline).toMatchObject({ isSummary: false, headline: expect.stringContaining('declines') })
    expect(press(-1)).toEqual(decline)
  })
})

describe('in the Overview', { tags: 'long' }, () => {
  const tasks = [{ id: 'job', count: 2, cpus: 1, mem: 64, runMs: 5000 }]
  const job = {
    ...cluster([{ atMs: SUBMIT_MS, do: 'submitTasks', framework: 'builds', tasks }], 20_000),
    frameworks: [{ id: 'builds', kind: 'batch' }],
  }

  it.each([
    ['pod', 12, launchOf('pod', 2)],
    ['BCS process', 11, launchOf('process', 2)],
    ['batch job', 11, job],
  ])('a %s stops at each step up to %i', async (_, last, document) => {
    const screens = (await atResult(document)).stepThrough().filter(({ step }) => step > 5)
    expect(stepsOf(screens)).toEqual(range(6, last + 1))
    expect(new Set(screens.map(({ instance }) => instance)).size).toBe(1)
  })

  it('a replacement stops at each step', async () => {
    const document = cluster(
      [submit(SUBMIT_MS, { id: '/web' }), { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }],
      500_000,
    )
    expect(stepsOf((await atResult(document, OVERVIEW, 20_000)).stepThrough())).toEqual(range(5, 13))
  })

  const hopsIn = ({ trace, diagram }) => {
    const { nextStop, previousStop } = diagram({ ...OVERVIEW, followsLaunch: true })
    const stops = []
    for (let stop = nextStop(-1); stop; stop = nextStop(stop.ordinal)) stops.push(stop)
    expect(stops.slice(1).map(({ ordinal }) => previousStop(ordinal))).toEqual(stops.slice(0, -1))
    return stops.flatMap(({ record, chapterId }) => (record ? { record, chapterId, step: trace.stepOf(record) } : []))
  }

  it('the stops end at a lost update, and wait for a late one', () => {
    const document = launchOf('plain', 3)
    const run = runOf(document)
    const hops = hopsIn(run)
    expect(hops.map(({ record }) => reportedState(run.trace, record))).toEqual(Array(4).fill('TASK_RUNNING'))
    for (const { record, step } of hops) {
      const message = { atMs: run.trace.at[record], message: run.trace.messageId(record) }
      const stepsWith = (fault) =>
        stepsOf(hopsIn(runOf({ ...document, actions: [...document.actions, { ...message, ...fault }] })))
      expect(stepsWith({ do: 'loseMessage' })).toEqual(range(9, step))
      if (step === 10) expect(stepsWith({ do: 'deliverAt', deliverMs: 14_000 })).toEqual(range(9, 13))
    }
  })

  it('two launches at once have four stops each', () => {
    const hops = hopsIn(
      runOf(
        cluster(
          ['/a', '/b'].map((id) => submit(SUBMIT_MS, { id })),
          15_000,
        ),
      ),
    )
    expect(stepsOf(hops.toSorted((a, b) => a.chapterId.localeCompare(b.chapterId)))).toEqual([
      9, 10, 11, 12, 9, 10, 11, 12,
    ])
  })

  it.each([
    ['one instance', launchOf('plain', 1)],
    ['three instances', launchOf('plain', 3)],
    ['a decline', cluster([submit(SUBMIT_MS, { id: '/big', cpus: 9 })])],
  ])('a link to the last row of %s opens the result, unless it has .step', async (_, document) => {
    const session = (await atResult(document)).app.store.getState()
    const { now, row, result } = momentOf(session, WORDS)
    const first = row.records.find((record) => now.trace.typeOf(record) === 'sent')
    const opened = (text) => momentOf({ ...session, selection: parseSelection(text) }, WORDS)
    expect(opened(`ev:${first}`).result.headline).toEqual(result.headline)
    expect(opened(`ev:${first}.step`)).toMatchObject({ isSummary: false, row: { id: row.id } })
  })

  it('an action at step 12 happens at once', async () => {
    const { app, press } = await atResult(launchOf('plain', 1))
    const { at } = app.store.getState().cursor
    expect(press(-1).step).toBe(12)
    expect(afterSettling(app, WORDS, (atMs) => atMs === at + 1)).toBe(true)
  })
})
