/**
 * Builds a task's bars in the timeline, and the mark at its end. There is a bar for each step of the task, which is a
 * state as the master sees it. If the master is wrong, the step's `discrepancy` has the truth: 'cutOff', 'dead' or
 * 'stillRunning'.
 *
 * A bar draws the first of its `labels` that fits, and `detail` is its tooltip. `SeenRun` is the run up to the furthest
 * trace record that the user has seen, whose index is `run.ordinal`.
 */
import { maskCredentials } from '#model/secrets/mask.ts'
import { believerAt } from '#facts/history/belief.ts'
import { IN_FLIGHT_MS, isRealEnd, stepsToSpans, stepsUntil } from '#facts/history/steps.ts'
import type { EndStep, Task, TaskState, TaskStep } from '#facts/history/types.ts'
import { believerName } from '#narration/text/beliefText.ts'
import { lastMomentBefore } from '#facts/trace/moment.ts'
import type { Bar, BarVariant, ItemText, Mark, SeenRun } from './types.ts'
import { knownEnd } from '#facts/history/endedTasks.ts'

const VARIANT_BY_STATE: Readonly<Record<TaskState, BarVariant>> = {
  launching: 'starting',
  checking: 'starting',
  running: 'serving',
  unhealthy: 'unhealthy',
  stopping: 'stopping',
  unreachable: 'unreachable',
}

export function taskBars(run: SeenRun, task: Task): readonly Bar[] {
  const bars: Bar[] = []
  for (const [index, span] of stepsToSpans(task.steps, run).entries()) {
    const { step, fromMs } = span
    const variant = variantOf(step)
    if (!variant) continue
    const toMs = span.open ? Infinity : span.toMs
    const previousStep = task.steps[index - 1]
    const extendsLastBar = previousStep?.state === step.state && previousStep.discrepancy === step.discrepancy
    const start = extendsLastBar ? (bars.pop() as Bar) : { fromMs, ordinal: step.ordinal }
    const text = (): ItemText => barText(run, task, step, toMs)
    const unreported = unreportedBar(run, task, step, toMs)
    bars.push({ ...start, variant, toMs: unreported?.fromMs ?? toMs, task, text })
    if (unreported) bars.push(unreported)
  }
  return bars
}

/** The part of a `launching` step in which the instance already serves, if its status update is held up. */
function unreportedBar(run: SeenRun, task: Task, step: TaskStep, toMs: number): Bar | null {
  const [serving] = task.launch.service
  if (step.state !== 'launching' || step.discrepancy !== null || !serving) return null
  const { atMs: fromMs, ordinal } = serving.ordinal > step.ordinal ? serving : step
  if (Math.min(toMs, run.at) - fromMs < IN_FLIGHT_MS) return null
  const labels = [run.words.t('fact.unreported'), run.words.t('fact.short.unreported')] as const
  const text = (): ItemText => ({ labels, detail: tooltipText(run, task, labels[0]) })
  return { variant: 'unconfirmed', fromMs, toMs, ordinal, task, text }
}

/** The style of a step's bar; null if it gets none. A task that is lost but still runs is drawn as unreachable. */
function variantOf(step: TaskStep): BarVariant | null {
  if (step.state === 'ended') return step.discrepancy === 'stillRunning' ? 'unreachable' : null
  return step.discrepancy !== null && step.state === 'running' ? 'unconfirmed' : VARIANT_BY_STATE[step.state]
}

function barText(run: SeenRun, task: Task, step: TaskStep, toMs: number): ItemText {
  const texts = stateTexts(run, task, step, toMs)
  const version = versionLabel(run, task)
  // The normal state is named only while it lasts, so that the label of the bar before is not taken for the present.
  const stateLabels = variantOf(step) === 'serving' && toMs < Infinity ? [] : texts
  // Patterned bars get no version label: it would cover the pattern, and the previous bar names the version.
  const isPatterned = step.state === 'unhealthy' || step.discrepancy !== null
  const labels =
    version === null || isPatterned ? stateLabels : [...stateLabels.map((state) => `${version} · ${state}`), version]
  return { labels, detail: tooltipText(run, task, texts[0]) }
}

/** Alternative texts for a state, longest first. For a discrepancy: "dead, but the master still counts it". */
function stateTexts(run: SeenRun, task: Task, step: TaskStep, toMs: number): readonly [string, ...string[]] {
  const { state, discrepancy } = step
  const { t } = run.words
  // An ended task has a bar only if the master has lost it while its process still runs.
  if (state === 'ended') return [t('fact.lost'), t('fact.short.stillRunning')]
  const isOver = toMs < Infinity
  if (state === 'unreachable' && discrepancy === 'dead') return [t('fact.deadUnreachable'), t('fact.short.dead')]
  if (discrepancy === null) return [t(isOver && state === 'checking' ? 'task.checked' : `task.${state}`)]
  const short = t(`fact.short.${discrepancy}`)
  if (discrepancy === 'stillRunning')
    return [t(isOver ? 'fact.past.stillRunning' : 'fact.stillRunning'), t('fact.givenUp'), short]
  const believer = believerAt(lastMomentBefore(run, toMs), task.framework, [task])
  if (believer === null) return [short]
  const who = believerName(run.words, believer, task.framework)
  return [t(isOver ? `fact.past.${discrepancy}` : `fact.${discrepancy}`, { who }), short]
}

/** The task's version as a label; null while its app or job has had only one. */
function versionLabel({ ordinal }: SeenRun, { workload, version }: Task): string | null {
  const firstUpgradeOrdinal = workload.versions[1]?.ordinal ?? Infinity
  return firstUpgradeOrdinal <= ordinal ? `v${version}` : null
}

function tooltipText({ words, names }: SeenRun, { id, version, agent }: Task, state: string): string {
  return words.t('task.detail', { task: names.task(id), n: version, agent: names.component(agent), state })
}

/** The step at which the task last changed to `ended`; undefined if the master considers it alive at `ordinal`. */
export function taskEndAsOf({ steps }: Task, ordinal: number): EndStep | undefined {
  return knownEnd(stepsUntil(steps, ordinal))
}

/** Why a task ended; for a failure with Mesos' message, unless an exercise asks the learner to find the cause. */
export function endText({ words, names }: Pick<SeenRun, 'words' | 'names'>, { end }: EndStep): string {
  const cause = words.t(`end.${end.cause}`)
  const hasMessage = end.message !== '' && (end.cause === 'failed' || end.cause === 'invalid')
  if (!hasMessage || names.hidesCauses) return cause
  const code = /^(?:Command|Container) exited with status (\d+)$/.exec(end.message)?.[1]
  return `${cause}${words.colon}${code ? words.with('chapters').t('end.exit', { code }) : maskCredentials(end.message)}`
}

/** The mark at the task's end, as a list that is empty while the task lives, even if the master has reported it lost. */
export function endMark(run: SeenRun, task: Task): readonly Mark[] {
  const reported = taskEndAsOf(task, run.ordinal)?.ordinal ?? Infinity
  const step = stepsUntil(task.steps, run.ordinal)
    .filter(isRealEnd)
    .find(({ ordinal }) => ordinal >= reported)
  if (!step) return []
  const { cause, planned } = step.end
  const text = (): ItemText => {
    const [full, short] = [endText(run, step), run.words.t(`end.${cause}`)]
    // Both are kills by the scheduler: of a task that it had given up as unreachable, and of an unhealthy one.
    const shortest = cause === 'givenUp' || cause === 'health' ? [run.words.t('end.short.killed')] : []
    return { labels: [full, short, ...shortest], detail: tooltipText(run, task, full) }
  }
  const plannedVariant = cause === 'finished' ? 'finished' : 'stopped'
  return [{ variant: planned ? plannedVariant : 'failed', fromMs: step.atMs, ordinal: step.ordinal, task, text }]
}
