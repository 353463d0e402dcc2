/** The texts of all explanations. */
import { AGENT_MESSAGES_TEXTS } from '#content/locales/features/agentMessages.ts'
import { BCS_MESSAGES_TEXTS } from '#content/locales/features/bcsMessages.ts'
import { MARATHON_MESSAGES_TEXTS } from '#content/locales/features/marathonMessages.ts'
import { MASTER_MESSAGES_TEXTS } from '#content/locales/features/masterMessages.ts'
import { SCHEDULER_MESSAGES_TEXTS } from '#content/locales/features/schedulerMessages.ts'
import { STEP_CAPTION_TEXTS } from '#content/locales/features/stepCaption.ts'
import { TIMERS_TEXTS } from '#content/locales/features/timers.ts'
import type { Params, Words } from '#content/locales/words.ts'

const TABLES = [
  SCHEDULER_MESSAGES_TEXTS,
  MASTER_MESSAGES_TEXTS,
  AGENT_MESSAGES_TEXTS,
  MARATHON_MESSAGES_TEXTS,
  BCS_MESSAGES_TEXTS,
  TIMERS_TEXTS,
  STEP_CAPTION_TEXTS,
] as const

type KeysOf<Table> = Table extends { readonly en: infer Texts } ? keyof Texts : never
type TextKey = KeysOf<(typeof TABLES)[number]>
type IdsAfter<Prefix extends string, Key = TextKey> = Key extends `${Prefix}.${infer Id}` ? Id : never

export type TextId = Extract<IdsAfter<'happens'>, IdsAfter<'purpose'>>

export interface Explanation {
  readonly headline: string
  /** Why the protocol needs the step. */
  readonly why: string
}

function textOf({ lang }: Words, key: TextKey): string {
  const texts: Readonly<Record<string, string>> | undefined = TABLES.find(({ en }) => key in en)?.[lang]
  return texts?.[key] as string
}

/** A headline may begin with a name, which keeps its case, or with a phrase such as "the agent". */
export function capitalized(headline: string): string {
  return headline.replace(/^(?:t(?=he )|y(?=our ))/, (letter) => letter.toUpperCase())
}

export function explanationOf(words: Words, id: TextId, params: Params = {}): Explanation {
  return {
    headline: capitalized(words.say(textOf(words, `happens.${id}`), params)),
    why: words.say(textOf(words, `purpose.${id}`), params),
  }
}
