/** Timeline bars of a task: one for each state in the master's view, marked where the actual state differs. */
import { maskCredentials } from '#model/secrets/mask.ts'
import { stepsToSpans } from '../history/steps.ts'
import type { EndStep, Task, TaskState, TaskStep } from '../history/types.ts'
import { whoCountsAsRunning } from './whoCounts.ts'
import type { Bar, BarVariant, ItemText, Mark, SeenRun } from './types.ts'

const VARIANTS: Readonly<Record<TaskState, BarVariant>> = {
  launching: 'starting',
  checking: 'starting',
  running: 'serving',
  unhealthy: 'unhealthy',
  stopping: 'stopping',
  unreachable: 'unreachable',
}

function variantOf(step: TaskStep): BarVariant | null {
  if (step.state === 'ended') return step.discrepancy === 'stillRunning' ? 'unreachable' : null
  return step.discrepancy !== null && step.state === 'running' ? 'unconfirmed' : VARIANTS[step.state]
}

/** Longest first. */
function stateTexts(run: SeenRun, { state, discrepancy }: TaskStep, toMs: number): readonly [string, ...string[]] {
  const { t } = run.words
  if (state === 'ended') return [t('fact.lost'), t('fact.short.stillRunning')]
  return discrepancy === null
    ? [t(`task.${state}`)]
    : [t(`fact.${discrepancy}`, { who: whoCountsAsRunning(run, toMs) }), t(`fact.short.${discrepancy}`)]
}

function detailOf({ words, names }: SeenRun, { id, version, agent }: Task, state: string): string {
  return words.t('task.detail', { task: names.task(id), n: version, agent: names.component(agent), state })
}

/** The task's version as a label; null while its workload has had only one. */
function versionLabel({ ordinal }: SeenRun, { workload, version }: Task): string | null {
  return (workload.versions[1]?.ordinal ?? Infinity) <= ordinal ? `v${version}` : null
}

function barText(run: SeenRun, task: Task, step: TaskStep, durationMs: number): ItemText {
  const states = stateTexts(run, step, step.atMs + durationMs)
  const version = versionLabel(run, task)
  const stateLabels = variantOf(step) === 'serving' ? [] : states
  // A short text would hide the pattern, and the bar before has named the version.
  const labels =
    version === null || step.state === 'unhealthy' || step.discrepancy !== null
      ? stateLabels
      : [...stateLabels.map((state) => `${version} · ${state}`), version]
  return { labels, detail: detailOf(run, task, states[0]) }
}

export function taskBars(run: SeenRun, task: Task): readonly Bar[] {
  const bars: Bar[] = []
  for (const [k, { step, fromMs, toMs: untilMs, open }] of stepsToSpans(task.steps, run).entries()) {
    const before = task.steps[k - 1]
    const variant = variantOf(step)
    const toMs = open ? Infinity : untilMs
    const isSame = before?.state === step.state && before.discrepancy === step.discrepancy
    if (variant && isSame) bars.push({ ...(bars.pop() as Bar), toMs })
    else if (variant)
      bars.push({ variant, fromMs, toMs, ordinal: step.ordinal, task, text: (ms) => barText(run, task, step, ms) })
  }
  return bars
}

/** The step at which the task last changed to `ended`; undefined if the master considers it alive at `ordinal`. */
export function endStepAt({ steps }: Task, ordinal: number): EndStep | undefined {
  const lastAliveIndex = steps.findLastIndex((step) => step.ordinal <= ordinal && step.state !== 'ended')
  const next = steps[lastAliveIndex + 1]
  return next?.state === 'ended' && next.ordinal <= ordinal ? next : undefined
}

/** Why a task ended; for a failure with Mesos' message. */
export function endText({ words, names }: Pick<SeenRun, 'words' | 'names'>, { end }: EndStep): string {
  const cause = words.t(`end.${end.cause}`)
  const hasMessage = end.message !== '' && (end.cause === 'failed' || end.cause === 'invalid')
  return hasMessage && !names.hidesCauses ? `${cause}${words.colon}${maskCredentials(end.message)}` : cause
}

export function endMark(run: SeenRun, task: Task): readonly Mark[] {
  const step = endStepAt(task, run.ordinal)
  if (!step) return []
  const { cause, planned } = step.end
  const text = (): ItemText => {
    const [full, short] = [endText(run, step), run.words.t(`end.${cause}`)]
    const shortest = cause === 'givenUp' || cause === 'health' ? [run.words.t('end.short.killed')] : []
    return { labels: [full, short, ...shortest], detail: detailOf(run, task, full) }
  }
  const variant = cause === 'finished' && planned ? 'finished' : planned ? 'stopped' : 'failed'
  return [{ variant, fromMs: step.atMs, ordinal: step.ordinal, task, text }]
}
