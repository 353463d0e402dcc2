import type { WorkloadLineParts } from './line.ts'
import { isObstacle } from '#facts/waits/causeClasses.ts'
import { nonEmptyTexts } from '../../text/phrases.ts'
import { shortCauseText } from '../../text/shortCauseText.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** A continued chapter (`scan/continuations.ts`) still names what it has waited for: "…; waited: no agent has 2 CPUs". */
export function withEndedWait(context: WorkloadContext, parts: WorkloadLineParts): WorkloadLineParts {
  const { phrases, chapter, workload, playbackOrdinal, state, diagnosis } = context
  const wait = chapter.continuations.findLast(
    ({ visibleFromOrdinal, endedWait }) =>
      visibleFromOrdinal <= playbackOrdinal && endedWait && isObstacle(endedWait.why),
  )?.endedWait
  if (!wait || wait.why === diagnosis?.why || phrases.words.hidesCauses) return parts
  const waited = phrases.t('brief.waited', { why: shortCauseText(phrases, wait, workload) })
  const withWait = (text: string | undefined): string => nonEmptyTexts([text, waited]).join(phrases.t('semicolon'))
  return { ...parts, remark: withWait(parts.remark), ...(state === 'running' && { result: withWait(parts.result) }) }
}
