/**
 * Text of the current moment, for the slider and the live region: `2.104 s, event 37 of 212, Offer, Master to
 * Marathon`.
 */
import type { Words } from '#content/locales/words.ts'
import { componentsOf, LaneRegistry } from '#derive/diagram/lanes.ts'
import { MessageLooks } from '#derive/diagram/messages.ts'
import { DEFAULT_VIEW } from '#derive/view.ts'
import { headOf } from '#store/playback/follow.ts'
import type { Branch } from '#store/session/session.ts'
import { componentName, messageText } from '../widgets/names.ts'

interface Seen {
  readonly lanes: LaneRegistry
  readonly looks: MessageLooks
}

const SEEN = new WeakMap<Branch['trace'], Seen>()

/** Lanes and labels at the depth of the twelve steps. */
function seenOf({ trace, scenario }: Branch): Seen {
  let seen = SEEN.get(trace)
  if (!seen) {
    const lanes = new LaneRegistry(componentsOf(scenario), DEFAULT_VIEW)
    seen = { lanes, looks: new MessageLooks(trace, lanes) }
    SEEN.set(trace, seen)
  }
  return seen
}

/** Name of a lane as sender or receiver of a message. A lane that stands for many components is named by its role. */
function laneEndName(words: Words, id: string): string {
  if (id === 'agents') return words.t('lane.agents', { count: 2 })
  if (['observer', 'updates', 'execdriver', 'executor', 'task', 'daemon', 'process'].includes(id)) {
    return words.maybe(`lane.${id}`, {}, id)
  }
  return componentName(words, id)
}

/** Short description of the message at a record; empty if the record is not a message. */
export function eventText(words: Words, branch: Branch, ordinal: number): string {
  const { trace } = branch
  if (ordinal < 0 || ordinal >= trace.count) return ''
  const head = headOf(trace, ordinal)
  if (trace.typeOf(head) !== 'sent') return ''
  const { lanes, looks } = seenOf(branch)
  const message = messageText(words, looks.at(head), 'figure')
  const step = trace.stepOf(head)
  // The ends of a step are named by their lanes, as in the diagram, without drivers and executor ids.
  const nameOf = (number: number | undefined): string => {
    const id = trace.text(number ?? 0)
    const lane = step > 0 ? lanes.laneOf(id) : null
    return lane ? laneEndName(words, lane.component ?? lane.id) : componentName(words, id)
  }
  const [from, to] = [nameOf(trace.from[head]), nameOf(trace.to[head])]
  const name = words.t('message.name', { message, from, to })
  return step > 0 ? words.t('message.withStep', { n: step, name }) : name
}

export function momentText(words: Words, branch: Branch, ordinal: number): string {
  const { trace } = branch
  if (ordinal >= trace.count) return words.t('dialog.loading')
  const at = ordinal < 0 ? 0 : (trace.at[ordinal] as number)
  const moment = words.t('transport.moment', { s: words.seconds(at), n: ordinal + 1, count: trace.count })
  const event = eventText(words, branch, ordinal)
  return event === '' ? moment : `${moment}, ${event}`
}
