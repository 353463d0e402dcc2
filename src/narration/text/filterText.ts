/** Decline filters in words: how long they last, and why an offer has come back. */
import { naturalOrder } from '#base/naturalOrder.ts'
import type { Words } from '#content/locales/words.ts'
import { groups } from 'd3'
import type { RepeatedOffer } from '#facts/history/repeatedOffers.ts'
import { frameworkName } from './names.ts'

type Wording = Pick<Words, 'duration' | 'say' | 'sentencesOf'>

/** `120 s`, or `5 s to 120 s`, for the result of `filterDurations`. Empty without a filter. */
export function filterSpanText(words: Wording, durationsMs: readonly number[]): string {
  const [shortestMs = 0, longestMs = 0] = [durationsMs[0], durationsMs.at(-1)]
  if (longestMs === 0) return ''
  const [from, to] = [words.duration(shortestMs), words.duration(longestMs)]
  return from === to ? to : words.say(words.sentencesOf('arrows')['filter.range'], { from, to })
}

/** What declines have set off; empty if they have had no effect. */
export function filterSentence(words: Wording, scheduler: string, durationsMs: readonly number[]): string {
  if (durationsMs.length === 0) return ''
  const time = filterSpanText(words, durationsMs)
  return words.say(words.sentencesOf('arrows')[time ? 'filter.set' : 'filter.none'], { scheduler, time })
}

/** Follows either kind of sentence, for the result of `filterRoles`. */
export function filterRoleSentence(words: Wording & Pick<Words, 'list'>, roles: readonly string[]): string {
  const params = { roles: words.list(roles), count: roles.length }
  return roles.length === 0 ? '' : words.say(words.sentencesOf('arrows')['filter.roles'], params)
}

/** One sentence for each reason. The offers are those of one framework. */
export function repeatedOfferSentences(words: Words, offers: readonly RepeatedOffer[]): string[] {
  const { t } = words.with('arrows')
  const scheduler = frameworkName(offers[0]?.framework ?? '')
  return groups(offers, ({ reason }) => reason).map(([reason, alike]) => {
    const names = [...new Set(alike.map(({ agent }) => agent))]
    const count = names.length
    const agents = count > 2 ? t('agents', { count }) : words.list(names.sort(naturalOrder))
    return words.say(words.sentencesOf('arrows')[`again.${reason}`], { agents, count, scheduler })
  })
}
