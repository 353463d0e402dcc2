/** Runs at build time: the opening page's row of the course, as a new learner sees it. `course.ts` adds the progress. */
import { documentText } from '#content/locales/documentText.ts'
import type { Words } from '#content/locales/words.ts'
import { courseMinutes } from '#features/lessons/facts/lessonMinutes.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { escaped } from '../../examples/cardsHtml.ts'

function linkAttributes({ id, view }: Lesson): string {
  return `href="?lesson=${id}" data-do="lesson" data-lesson="${id}"${view?.figure === 'flow' ? ' data-in-flow' : ''}`
}

export function courseHtml(words: Words, course: readonly Lesson[]): string {
  const { t, lang } = words.with('story')
  const steps = course.map((lesson) => {
    const title = lesson.difficulty ? t('course.challenge') : documentText(lesson.title, lang)
    return `<li data-parts="${lesson.parts.length}"><a ${linkAttributes(lesson)}>${escaped(title)}</a></li>`
  })
  const about = t('course.minutes', { minutes: courseMinutes(course) })
  return [
    `<div><h2>${t('course')}</h2><p>${about}</p></div>`,
    `<ol>${steps.join('')}</ol>`,
    `<a class="button" data-do="course" hidden>${t('course.continue')}</a>`,
    `<button type="button" class="quiet" data-do="courseResult" aria-live="polite" hidden>${t('course.copy')}</button>`,
  ].join('')
}
