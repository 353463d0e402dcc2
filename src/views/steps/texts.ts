/** The texts of all explanations. */
import type { Params, TextsOf, Words } from '#content/locales/words.ts'

const TABLES = [
  'schedulerMessages',
  'masterMessages',
  'agentMessages',
  'marathonMessages',
  'bcsMessages',
  'timers',
  'stepCaption',
] as const

type TextKey = { [Table in (typeof TABLES)[number]]: keyof TextsOf<Table> }[(typeof TABLES)[number]]
type IdsAfter<Prefix extends string, Key = TextKey> = Key extends `${Prefix}.${infer Id}` ? Id : never

export type TextId = Extract<IdsAfter<'happens'>, IdsAfter<'purpose'>>

export interface Explanation {
  readonly headline: string
  /** Why the protocol needs the step. */
  readonly why: string
}

function textOf({ sentencesOf }: Words, key: TextKey): string {
  const tables: readonly Readonly<Record<string, string>>[] = TABLES.map(sentencesOf)
  return tables.find((texts) => key in texts)?.[key] as string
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
