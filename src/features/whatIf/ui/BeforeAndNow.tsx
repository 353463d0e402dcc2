/** A result's figures beside those of the earlier value, in the branch of a watched row, or else of equal weights. */
import { isWeightedFromStart } from '#narration/contest/weights.ts'
import type { Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { planAt, questionOf } from '#features/whatIf/narration/plan.ts'
import { withFullOverCapacity } from '#features/whatIf/facts/startFirst.ts'
import { belongsTo } from '#features/whatIf/facts/subjects.ts'
import { withEqualWeights } from '#features/whatIf/facts/weights.ts'
import type { Outcome } from '#features/whatIf/model/trial.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import type { SettingValue } from '#model/settings/types.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { watchedRowAt } from '#store/session/watchedRow.ts'
import { sort } from 'd3'
import { type ReactNode, useMemo } from 'react'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { useWorkerAnswer } from '#ui/widgets/useWorkerAnswer.ts'
import styles from './beforeAndNow.module.css'
import { ExampleAnswer } from './ExampleAnswer.tsx'
import { type Column, columnsOf, differsIn, outageColumn } from './figures.ts'
import { outcomeOf } from './useTrials.ts'
import { namedValueText } from './wording.ts'

const MAX_FIGURES = 2

/** Without the later actions and frameworks that the watched row has left out. */
function cutLike(parent: ScenarioDocument, watched: ScenarioDocument): ScenarioDocument {
  const frameworks = parent.frameworks.filter(({ id }) => watched.frameworks.some((one) => one.id === id))
  const actions = parent.actions && sort(parent.actions, ({ atMs = 0 }) => atMs).slice(0, watched.actions?.length)
  return { ...parent, frameworks, ...(actions && { actions }) }
}

/** Null once an edit has made the two branches differ in more than the value. */
function comparisonAt(session: Session, now: TraceMoment) {
  const branch = currentBranch(session)
  const [row, parent] = [watchedRowAt(branch, now.at), session.branches[branch.parent ?? '']]
  const planned = row && planAt(now, branch.document, session.words, row)
  if (!row || !parent || !planned?.ok) return null
  const { setting, place, toMs, document } = planned.value
  const plan = { ...planned.value, toMs: row.toMs ?? toMs }
  // The scheduler's definition is that of this branch, not of its parent.
  const { version } = plan.target
  const target = { ...plan.target, version: version && { action: version.action } }
  const original = cutLike(parent.document, document)
  const earlier = SETTINGS[setting].place(original, target)
  const { startsNewFirst = false } = row
  if (!earlier || (earlier.value === place.value && !startsNewFirst)) return null
  const base = startsNewFirst ? withFullOverCapacity(original, target) : original
  const changed =
    base && earlier.value !== place.value ? SETTINGS[setting].place(base, target)?.withValue(place.value) : base
  const isOnlyChange =
    changed && identicalUntilMs({ ...changed, untilMs: null }, { ...document, untilMs: null }) === Infinity
  if (!isOnlyChange) return null
  const question = questionOf({ ...plan, target, text: JSON.stringify(original) }, earlier.value)
  return { plan, variant: startsNewFirst ? ('startFirst' as const) : null, earlier: question }
}

function equalWeightsAt(session: Session, now: TraceMoment) {
  const { document } = currentBranch(session)
  const planned = isWeightedFromStart(now) && planAt(now, document, session.words, { setting: 'weight' })
  if (!planned || !planned.ok) return null
  const plan = planned.value
  const earlier = questionOf({ ...plan, text: JSON.stringify(withEqualWeights(plan.document)) }, 1)
  return { plan, variant: 'equalWeights' as const, earlier }
}

function Side({
  label,
  prefix,
  columns,
  outcome,
}: Readonly<{ label: string; prefix: string; columns: readonly Column[]; outcome: Outcome }>): ReactNode {
  return (
    <div>
      <dt>{label}</dt>
      {columns.map(({ id, head, owner, cellOf }) => {
        const { text: figure, detail, tone, isWords } = cellOf(outcome)
        const text = id === 'lowest' && detail ? `${figure} ${detail}` : figure
        return (
          <dd key={id} data-tone={tone}>
            {owner ? null : prefix}
            {isWords ? text : `${owner ? head : head.replace(/^./, (letter) => letter.toLowerCase())} ${text}`}
          </dd>
        )
      })}
    </div>
  )
}

interface BeforeAndNowProps {
  readonly now: TraceMoment
  /** The workload in the result's headline. The figures of another one need its name. */
  readonly subject: Workload | null | undefined
}

export function BeforeAndNow({ now, subject }: BeforeAndNowProps): ReactNode {
  const { store } = useApp()
  const words = useWords('whatIf')
  const compared = useMemo(
    () => comparisonAt(store.getState(), now) ?? equalWeightsAt(store.getState(), now),
    [store, now],
  )
  const first = useWorkerAnswer(compared && compared.earlier)
  const before = first.state === 'answered' && outcomeOf(first.answer)
  const second = useWorkerAnswer(compared && before ? questionOf(compared.plan, compared.plan.place.value) : null)
  const after = second.state === 'answered' && outcomeOf(second.answer)
  if (!compared || !before || !after) return null
  const { plan, earlier, variant } = compared
  const startsNewFirst = variant === 'startFirst'
  const { setting, place, target } = plan
  const prefix = subject && belongsTo(subject, target) ? '' : target.name + words.colon
  const all = columnsOf(words, plan, [before, after])
  const differing = all.filter((column) => differsIn(column, [before, after]))
  const outage = outageColumn(words, plan, [before, after])
  // The replay of an upgrade has to show that it is faster as well as safer.
  const candidates = (differing.length > 0 ? differing : all).filter(({ id }) => !startsNewFirst || id !== 'peak')
  const columns = outage ? [outage] : candidates.slice(0, MAX_FIGURES)
  const labelOf = (side: 'before' | 'now', value: SettingValue): string =>
    variant ? words.t(`side.${variant}.${side}`) : words.t(side, { value: namedValueText(words, setting, value) })
  return (
    <>
      {startsNewFirst ? <ExampleAnswer {...{ before, after }} /> : null}
      <dl
        className={styles.sides}
        data-watched={variant === 'equalWeights' ? undefined : setting}
        data-spread={setting === 'perHost' || undefined}
      >
        <Side label={labelOf('before', earlier.value)} {...{ prefix, columns }} outcome={before} />
        <Side label={labelOf('now', place.value)} {...{ prefix, columns }} outcome={after} />
      </dl>
    </>
  )
}
