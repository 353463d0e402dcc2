/**
 * Completes and caches the labels of rows in the detailed sequence diagram. `sent`, `arrival` and `event` are indexes
 * of trace records, and `cursor` is that of the playback position. `list` holds the rows of one diagram.
 */
import { getOrAdd } from '#base/collections.ts'
import { seriesIndex } from '#facts/trace/seriesIndex.ts'
import { knownInstances, ownerOfMessage } from '#facts/records/instances.ts'
import { type MessageStyle, messageStyle } from '#facts/records/messageStyle.ts'
import { type LabelContext, messageLabel } from './labels.ts'
import type { RowList } from './rowList.ts'
import type { DiagramRow } from './types.ts'

type Context = LabelContext & { readonly list: RowList }
type Labels = Pick<DiagramRow, 'label' | 'shortLabel'>
/** The owner is the app or framework that a row is about. */
type LabelAndOwner = Labels & MessageStyle & Pick<DiagramRow, 'owner'>

const CACHE = new WeakMap<RowList, Map<string, LabelAndOwner>>()
const MAX_CACHED_LABELS = 500

/** Cached, since a message's label may need to read the offers of a thousand agents. */
export function labelAndOwner(context: Context, sent: number, arrival: number | null): LabelAndOwner {
  const cache = getOrAdd(CACHE, context.list, () => new Map<string, LabelAndOwner>())
  if (cache.size > MAX_CACHED_LABELS) cache.clear()
  return getOrAdd(cache, cacheKey(context, sent, arrival), () => ({
    ...withAgentIfLaneIsShared(context, sent, messageLabel(context, sent, arrival)),
    ...messageStyle(context.run, sent),
    owner: ownerOfMessage(context.run, sent),
  }))
}

/** Joins everything that a message's label and owner depend on. */
function cacheKey({ run, words, dialect, cursor }: Context, sent: number, arrival: number | null): string {
  // An exercise may hide the causes of problems, and the dialect selects the API whose message names are shown.
  const wording = [words.lang, words.hidesCauses, dialect]
  // Only an offer's label changes during playback.
  const playbackMs = run.messageTypeOf(sent).kind === 'offer' ? run.trace.at[cursor] : null
  // The request that submits an app has no owner until the trace knows that app.
  const appCount = seriesIndex(run.trace).withTopic('app').length
  // A label omits the id of an instance while it is the only one in the run.
  const hasSeveralInstances = knownInstances(run.trace).byId.size > 1
  return [sent, arrival, ...wording, playbackMs, appCount, hasSeveralInstances].join()
}

/** In a large cluster, most agents share the lane `agents`. A label there names its agent: "ping (agent-20)". */
export function withAgentIfLaneIsShared({ list: { visibility }, words }: Context, event: number, labels: Labels) {
  const participant = visibility.participantsOf(event).find((one) => visibility.laneOf(one) === 'agents')
  if (!participant) return labels
  const agentId = participant.program // The OS process that the sender or receiver is part of.
  const withAgent = (label: string) => words.t('glossed', { name: label, gloss: agentId })
  return { label: withAgent(labels.label), shortLabel: withAgent(labels.shortLabel) }
}
