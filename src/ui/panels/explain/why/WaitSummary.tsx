/** The top of the Why? dialog: the status of an app or framework, and the main cause if it waits. */
import { countStatement, countText, statusIn } from '#narration/text/censusText.ts'
import { hasNoTasksLeft } from '#narration/text/failureText.ts'
import { isRelaunching, leadsWithCount, statusDetails } from '#narration/text/statusText.ts'
import { assumptionTexts, factsWithoutFailureMessage, obstaclesText, savedWaitText } from '#narration/text/whyText.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Explanation } from '#model/explanation.ts'
import { isOrdinary } from '#model/headcount.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { Unbroken } from '../../../widgets/Unbroken.tsx'
import { ownerName } from '../../inspect/cluster/clusterText.ts'
import { whyText } from './displayText.ts'
import styles from './why.module.css'

function Heading({ text }: { readonly text: string }): ReactNode {
  return (
    <h3 className={styles.head}>
      <Unbroken text={text} />
    </h3>
  )
}

function Paragraph({ text }: { readonly text: string }): ReactNode {
  return (
    <p className={styles.first}>
      <Unbroken text={text} />
    </p>
  )
}

export function WaitSummary({ explanation, owner }: Readonly<{ explanation: Explanation; owner: Owner }>): ReactNode {
  const name = ownerName(owner)
  const words = useWords('why')
  const status = statusIn(explanation)
  const [all, details] = [countText(words, status), statusDetails(words, explanation)]
  const isFailing = explanation.failures?.looping === true
  const failingText = words.t(explanation.failures?.kind === 'finished' ? 'finishing' : 'failing', { name })
  const statement = leadsWithCount(explanation) ? countStatement(words, status, name) : null
  if (hasNoTasksLeft(explanation) && statement === null) return <Heading text={words.t('noTasksLeft', { name })} />
  const { why, since } = explanation
  if (!explanation.waiting || why === null) {
    const ownCount = statement === null ? words.t('isWell', { name, all }) : words.t('count', { all: statement })
    const count = explanation.waitedInDump
      ? savedWaitText(words, explanation, name, countStatement(words, status, name))
      : ownCount
    const sentences = isFailing && statement === null ? [] : [count, ...details, ...assumptionTexts(words, explanation)]
    return (
      <>
        {isFailing ? <Heading text={failingText} /> : null}
        {sentences.length > 0 ? <Paragraph text={sentences.join(words.gap)} /> : null}
      </>
    )
  }
  const facts = factsWithoutFailureMessage(explanation)
  const obstacles = obstaclesText(words, explanation)
  const headline = isFailing ? failingText : (statement ?? words.t('waits', { name }))
  const count =
    statement === null && since !== null && !facts.deleting && !isRelaunching(explanation)
      ? words.t('since', { s: words.number(since / 1000, 1), all })
      : (status.serving > 0 || isFailing) && headline !== statement && words.t('count', { all: statement ?? all })
  const statusText = [...(count ? [count] : []), ...details].join(words.gap)
  // The cause does not repeat what became of the instances, so an unusual status must precede it.
  const isStatusFirst = statement !== null || !isOrdinary(status)
  return (
    <div className="stack" aria-live="polite">
      <Heading text={facts.how === 'onlyInDump' ? name : headline} />
      {statusText && isStatusFirst ? <Paragraph text={statusText} /> : null}
      <Paragraph text={whyText(words, why, facts, owner.framework, status.groups)} />
      {obstacles === null ? null : <Paragraph text={obstacles} />}
      {statusText && !isStatusFirst ? (
        <p className="muted">
          <Unbroken text={statusText} />
        </p>
      ) : null}
      {explanation.assumedChecks ? (
        <p className="muted">{assumptionTexts(words, explanation).join(words.gap)}</p>
      ) : null}
    </div>
  )
}
