/**
 * Picks the writer for the line of an Overview chapter. A chapter is one cause and its outcome, and its line is the
 * summary at the playback position, such as "Submit /api: running after 7.1 s".
 */
import { isNetworkFault } from '#model/actions/traits.ts'
import type { LineContext } from '../context.ts'
import type { ChapterLog } from '../scan/types.ts'
import { actionLine } from './actionLine.ts'
import { groupLine } from './groupLine.ts'
import type { ChapterLine } from './line.ts'
import { withLossEffects, withLossInLaunch } from './losses.ts'
import { offerLine } from './offerLine.ts'
import { refusedLine } from './refusedLine.ts'
import { startLine } from './startLine.ts'
import { workloadLine } from './workloadLine.ts'

/** The line of a group of apps is made from those of its apps (children). */
export function writeLine(context: LineContext, lineOfChild: (child: ChapterLog) => ChapterLine): ChapterLine {
  const { phrases, chapter } = context
  if (chapter.origin === 'start') return startLine(context)
  if (chapter.kind === 'offer') return offerLine(context)
  const refused = refusedLine(context)
  if (refused) return refused
  if (chapter.workload) return withLossInLaunch(context, workloadLine(context))
  const line = groupLine(context, lineOfChild) ?? withLossEffects(context, actionLine(context))
  // A challenge asks the user to find a cause, so the line hides a network fault and says "expand it for details".
  const isFaultHidden = phrases.words.hidesCauses && chapter.action && isNetworkFault(chapter.action)
  return isFaultHidden ? { ...line, label: phrases.t('fault.hidden'), result: phrases.t('fault.open') } : line
}
