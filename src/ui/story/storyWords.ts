/** The translated texts of the landing page's guided tour (the story), which explains one launch message by message. */
import { STEP_TEXTS } from '#content/locales/features/steps.ts'
import { STORY_TEXTS } from '#content/locales/features/story.ts'
import { UNIT_TEXTS } from '#content/locales/features/units.ts'
import { LANGUAGES, nextLang } from '#content/locales/languages.ts'
import { type Lang, type Params, wordsFor } from '#content/locales/words.ts'
import type { CpusAndMemory } from '#derive/story/amount.ts'
import type { Meaning, StoryMessage } from '#derive/story/messages.ts'
import { amountText, cpusAndMemoryText } from '#derive/text/amounts.ts'

/** `language` is the label of the language button: the name of the next language. */
export type StoryKey = keyof typeof STORY_TEXTS.en | 'language'

export interface StoryWords {
  readonly lang: Lang
  readonly say: (key: StoryKey, params?: Params) => string
  readonly cpus: (count: number) => string
  /** `1 CPU, 128 MB` */
  readonly amount: (amount: CpusAndMemory) => string
  /** Names the sender and the receiver, for screen readers. */
  readonly fromTo: (message: StoryMessage) => string
  /** The message's name in the DC/OS figure. */
  readonly term: (message: StoryMessage) => string
  /** Description of the message in one sentence of at most 15 words. */
  readonly sentenceFor: (message: StoryMessage) => string
  /** Shown by “Tell me more”: the explanation of the message's step. */
  readonly explain: (message: StoryMessage) => string
  /** The message as a quote of its sender. */
  readonly quoteFor: (message: StoryMessage, isLast?: boolean) => string
  /** Short label next to the arrow after the message was explained. */
  readonly labelFor: (message: StoryMessage, isBrief?: boolean) => string
}

function keySuffix(meaning: Meaning): string {
  if (meaning.is === 'declines') return 'nothingWaits'
  if (meaning.is === 'reports') return meaning.state === 'running' ? 'running' : 'starting'
  return meaning.is
}

function sentenceKey({ meaning, from }: StoryMessage): StoryKey {
  if (meaning.is === 'offers') return meaning.isFirst ? 'tell.offers' : 'tell.offersAgain'
  if (meaning.is === 'declines') return 'tell.nothingWaits'
  if (meaning.is === 'launches') return from === 'master' ? 'tell.launches.master' : 'tell.launches.agent'
  if (meaning.is === 'reports') return `tell.reports.${from === 'client' ? 'executor' : from}`
  return `tell.${meaning.is}`
}

export function storyWords(lang: Lang): StoryWords {
  const texts = wordsFor(lang, STORY_TEXTS)
  const say = (key: StoryKey, params: Params = {}): string =>
    key === 'language' ? LANGUAGES[nextLang(lang)].name : texts.maybe(key, params, key)
  const units = wordsFor(lang, UNIT_TEXTS)
  const cpus = (count: number): string => amountText(units, 'cpus', count)
  const amount = ({ cpus: count, memMb }: CpusAndMemory): string => cpusAndMemoryText(units, count, memMb)
  const paramsOf = (meaning: Meaning): Params => ({
    ...('app' in meaning ? { app: meaning.app } : {}),
    ...(meaning.is === 'reports'
      ? { state: say(meaning.state === 'running' ? 'state.running' : 'state.starting') }
      : {}),
    ...(meaning.is === 'offers' ? { cpus: cpus(meaning.amount.cpus), amount: amount(meaning.amount) } : {}),
  })
  // `said`: the sender's quote. `means`: the arrow's label. `brief`: its short form.
  const meaningText = (kind: 'said' | 'means' | 'brief', meaning: Meaning): string =>
    say(`${kind}.${keySuffix(meaning)}` as StoryKey, paramsOf(meaning))
  return {
    lang,
    say,
    cpus,
    amount,
    fromTo: ({ from, to }) => say('from', { from: say(from), to: say(to) }),
    term: ({ meaning }) => say(`term.${meaning.is}`),
    sentenceFor: (message) => say(sentenceKey(message), paramsOf(message.meaning)),
    explain: ({ step }) => STEP_TEXTS[lang][`step.${step}.text` as keyof typeof STEP_TEXTS.en], // steps are 1 to 12
    quoteFor: ({ meaning }, isLast = false) => {
      if (isLast) return say('said.last')
      if (meaning.is !== 'offers') return meaningText('said', meaning)
      return say('said.offers', { cpus: say('cpus.are', { count: meaning.amount.cpus }) })
    },
    labelFor: ({ meaning }, isBrief = false) => meaningText(isBrief ? 'brief' : 'means', meaning),
  }
}
