/**
 * Runs before the first paint: fills the copy of the reader's page in index.html with the link's own words. It lies
 * outside #root, and stays until Root.tsx removes it. The build inlines this script, and defines WORDS, by language code.
 */
import { decodeIntroText } from '#model/link/intro.ts'
import type { Arrival } from '#store/links/arrival.ts'

declare const WORDS: Readonly<Record<string, Record<'tag' | 'tagline' | 'untitled', string>>>
declare const window: { readonly mesoscopeFile?: { readonly link: string } }

function wordsInLink(): Pick<Arrival, 'title' | 'note' | 'headline' | 'above'> {
  const fragment = location.hash || (window.mesoscopeFile?.link ?? '')
  const keys = new URLSearchParams(fragment.slice(fragment.indexOf('?') + 1))
  const textOf = (key: string, line?: number): string => decodeIntroText(keys.get(key) ?? '', line)
  return { title: textOf('name'), note: textOf('say'), headline: textOf('h', 0), above: textOf('h', 1) }
}

const preview = document.querySelector('[data-preview]') as HTMLElement
const { view = '', dictionary = '' } = document.documentElement.dataset
const words = WORDS[dictionary]

if (!view.startsWith('reader') || !words) preview.remove()
else {
  // After a reload the address has the link's words only if the page still shows what was shared.
  const { headline, above } = wordsInLink()
  const sent = (history.state as { readonly arrival?: Arrival } | null)?.arrival ?? wordsInLink()
  const title = sent.title || sent.headline || words.untitled
  const texts = {
    '.reader-tagline': words.tagline,
    '.reader-title': title,
    '.reader-note': sent.note,
    '.reader-answer > div': above,
    '.reader-answer > h2': headline === title ? '' : headline,
  }
  for (const [selector, text] of Object.entries(texts)) {
    const element = preview.querySelector(selector)
    if (text) element?.replaceChildren(text)
    else element?.toggleAttribute('hidden')
  }
  if (location.hash) document.title = `${title} · Mesoscope`
  document.querySelector('.skeleton')?.remove()
  Object.assign(preview, { lang: words.tag, hidden: false })
}
