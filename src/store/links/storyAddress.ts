/** URLs of the story, the introductory tour: `#/story` its opening, `#/story/7` a step, `#/story/end` the whole run. */
const NAMED_PAGES = ['end', 'submit', 'learn', 'examples', 'waiting', 'decide'] as const

/** The lab keeps this address for as long as it shows “Now you decide”. */
export const DECIDE_ADDRESS = '#/story/decide'

export type StoryAddress =
  | { readonly is: 'opening' | (typeof NAMED_PAGES)[number] }
  | { readonly is: 'step'; readonly n: number }

export function parseStoryAddress(hash: string): StoryAddress {
  const part = /^#\/story\/([\w-]+)/.exec(hash)?.[1] ?? ''
  const named = NAMED_PAGES.find((name) => name === part)
  if (named) return { is: named }
  const n = Number(part)
  return Number.isInteger(n) && n > 0 ? { is: 'step', n } : { is: 'opening' }
}

export function isStoryAddress(hash: string): boolean {
  return /^#\/story\b/.test(hash)
}
