/**
 * The translated texts of the landing page's guided tour (the story), which explains one launch message by message.
 * A message's `meaning` is a verb such as `offers`. The locale files word each meaning in three ways:
 *
 *     tell.offers    the narrator's sentence   “The master offers Marathon the free resources: 1 CPU, 128 MB.”
 *     means.offers   the arrow's label         “offers 1 CPU”
 *     term.offers    the name in DC/OS' docs   “resource offer”
 */
import { STORY_TEXTS } from '#content/locales/storyTexts.ts'
import { LANGUAGES, nextLang } from '#content/locales/languages.ts'
import { type Dictionary, FEATURES, type Lang, makeWords, type Params, type TextsOf } from '#content/locales/words.ts'
import type { CpusAndMemory } from '#narration/launchSteps/amount.ts'
import type { StoryMessage } from '#narration/launchSteps/messages.ts'
import { amountText, cpusAndMemoryText } from '#narration/text/amounts.ts'

/** `language` is not in the locale files. It labels the language button with the name of the next language. */
export type StoryKey = keyof TextsOf<'story'> | 'language'

export type StoryWords = ReturnType<typeof storyWords>

/** The tour numbers the steps of a launch. This is the step in which the master makes its first offer. */
const FIRST_OFFER_STEP = 2

function labelKey(message: StoryMessage): StoryKey {
  // The tour's only decline happens because no app waits yet.
  if (message.meaning === 'declines') return 'means.nothingWaits'
  if (message.meaning === 'reports') return 'means.running'
  return `means.${message.meaning}` as StoryKey
}

/** A launch or a status report is passed on several times, and the narrator has a sentence for each sender. */
function sentenceKey({ meaning, from, step }: StoryMessage): StoryKey {
  if (meaning === 'offers') return step === FIRST_OFFER_STEP ? 'tell.offers' : 'tell.offersAgain'
  if (meaning === 'declines') return 'tell.nothingWaits'
  if (meaning === 'launches') return `tell.launches.${from}`
  if (meaning === 'reports') return `tell.reports.${from}`
  return `tell.${meaning}`
}

export function storyWords(lang: Lang) {
  const features = STORY_TEXTS[lang]
  // The lab's dictionary is far too large for the story, which reads only these texts.
  const words = makeWords(lang, { ...features.story, [FEATURES]: features } as unknown as Dictionary)
  const say = (key: StoryKey, params: Params = {}): string =>
    key === 'language' ? LANGUAGES[nextLang(lang)].name : words.maybe(key, params, /* fallback */ key)
  const cpus = (count: number): string => amountText(words, 'cpus', count)
  const amount = (size: CpusAndMemory): string => cpusAndMemoryText(words, size.cpus, size.memMb)
  const paramsOf = (message: StoryMessage): Params => ({
    ...(message.app && { app: message.app }),
    ...(message.offered && { cpus: cpus(message.offered.cpus), amount: amount(message.offered) }),
  })
  return {
    lang,
    colon: words.colon,
    /** Translates a key. */
    say,
    /** The text for a `data-word` or `data-name` in the page's markup: a key, or `cpus.4` for “4 CPUs”. */
    staticText: (key: string) => (key.startsWith('cpus.') ? cpus(Number(key.slice(5))) : say(key as StoryKey)),
    cpus,
    /** `1 CPU, 128 MB` */
    amount,
    /** “SENDER to RECEIVER: ”, for screen readers. A participant's id is also the key of its name. */
    fromTo: ({ from, to }: Pick<StoryMessage, 'from' | 'to'>) => say('from', { from: say(from), to: say(to) }),
    term: ({ meaning }: StoryMessage) => say(`term.${meaning}`),
    sentenceFor: (message: StoryMessage) => say(sentenceKey(message), paramsOf(message)),
    /** Shown by “Tell me more”: the explanation of the message's step. */
    explain: ({ step }: StoryMessage) => features.steps[`step.${step}.text`],
    labelFor: (message: StoryMessage) => say(labelKey(message), paramsOf(message)),
  } as const
}
