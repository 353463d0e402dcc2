/** URLs of the story, the introductory tour: `#/story` its opening, `#/story/7` a step, `#/story/end` the whole run. */
export type StoryAddress =
  | { readonly is: 'opening' | 'end' | 'submit' | 'learn' }
  | { readonly is: 'step'; readonly n: number }

export function parseStoryAddress(hash: string): StoryAddress {
  const part = /^#\/story\/([\w-]+)/.exec(hash)?.[1] ?? ''
  if (part === 'end' || part === 'submit' || part === 'learn') return { is: part }
  const n = Number(part)
  return Number.isInteger(n) && n > 0 ? { is: 'step', n } : { is: 'opening' }
}

export function isStoryAddress(hash: string): boolean {
  return /^#\/story(\/|$)/.test(hash)
}

/**
 * Writes the address of a story page. Moving on within the story replaces the history entry, so that Back leaves the
 * story at once.
 */
export function writeStoryAddress(part: string, isNewEntry: boolean): void {
  const to = part === '' ? '#/story' : `#/story/${part}`
  if (to === location.hash || (part === '' && location.hash === '')) return
  if (isNewEntry) history.pushState(null, '', to)
  else history.replaceState(null, '', to)
}
