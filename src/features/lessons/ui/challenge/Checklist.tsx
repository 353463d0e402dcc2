/** A challenge's checklist: the conditions to reach and the rules to keep, each marked as met or not. */
import { type Goal, type GoalItem, goalItems, type ItemVerdict, type Verdict } from '#model/lesson/goal.ts'
import { type ReactNode, useState } from 'react'
import { Icon } from '#ui/widgets/Icon.tsx'
import { useWords } from '#ui/widgets/context.ts'
import { useScrollIntoView } from '#ui/widgets/useScrollIntoView.ts'
import styles from './challenge.module.css'
import { findingText, itemText, ruleDetails } from './goalText.ts'

interface LineProps {
  readonly item: GoalItem
  readonly isRule: boolean
  readonly verdict: ItemVerdict | undefined
}

function Line({ item, isRule, verdict }: LineProps): ReactNode {
  const words = useWords('challenge')
  const [yes, no] = isRule ? (['goal.kept', 'goal.broken'] as const) : (['goal.met', 'goal.unmet'] as const)
  const state = verdict ? words.t(verdict.met ? yes : no) : words.t('goal.checking')
  const details = ruleDetails(item, words)
  const text = (
    <span>
      <span className="unseen">{`${state}${words.colon}`}</span>
      {isRule || verdict?.met ? null : words.t('goal.title') + words.colon}
      {itemText(item, words)}
      {verdict?.finding ? <small> · {findingText(item, verdict.finding, words)}</small> : null}
    </span>
  )
  return (
    <li data-met={verdict?.met} data-rule={isRule || undefined}>
      <Icon name={verdict ? (verdict.met ? 'check' : 'cross') : 'more'} />
      {details.length === 0 ? (
        text
      ) : (
        <details>
          <summary>
            {text} <u>{words.t('goal.details')}</u>
          </summary>
          {details.map((detail) => (
            <p key={detail}>{detail}</p>
          ))}
        </details>
      )}
    </li>
  )
}

interface ChecklistProps {
  readonly goal: Goal
  /** Null while it is not known. */
  readonly verdict: Verdict | null
  /** Once the goal is solved, its rules leave their space to the explanation. */
  readonly isSolved: boolean
}

/** A rule that nobody has broken can read as if it forbade the solution, so it is listed only on request. */
export function Checklist({ goal, verdict, isSolved }: ChecklistProps): ReactNode {
  const { t } = useWords('challenge')
  const [isOpen, setOpen] = useState(false)
  const list = useScrollIntoView<HTMLUListElement>(isOpen)
  const lines = goalItems(goal).map((item, i) => ({
    item,
    isRule: i >= goal.conditions.length,
    verdict: verdict?.items[i],
  }))
  const ruleCount = lines.length - goal.conditions.length
  return (
    <>
      {ruleCount > 0 && !isSolved ? (
        <button type="button" className={styles.rules} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t('goal.rules', { count: ruleCount })}
          <Icon name={isOpen ? 'up' : 'down'} />
        </button>
      ) : null}
      <ul ref={list} className={styles.checklist} aria-label={t('goal.title')} aria-busy={verdict === null}>
        {lines.map((line, i) =>
          (isOpen && !isSolved) || !line.isRule || line.verdict?.met === false ? <Line key={i} {...line} /> : null,
        )}
      </ul>
    </>
  )
}
