/** The title that a run gets when it is shared. It names the run with all its branches, and is stored with it. */
import { asObject } from '#base/json.ts'
import type { LinkIntro } from '#model/link/types.ts'
import type { SessionWriter } from './sessionWriter.ts'

export interface RunTitle {
  /** Plain text. Empty if the run was shared without a title. */
  readonly text: string
  /** Whether it is the headline that Share proposed, and so only true of the moment that was shared. */
  readonly isProposed: boolean
  /** Whether it came with a link. Otherwise the user has typed it, or has shared the run with it. */
  readonly isReceived: boolean
}

export function parseTitle(value: unknown): RunTitle | null {
  const { text, isProposed, isReceived } = asObject(value) ?? {}
  if (typeof text !== 'string') return null
  return { text, isProposed: isProposed === true, isReceived: isReceived === true }
}

/** Gives the open run the title of a link into it, unless the user has named the run themselves. */
export function receiveTitle(writer: SessionWriter, { title: text, headline }: LinkIntro = {}): void {
  const { title } = writer.session
  if (!text || title?.text === text || title?.isReceived === false) return
  writer.set({ title: { text, isProposed: text === headline, isReceived: true } })
}
