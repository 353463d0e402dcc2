/** What Flow says: a selected row, or else the progress and then the result of the last change. */
import { narratedRows, rowOfProgress, upgradeProgressAt } from '#views/flow/narration.ts'
import { isUnfinished } from '#views/flow/result.ts'
import { Phrases } from '#narration/text/phrases.ts'
import { selectedRowIndex } from '#store/playback/flowMoves.ts'
import { memo, type ReactNode } from 'react'
import captionStyles from '../caption/caption.module.css'
import { ResultView } from '../caption/ResultView.tsx'
import { WhyLink } from '../caption/WhyLink.tsx'
import { useSession, useWords } from '../widgets/context.ts'
import { labelOf } from './labels.ts'
import { RowText } from './RowText.tsx'
import { type FlowResult, useFlowResult } from './useFlowResult.ts'
import { useNow } from './useNow.ts'

const ResultText = memo(function ResultText({ result }: Pick<FlowResult, 'result'>): ReactNode {
  const isPlaying = useSession(({ playing }) => playing)
  const link = <WhyLink moment={{ chapter: result.chapter, result }} />
  const length = isPlaying && isUnfinished(result) ? 'brief' : 'full'
  return <ResultView result={result} length={length} isPast={isPlaying} earlier={null} link={link} />
})

export function useFlowText() {
  const words = useWords('flow')
  const { now, sheet, ordinal, last } = useNow()
  const isPlaying = useSession(({ playing }) => playing)
  const selected = sheet.rows[useSession(selectedRowIndex)]
  const { change, current, announced } = useFlowResult(now, sheet, ordinal)
  const narrated = narratedRows(sheet)
  const newest = sheet.rows[last]
  const isReading = isPlaying && narrated.includes(last) && newest?.stop === ordinal
  // A result knows nothing of an offer until it is answered. So at an awaited offer, a step explains the row.
  const isAtOffer = !isPlaying && newest?.kind === 'offer' && !newest.isMinor && newest.stop === ordinal
  const offer = isAtOffer && current?.result.waiting ? newest : undefined
  const result = selected || isReading || offer ? null : current
  const first = change.actions.length > 0 ? sheet.indexOfRecord(change.ordinal) : -1
  const start = sheet.rows[first]
  const row = selected ?? offer ?? rowOfProgress(sheet, change, first, last)
  const isStart = row === start
  const phrases = new Phrases(words)
  const progress = upgradeProgressAt({ ...now, ordinal }, change)
  const context =
    selected || !start || isStart
      ? phrases.timestamp(row?.fromMs ?? 0)
      : phrases.withDetail(labelOf(sheet.run, words, start, ordinal), progress ? words.t('replaced', progress) : '')
  // What a request's sentence says, such as that it waits for an offer, may no longer hold a few rows later.
  const isOutdated = isStart && last > first && start?.arrows.length !== 0
  const text = (
    <div className={captionStyles.text} aria-live={result && result !== announced ? 'off' : 'polite'} aria-atomic>
      {result ? (
        <ResultText result={result.result} />
      ) : row ? (
        <RowText
          sheet={sheet}
          row={row}
          context={context}
          detail={selected ? 'verdicts' : isOutdated ? 'none' : 'sentences'}
        />
      ) : (
        <>
          <h2>{words.t('intro.title')}</h2>
          <p>{words.t('intro.text')}</p>
        </>
      )}
    </div>
  )
  return { text, sheet, selected, result, announced, isAtStart: !start || narrated[0] === first }
}
