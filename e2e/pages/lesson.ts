/** Page object of a lesson, in the list and in the narration panel. */
import type { Locator } from '@playwright/test'
import type { Lesson } from '#model/lesson/document.ts'
import type { Mesoscope } from './mesoscope.ts'

/** Matches a lesson's text with any values in its placeholders. */
export function withAnyValues(text: string): RegExp {
  const pieces = text.split(/\{\w[^{}]*\}/).map((piece) => piece.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'))
  return new RegExp(`^${pieces.join('[^{}…]+').replace(/\s/g, '\\s')}$`)
}

export class LessonPage {
  readonly mesoscope: Mesoscope
  readonly lesson: Lesson
  private readonly number: number

  constructor(mesoscope: Mesoscope, lesson: Lesson, number: number) {
    this.mesoscope = mesoscope
    this.lesson = lesson
    this.number = number
  }

  get region(): Locator {
    return this.mesoscope.page.getByRole('region', { name: this.mesoscope.word('lesson.title'), exact: true })
  }

  get beginButton(): Locator {
    const title = this.mesoscope.word('lesson.name', { n: this.number, title: this.lesson.title[this.mesoscope.lang] })
    const begin = ['lesson.begin', 'lesson.again'] as const
    const colon = this.mesoscope.lang === 'zh' ? '：' : ': '
    const [first, again] = begin.map((key) =>
      this.mesoscope.dialog.getByRole('button', { name: `${this.mesoscope.word(key)}${colon}${title}`, exact: true }),
    )
    return (first as Locator).or(again as Locator)
  }

  get next(): Locator {
    return this.region.getByRole('button', { name: this.mesoscope.word('narration.next'), exact: true })
  }

  get doIt(): Locator {
    return this.region.getByRole('button', { name: this.mesoscope.word('lesson.do'), exact: true })
  }

  headline(step: number): Locator {
    const name = withAnyValues(this.lesson.parts[step]?.title[this.mesoscope.lang] ?? '')
    return this.region.getByRole('heading', { name })
  }
}
