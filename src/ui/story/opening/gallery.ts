/** The examples on the opening page. The first four are part of index.html; the others load after the simulator. */
import { find } from '../controls.ts'
import { currentLang } from '../settings.ts'
import { showCourseProgress } from './course.ts'

/** Cards that are in the page's language already stay, and keep the focus. */
export async function writeCards(host: HTMLElement): Promise<void> {
  const { CARDS } = await import('./cards.ts')
  const { featured, others, course } = CARDS[currentLang()]
  const { lang } = document.documentElement
  for (const [selector, innerHTML] of Object.entries({
    '.featured': featured,
    '.gallery': others,
    '.course': course,
  })) {
    const section = find(host, selector)
    if (section.lang !== lang) Object.assign(section, { lang, innerHTML })
  }
  showCourseProgress(host)
}

export async function scrollToGallery(host: HTMLElement): Promise<void> {
  await writeCards(host)
  const heading = find(host, '.questions')
  heading.focus({ preventScroll: true })
  heading.scrollIntoView()
}
