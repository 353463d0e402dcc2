/** Compares the numbers on the screen with the history of the same run, which the test simulates for itself. */
import { BUILT_IN } from '#content/scenarios/index.ts'
import { historyOf } from '#facts/history/history.ts'
import { isAlive } from '#facts/history/instances.ts'
import { serviceAt } from '#facts/history/service.ts'
import { hasDied, stepAt, workloadsUntil } from '#facts/history/steps.ts'
import type { History, Workload } from '#facts/history/types.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { simulate } from '#sim/simulate.ts'
import type { PageState } from '#store/api/pageApi.ts'
import { expect } from '@playwright/test'
import { least, range } from 'd3'
import type { Mesoscope } from './mesoscope.ts'

/** The test's own run goes so far beyond the cursor, so that most steps need no new one. */
const AHEAD_MS = 30_000

/** Read in one go, so that all numbers are of the same moment. */
function readScreen() {
  const all = (selector: string): Element[] => [...document.querySelectorAll(selector)]
  const blocks = all('aside [data-layer=boxes] > :is([data-task], [data-kind=owner][data-variant=solid])')
  return {
    state: window.mesoscope.getState(),
    selection: new URLSearchParams(location.hash.split('?')[1]).get('sel') ?? '',
    clock: /[\d,]+\.\d{3}(?=\ss)/.exec(
      document.querySelector<HTMLElement>('[data-past] > [role=toolbar] + *')?.innerText ?? '',
    )?.[0],
    apps: all('[data-app]').map((row) => [row.getAttribute('data-app'), row.querySelector('p')?.textContent] as const),
    executors: all('[data-diagram] [data-lane=executors]').map((head) => head.textContent),
    // Narrow tasks share a block, and many agents are tiles without blocks. The master has lost a solid one in trouble.
    solid:
      all('aside [data-variant=card]').length > 0 &&
      blocks.length > 0 &&
      blocks.every((one) => one.hasAttribute('data-task'))
        ? blocks.filter((block) => block.matches('[data-variant=solid]:not([data-trouble])')).length
        : null,
  }
}

/** The first “2 of 3” or “4 serving instead of 3” in a text, as numbers. */
function ratioIn(text: string | undefined): readonly number[] | undefined {
  return /(\d+)(?: serving instead)? of (\d+)/
    .exec(text ?? '')
    ?.slice(1)
    .map(Number)
}

function ratioOf(workload: Workload, record: number): readonly [serving: number, wanted: number] {
  return [serviceAt(workload, record), stepAt(workload.counts, record)?.wanted ?? 0]
}

type Screen = ReturnType<typeof readScreen>

/** The API reports the playback position, but the page shows a selected chapter or row. The clock dates that row. */
function shownRecords({ state, selection, clock }: Screen, trace: TraceStore): number[] {
  if (!selection.startsWith('ev:') || !clock) return [Number(/^ch:(\d+)/.exec(selection)?.[1] ?? state.record)]
  const atMs = Number(clock.replaceAll(/\D/g, ''))
  const last = Math.min(trace.ordinalAt(atMs), state.record)
  return range(Math.min(trace.ordinalAt(atMs - 1) + 1, last), last + 1)
}

function disagreementsAt({ apps, executors, solid }: Screen, history: History, record: number): string[] {
  const workloads = workloadsUntil(history, record)
  const steps = history.tasks.flatMap((task) => stepAt(task.steps, record) ?? [])
  const served = history.tasks.filter((task) => {
    const step = stepAt(task.steps, record)
    return step?.state === 'running' && !hasDied(step)
  })
  const serving = served.length
  // The steps show a process's exit only once its status update has arrived, or is held up.
  const running = served.filter((task) => isAlive(task, record)).length
  const alive = steps.filter((step) => !hasDied(step)).length
  const found: string[] = []
  for (const [id, text] of apps) {
    const shown = ratioIn(text)
    const ratios = workloads.filter((workload) => workload.id === id).map((one) => ratioOf(one, record))
    if (shown && !ratios.some((ratio) => ratio.join() === shown.join()))
      found.push(`head: “${text}” for ${id}, but ${JSON.stringify(ratios)}`)
  }
  if (solid !== null && solid !== serving) found.push(`cluster: ${solid} solid blocks, but ${serving} tasks serve`)
  for (const text of executors) {
    // A process that runs may not have passed its checks yet, or the master may not have heard of it.
    const shown = Number(/\d+/.exec(text)?.[0] ?? running)
    if (shown < running || shown > alive) found.push(`lane head: “${text}”, but ${running} serve and ${alive} live`)
  }
  return found
}

export class CountCheck {
  private readonly mesoscope: Mesoscope
  private run: {
    readonly key: string
    readonly untilMs: number
    readonly trace: TraceStore
    readonly history: History
  } | null = null

  constructor(mesoscope: Mesoscope) {
    this.mesoscope = mesoscope
  }

  private runAt({ scenario: shown, at }: PageState) {
    const key = JSON.stringify(shown)
    if (this.run?.key === key && this.run.untilMs > at) return this.run
    const parsed = parseScenario(BUILT_IN.find(({ id }) => id === shown)?.document ?? shown)
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
    const untilMs = Math.min(Math.ceil(at) + AHEAD_MS, parsed.value.untilMs ?? Infinity)
    const { trace } = simulate(parsed.value, { untilMs })
    this.run = { key, untilMs, trace, history: historyOf({ trace, scenario: parsed.value }) }
    return this.run
  }

  /** The places whose numbers differ from the history. A comparison shows two runs, and is not checked. */
  private async disagreements(): Promise<readonly string[]> {
    if ((await this.mesoscope.page.locator('[data-compare]').count()) > 0) return []
    const screen = await this.mesoscope.page.evaluate(readScreen)
    const { trace, history } = this.runAt(screen.state)
    return least(
      shownRecords(screen, trace).map((record) => disagreementsAt(screen, history, record)),
      ({ length }) => length,
    )
  }

  async expectAgreement(context: string): Promise<void> {
    await expect.poll(() => this.disagreements(), context).toEqual([])
  }
}
