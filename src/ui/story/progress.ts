/** What the story shows in a given state. The map, its boxes and the sequence all read this. */
import type { StoryMessage } from '#narration/launchSteps/messages.ts'
import type { StoryState } from './player.ts'

export interface Progress {
  /** The numbered rows of the sequence. */
  readonly sent: readonly StoryMessage[]
  /** The message of the current step. The ending has none. */
  readonly current: StoryMessage | undefined
  /** Whether the current message is being animated. */
  readonly isFlying: boolean
  readonly hasExecutor: boolean
  /** The state of the agent's only CPU. `pending`: it has a task that is not running yet. */
  readonly cpu: 'free' | 'offered' | 'pending' | 'running'
  /** Undefined until the user has asked for the app. */
  readonly app: string | undefined
}

function cpuOf(arrived: readonly StoryMessage[], current: StoryMessage | undefined): Progress['cpu'] {
  if (current?.meaning === 'reports' || arrived.at(-1)?.meaning === 'reports') return 'running'
  if (arrived.some(({ to }) => to === 'agent')) return 'pending'
  const last = arrived.at(-1)?.meaning
  return current?.meaning === 'offers' || last === 'offers' || last === 'accepts' ? 'offered' : 'free'
}

export function progressOf({ phase, n, isMoving }: StoryState, narrated: readonly StoryMessage[]): Progress {
  const sent = phase === 'end' ? narrated : narrated.slice(0, n)
  const current = phase === 'end' ? undefined : narrated[n - 1]
  const arrived = sent.filter((message) => !isMoving || message !== current)
  const hasExecutor = arrived.some(({ to }) => to === 'executor')
  return { sent, current, isFlying: isMoving, hasExecutor, cpu: cpuOf(arrived, current), app: sent.at(-1)?.app }
}

/** The SVG attributes that style and animate a message. Its key stays the same from the steps to the ending. */
export function messageAttributes(message: StoryMessage, { current, isFlying }: Progress) {
  const classes = [message.kind, message === current && (isFlying ? 'current flying' : 'current')]
  return { key: String(message.step), class: `message ${classes.filter(Boolean).join(' ')}` }
}
