/**
 * The translated texts of the landing page's guided tour (the story), which explains one launch message by message.
 * A message's `meaning` is a verb such as `offers`. Its texts have keys such as `tell.offers`, with these prefixes:
 * `tell` is the narrator's sentence, `said` the sender's quote, `means` the arrow's label, `brief` its short form.
 */
import { STEP_TEXTS } from '#content/locales/features/steps.ts'
import { STORY_TEXTS } from '#content/locales/features/story.ts'
import { UNIT_TEXTS } from '#content/locales/features/units.ts'
import { LANGUAGES, nextLang } from '#content/locales/languages.ts'
import { type Lang, type Params, wordsFor } from '#content/locales/words.ts'
import type { CpusAndMemory } from '#derive/story/amount.ts'
import type { StoryMessage } from '#derive/story/messages.ts'
import { amountText, cpusAndMemoryText } from '#derive/text/amounts.ts'

/** `language` is the label of the language button: the name of the next language. */
export type StoryKey = keyof typeof STORY_TEXTS.en | 'language'

export type StoryWords = ReturnType<typeof storyWords>

const stateOf = ({ state }: StoryMessage) => (state === 'TASK_RUNNING' ? 'running' : 'starting')

const FIRST_OFFER_STEP = 2

/** The end of a text's key, as in `said.running`. The tour's only decline happens because no app waits yet. */
function keySuffix(message: StoryMessage): string {
  if (message.meaning === 'declines') return 'nothingWaits'
  return message.meaning === 'reports' ? stateOf(message) : message.meaning
}

function sentenceKey({ meaning, from, step }: StoryMessage): StoryKey {
  if (meaning === 'offers') return step === FIRST_OFFER_STEP ? 'tell.offers' : 'tell.offersAgain'
  if (meaning === 'declines') return 'tell.nothingWaits'
  if (meaning === 'launches') return `tell.launches.${from}`
  if (meaning === 'reports') return `tell.reports.${from}`
  return `tell.${meaning}`
}

export function storyWords(lang: Lang) {
  const texts = wordsFor(lang, STORY_TEXTS)
  const say = (key: StoryKey, params: Params = {}): string =>
    key === 'language' ? LANGUAGES[nextLang(lang)].name : texts.maybe(key, params, key)
  const units = wordsFor(lang, UNIT_TEXTS)
  const cpus = (count: number): string => amountText(units, 'cpus', count)
  const amount = (size: CpusAndMemory): string => cpusAndMemoryText(units, size.cpus, size.memMb)
  const paramsOf = (message: StoryMessage): Params => ({
    ...(message.app && { app: message.app }),
    ...(message.state && { state: say(`state.${stateOf(message)}`) }),
    ...(message.offered && { cpus: cpus(message.offered.cpus), amount: amount(message.offered) }),
  })
  const meaningText = (kind: 'said' | 'means' | 'brief', message: StoryMessage): string =>
    say(`${kind}.${keySuffix(message)}` as StoryKey, paramsOf(message))
  return {
    lang,
    say,
    cpus,
    /** `1 CPU, 128 MB` */
    amount,
    /** Names the sender and the receiver, for screen readers. */
    fromTo: ({ from, to }: StoryMessage) => say('from', { from: say(from), to: say(to) }),
    /** The message's name in the DC/OS documentation's figure of a launch. */
    term: ({ meaning }: StoryMessage) => say(`term.${meaning}`),
    /** Description of the message in one sentence of at most 15 words. */
    sentenceFor: (message: StoryMessage) => say(sentenceKey(message), paramsOf(message)),
    /** Shown by “Tell me more”: the explanation of the message's step. */
    explain: ({ step }: StoryMessage) => STEP_TEXTS[lang][`step.${step}.text`],
    /** The message as a quote of its sender. */
    quoteFor: (message: StoryMessage, isLast = false) => {
      if (isLast) return say('said.last')
      if (!message.offered) return meaningText('said', message)
      return say('said.offers', { cpus: say('cpus.are', { count: message.offered.cpus }) })
    },
    /** Short label next to the arrow after the message was explained. */
    labelFor: (message: StoryMessage, isBrief = false) => meaningText(isBrief ? 'brief' : 'means', message),
  } as const
}
