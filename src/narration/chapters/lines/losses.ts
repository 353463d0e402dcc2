/** Adds what came of a lost message to the line of the action that lost it, and to that of the launch that it hit. */
import { isExpectedMessage } from '#model/actions/losses.ts'
import { lossEffectsAt } from '#facts/recovery/effects.ts'
import { completionText, lossSentences, lossText } from '../../text/lossText.ts'
import { isPartOfLaunch, lastOrdinalOfLaunch, launchChapterOf, launchOfChapter } from '../launches.ts'
import { findMessage } from '#facts/recovery/messages.ts'
import type { LineContext } from '../context.ts'
import type { ChapterLog } from '../scan/types.ts'

import type { ChapterLine } from './line.ts'

/** If an action loses several messages, the recovery follows the last. */
function lostMessageOf(chapter: ChapterLog, cursor: number): number | undefined {
  return chapter.events.findLast(({ kind, ordinal }) => kind === 'lost' && ordinal <= cursor)?.messages[0]
}

function describeLoss({ scan, phrases, cursor }: LineContext, sent: number, launchChapter: ChapterLog | null) {
  const launch = launchChapter && launchOfChapter(scan, launchChapter)
  const last = Math.min(cursor, launchChapter ? lastOrdinalOfLaunch(launchChapter) : Infinity)
  const effects = lossEffectsAt(scan.traceMomentAt(last), sent, launch)
  return { effects, launch, sentences: lossSentences(phrases, effects, launch) }
}

/** For the line of any action on the cluster. */
export function withLossEffects(context: LineContext, line: ChapterLine): ChapterLine {
  const { scan, phrases, chapter, cursor } = context
  if (!scan.latest.lossChapters.includes(chapter) || phrases.words.hidesCauses) return line
  const sent = lostMessageOf(chapter, cursor)
  if (sent === undefined) return withOtherMessage(context, line)
  const describe = () => describeLoss(context, sent, launchChapterOf(scan, sent))
  const caption = () => {
    const own = line.caption()
    const { effects, launch, sentences } = describe()
    const headline = completionText(phrases, effects, launch) ?? own.headline
    return sentences.length === 0 ? { ...own, headline } : phrases.caption(headline, ...sentences, ...own.sentences)
  }
  return {
    ...line,
    dependsOnTime: true,
    details: () => [...describe().sentences, ...(line.details?.() ?? [])],
    caption,
  }
}

/** Says so if the id of a `loseMessage` has gone to a message that it does not lose. */
function withOtherMessage({ scan, phrases, chapter, cursor }: LineContext, line: ChapterLine): ChapterLine {
  const { action } = chapter
  if (action?.do !== 'loseMessage') return line
  const id = action['message']
  if (typeof id !== 'string') return { ...line, dependsOnTime: true }
  const sent = findMessage(scan.trace, id, scan.timeOf(chapter.firstOrdinal))
  if (sent === null || scan.deliveryAt(sent, cursor) !== 'arrived') return { ...line, dependsOnTime: true }
  const [name, to] = [scan.trace.nameAt(sent), scan.trace.toAt(sent)]
  const isCall = isExpectedMessage(action as object, name, to)
  const reason = lossText(phrases, isCall ? 'spared.call' : 'spared.other', { id, name, to })
  const headline = lossText(phrases, 'spared.headline')
  return {
    ...line,
    result: lossText(phrases, 'spared'),
    title: phrases.paragraph([line.title, headline]),
    details: () => [reason],
    caption: () => phrases.caption(headline, reason),
  }
}

/** For the line of a workload. The summary has the sentences already, below the action. */
export function withLossInLaunch(context: LineContext, line: ChapterLine): ChapterLine {
  const { scan, phrases, chapter, cursor } = context
  // A message that is lost after a chapter has ended belongs to its sequel.
  const lastOrdinal = chapter.nextChapterAt(cursor)?.takeoverOrdinal ?? cursor
  const sent = scan.latest.lossChapters
    .flatMap((loss) => lostMessageOf(loss, Math.min(cursor, lastOrdinal)) ?? [])
    .findLast((message) => isPartOfLaunch(scan, chapter.root, message))
  if (sent === undefined || phrases.words.hidesCauses) return line
  const caption = () => {
    const own = line.caption()
    const { effects, launch } = describeLoss(context, sent, chapter.root)
    const { stall, name } = effects
    // The line has the cause of a wait itself.
    const news =
      stall?.kind === 'waits' ? { ...effects, stall: { ...stall, cause: { why: null, facts: {} } } } : effects
    const [first, ...others] = lossSentences(phrases, news, launch)
    if (!first) return own
    const opening = lossText(phrases, 'wasLost', { name }) + phrases.words.gap + first
    return phrases.caption(own.headline, opening, ...others, ...(line.outcome === 'running' ? [] : own.sentences))
  }
  return { ...line, caption, dependsOnTime: line.dependsOnTime || cursor < lastOrdinalOfLaunch(chapter.root) }
}
