/** What a solved challenge teaches: what it cost, the learner's change, the sample solution with its trade-off, and the root cause. */
import { documentText } from '#content/locales/documentText.ts'
import { editsBetween } from '#views/compare/edits.ts'
import { OTHER_SOLUTIONS, type OtherSolution } from '#features/lessons/content/gallery/challenges/otherSolutions.ts'
import { solutionCost } from '#features/lessons/facts/solutionCost.ts'
import { type ReactNode, useMemo } from 'react'
import { useBranch, useGrowingBranch, useWords } from '#ui/widgets/context.ts'
import { useShownPartTexts } from '../lessons/useLesson.ts'
import styles from './challenge.module.css'
import { changeTexts } from '#ui/changes/changeText.ts'
import type { GoalProps } from './Diagnosis.tsx'
import { timeText } from './goalText.ts'
import { useVerdict } from './useVerdict.ts'

function Section({ title, text }: { readonly title: string; readonly text: string }): ReactNode {
  return text === '' ? null : (
    <div className={styles.section} data-help>
      <h3>{title}</h3>
      <p>{text}</p>
    </div>
  )
}

/** Shown only if the run fails without these actions: they may be left over from a failed attempt. */
function Explanation({ lesson, goal, other }: GoalProps & { readonly other: OtherSolution }): ReactNode {
  const { t, lang } = useWords('challenge')
  const document = useBranch((branch) => branch.document)
  const without = useMemo(() => {
    const used = editsBetween(lesson.scenario, document).right.filter((action) => other.actions.includes(action.do))
    return { ...document, actions: (document.actions ?? []).filter((action) => !used.includes(action)) }
  }, [lesson, document, other])
  const reply = useVerdict(goal, lesson.scenario, without)
  const isNeeded = reply.state === 'answered' && reply.answer?.solved === false
  return isNeeded ? <Section title={t('goal.whyItWorks')} text={documentText(other.text, lang)} /> : null
}

function Cost({ lesson }: Pick<GoalProps, 'lesson'>): ReactNode {
  const words = useWords('challenge')
  const { trace, scenario, document } = useGrowingBranch()
  const ordinal = trace.count - 1
  const costs = solutionCost({ trace, scenario, ordinal, at: trace.at[ordinal] ?? 0 }, lesson.scenario, document)
  const texts = costs.map(({ ms, ...cost }) =>
    words.t(cost.fewest === 0 ? 'cost.down' : 'cost.degraded', { ...cost, time: timeText(ms, words) }),
  )
  return <Section title={words.t('cost.title')} text={texts.join('\n')} />
}

export function Debrief({ lesson, goal }: GoalProps): ReactNode {
  const words = useWords('challenge')
  const { t } = words
  const formatText = useShownPartTexts(lesson)
  const changes = useBranch(({ document, trace }) => changeTexts(words, lesson.scenario, document, trace).join('\n'))
  return (
    <>
      <Cost lesson={lesson} />
      <Section title={t('goal.yours')} text={changes} />
      {OTHER_SOLUTIONS[lesson.id ?? '']?.map((other, i) => (
        <Explanation key={i} {...{ lesson, goal, other }} />
      ))}
      <Section title={t('goal.solution')} text={formatText(goal.solution?.text)} />
      <Section title={t('goal.cause')} text={formatText(goal.cause)} />
    </>
  )
}
