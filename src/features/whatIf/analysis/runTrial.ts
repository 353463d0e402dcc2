/** Runs a scenario with another value of one setting, and measures it. */
import { Replay } from '#analysis/why/replay.ts'
import { must } from '#base/assert.ts'
import { refusalsOf } from '#narration/refusals/actionRefusal.ts'
import { outcomeAt } from '#features/whatIf/narration/outcome.ts'
import { wasApplied } from '#features/whatIf/narration/versions.ts'
import { MAX_TRIAL_RECORDS, type Trial, type TrialAnswer } from '#features/whatIf/model/trial.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { SETTINGS } from '#model/settings/settings.ts'

/** A stale trial stops only between two steps, and a whole small run would fit into one of the usual size. */
const EVENTS_PER_STEP = 100
/** Progress is reported after so many records, which a small run never reaches. */
const PROGRESS_RECORDS = 50_000
/** The statuses with which Marathon and BCS answer an invalid definition. */
const INVALID: ReadonlySet<number | null> = new Set([400, 422])

export function* runWhatIf(
  original: ScenarioDocument,
  trial: Trial,
  maxRecords = MAX_TRIAL_RECORDS,
): Generator<TrialAnswer | void, TrialAnswer> {
  const { setting, target, value, toMs } = trial
  const place = must(SETTINGS[setting].place(original, target), 'the subject has the setting')
  const document = value === place.value ? original : place.withValue(value)
  const scenario = parseScenario({ ...document, untilMs: toMs })
  if (!scenario.ok) return { state: 'refused', reason: scenario.error.map(({ message }) => message).join('; ') }

  const run = Replay.start(scenario.value, { bodies: true, maxRecords })
  const { trace } = run
  let reportedRecords = 0
  for (const steps = run.advance(toMs, EVENTS_PER_STEP); !steps.next().done;) {
    const isDue = trace.count >= reportedRecords + PROGRESS_RECORDS
    if (isDue) reportedRecords = trace.count
    yield isDue ? { state: 'running', progress: (trace.at[trace.count - 1] ?? 0) / toMs } : undefined
  }
  if (run.hasTooManyRecords) return { state: 'overBudget' }

  const isChanged = (index: number): boolean => document.actions?.[index] !== original.actions?.[index]
  const [, refusal] =
    [...refusalsOf(trace, document)].find(([index, { status }]) => isChanged(index) && INVALID.has(status)) ?? []
  if (refusal) return { state: 'refused', reason: refusal.reasons.filter((one) => typeof one === 'string').join('; ') }
  const end = run.momentAt(toMs)
  if (value !== place.value && !wasApplied(end, target, place, value)) return { state: 'notApplied' }
  return { state: 'done', outcome: outcomeAt(end, document, trial), records: trace.count }
}
