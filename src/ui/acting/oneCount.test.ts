// @module-tag long
/**
 * The first count that each view prints for an app is the number of instances that really serve. That number comes from
 * the simulator's processes (`Observer`), not from the history.
 */
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { historyOf } from '#facts/history/history.ts'
import { workloadsUntil } from '#facts/history/steps.ts'
import { explanationLines } from '#narration/chapters/explanation.ts'
import { summaryLines } from '#narration/chapters/summary.ts'
import { resultAt } from '#narration/result/result.ts'
import { resultLines } from '#narration/result/resultText.fixture.ts'
import { workloadContent } from '#views/timeline/servingBars.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { appStateAt } from '#facts/why/appState.ts'
import { explain } from '#facts/why/explain.ts'
import { servingByTime } from '#verification/truth/service.fixture.ts'
import { userRun } from '#verification/truth/userRun.fixture.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { range, sum } from 'd3'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { WaitSummary } from '../panels/explain/why/WaitSummary.tsx'
import { appStatusText } from '../panels/inspect/apps/statusLine.ts'
import { WordsContext } from '../widgets/context.ts'

const SEED_WITH_BATCH_JOB = 20_830_002
const SEEDS = [...new Set([...seeds(4, { nightly: 12 }), SEED_WITH_BATCH_JOB])]

/** “2 of 3”, “4 serving”, “has 4 instances”, “is running: 3 instances”, “: 1 on a, 2 on b”, or “down”. */
function firstCount(text: string): number | null {
  const pattern =
    /(\d+) of (?:its )?\d+|(?<!-)(\d+) (?:instances? )?(?:is |are )?(?:still )?serving|(?:has|running:|again:) (\d+) instances?|^down\b|^\S+(?<!Marathon|bcs) is (?:still )?down\b/
  const perAgent = /: ((?:\d+ on [\w-]+(?:, )?)+)$/.exec(text)?.[1]
  if (perAgent) return sum(perAgent.split(', '), (part) => parseInt(part))
  const found = pattern.exec(text.replaceAll('\u00a0', ' '))
  return found && Number(found.slice(1).find(Boolean) ?? 0)
}

/** Each view gives its statuses of a workload, and the time at which each holds if that is not `now`. */
const VIEWS = {
  line(now, { framework, id }) {
    const snapshot = appAt(now.trace, framework, id, now.ordinal)
    const state = snapshot && appStateAt(now, snapshot)
    return state ? Object.values(appStatusText(WORDS, state, null)).map((text) => [text]) : []
  },
  track(now, workload) {
    const names = { component: String, task: String, action: String, cause: () => null }
    const run = { ...now, history: historyOf(now), markers: [], words: WORDS.with('timeline'), names }
    const bar = workloadContent(run, workload).bars.find(({ toMs }) => toMs > now.at)
    return bar?.text(now.at - bar.fromMs).labels.map((text) => [text]) ?? []
  },
  explain(now, { id }) {
    const findings = { ...explain(now, { app: id }), fixes: [], changesTried: 0, next: null }
    return [[explanationLines(WORDS, now.scenario, { app: id }, findings)[0]]]
  },
  why(now, { id, framework }) {
    const summary = createElement(WaitSummary, {
      explanation: explain(now, { app: id }),
      owner: { framework, app: id },
    })
    return [[renderToStaticMarkup(createElement(WordsContext, { value: WORDS }, summary)).replaceAll(/<.*?>/g, ' ')]]
  },
  result(now, workload) {
    const result = resultAt(now, WORDS)
    const texts = result?.others.filter(({ name }) => name === workload.id).map(({ text }) => text) ?? []
    if (result?.subject === workload) texts.push(result.headline)
    return texts.filter((text) => !/\b(?:was|had|served)\b/.test(text)).map((text) => [text])
  },
  caption(now, { id }) {
    const overview = pageOverviewOf(now.trace, now.scenario, WORDS)
    const chapter = overview.chaptersAt(now.ordinal).findLast(({ owner }) => owner?.app === id)
    if (!chapter) return []
    const { headline } = overview.captionAt(chapter.id, now.ordinal)
    return [chapter.result, headline].map((text) => [text, chapter.toMs])
  },
  summary(now, { id }) {
    const lines = summaryLines(pageOverviewOf(now.trace, now.scenario, WORDS), now.ordinal, ' ')
    const last = lines.findLast((line) => /^ *[\d.]+ s /.test(line) && new RegExp(`${id}[ .:]`).test(line))
    return last ? [[last]] : []
  },
}

const checkedByView = new Map<string, number>()

it.each(SEEDS)('every view begins with the instances that serve: seed %i', (seed) => {
  const { trace, scenario, servingAt } = servingByTime(userRun(seed, { pace: 'hasty' }).scenario)
  const wrong: string[] = []
  for (const at of range(27_750, scenario.untilMs, 7000)) {
    const now = { trace, scenario, at, ordinal: trace.ordinalAt(at) }
    for (const workload of workloadsUntil(historyOf(now), now.ordinal))
      for (const [view, statusesOf] of Object.entries(VIEWS))
        for (const [text, atMs = at] of statusesOf(now, workload)) {
          const [printed, real] = [firstCount(text), servingAt(workload.id, atMs)]
          if (printed === null || real === null) continue
          checkedByView.set(view, (checkedByView.get(view) ?? 0) + 1)
          if (printed !== real) wrong.push(`${view} of ${workload.id} at ${at} ms: “${text}”, but ${real} serve`)
        }
    const isMasterDown = scenario.actions.findLast(({ atMs, do: name }) => atMs < at && name.endsWith('Master'))
    const result = resultAt(now, WORDS)
    if (isMasterDown?.do === 'crashMaster' && result && /master (?:still )?counts/i.test(resultLines(result).join()))
      wrong.push(`result at ${at} ms: a master that is down counts instances`)
  }
  expect(wrong).toEqual([])
})

it('has found counts in every view', () => {
  for (const view of Object.keys(VIEWS)) expect(checkedByView.get(view), view).toBeGreaterThanOrEqual(SEEDS.length)
})
