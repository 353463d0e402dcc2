/** Page object of a lesson, in the list and in the narration panel. */
import { expect, type Locator } from '@playwright/test'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { played } from '#features/lessons/content/lessons/runs.fixture.ts'
import type { Lesson, LessonAction } from '#model/lesson/document.ts'
import { linkOfLesson } from '#store/links/writeLink.ts'
import { SECTIONS } from '#ui/panels/act/submit/appForm.ts'
import type { Mesoscope } from './mesoscope.ts'

/** Between them, these lessons point at every panel. `lessons.test.ts` finds the subjects of all lessons. */
export const WALKED_ON_A_LAPTOP = ['twelve-steps', 'who-is-next', 'rolling-upgrades', 'state-machines']

/** Matches a lesson's text with any values in its placeholders. */
export function withAnyValues(text: string): RegExp {
  const pieces = text.split(/\{\w[^{}]*\}/).map((piece) => piece.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'))
  return new RegExp(`^${pieces.join('[^{}…]+').replace(/\s/g, '\\s')}$`)
}

export class LessonPage {
  readonly mesoscope: Mesoscope
  readonly lesson: Lesson

  constructor(mesoscope: Mesoscope, lesson: Lesson) {
    this.mesoscope = mesoscope
    this.lesson = lesson
  }

  /** Opens a link to a part of a built-in lesson. */
  async openAt(part: number): Promise<void> {
    const linkOfCopy = await linkOfLesson(this.lesson, true)
    await this.mesoscope.page.goto(`/${linkOfCopy.replace(/&l=[^&]*/, '')}&lesson=${this.lesson.id}&p=${part + 1}`)
    const { stop } = (await played(this.lesson)).partPositions[part]
    await expect(this.headline(part)).toBeVisible()
    // The page shows the part while it is still doing the earlier tasks.
    await expect.poll(() => this.mesoscope.state()).toMatchObject({ at: stop.at, playing: false })
  }

  get region(): Locator {
    return this.mesoscope.page.getByRole('region', { name: this.mesoscope.word('lesson.title'), exact: true })
  }

  get beginButton(): Locator {
    const title = this.lesson.title[this.mesoscope.lang]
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

  /** Next, by whatever label the part gives it. */
  get mainButton(): Locator {
    return this.region.locator('[data-lesson-next]')
  }

  get doIt(): Locator {
    return this.region.getByRole('button', { name: this.mesoscope.word('lesson.do'), exact: true })
  }

  get ending(): Locator {
    return this.region.locator('[data-lesson-ending]')
  }

  /** The lab's control that the open task points at. */
  get control(): Locator {
    return this.mesoscope.page.locator('[data-task-control]')
  }

  answer(step: number, { isRight }: { readonly isRight: boolean }): Locator {
    const { text } = this.lesson.parts[step].question.answers.find(({ correct = false }) => correct === isRight)
    return this.region.getByRole('button', { name: text[this.mesoscope.lang], exact: true })
  }

  /** Does a part's task as a learner would: uses each control that is pointed at, and types what the task asks for. */
  async doByHand(step: number): Promise<void> {
    const { page, dialog } = this.mesoscope
    const { solution } = this.lesson.parts[step].task
    if (solution.do === 'loseNext') {
      await page.locator('[data-row][data-task-control]').click({ button: 'right' })
      await page.locator('[role=menuitem][data-task-control]').waitFor()
    }
    const actionCount = async () => (await this.mesoscope.state()).scenario.actions?.length ?? 0
    const before = await actionCount()
    const hasActed = async () => (await actionCount()) > before
    while (!(await hasActed())) {
      if (await dialog.isVisible()) return this.fillForm(solution)
      const control = await this.control.elementHandle()
      if (await control.evaluate((one) => one.matches('input'))) {
        await control.fill(String(solution.weight ?? /\d+/.exec(solution.limits)))
        return control.press('Enter')
      }
      const isLast = await control.evaluate((one) => one.matches('[role=menuitem]:not([aria-haspopup])'))
      // The middle of an agent may be one of its tasks.
      await control.click({ position: { x: 12, y: 8 } })
      const hasMovedOn = async () =>
        (await dialog.isVisible()) ||
        (await hasActed()) ||
        (!isLast && (await this.control.evaluateAll(([now], used) => now && now !== used, control)))
      await expect.poll(hasMovedOn, { intervals: [50] }).toBe(true)
    }
  }

  private async fillMarked(field: Locator, text: string): Promise<void> {
    if ((await field.inputValue()) === text) return
    await expect(field.and(this.control)).toBeVisible()
    await field.fill(text)
  }

  private async addVariables(variables: object): Promise<void> {
    const { keyboard } = this.mesoscope.page
    for (const [name, value] of Object.entries(variables)) {
      await this.control.click()
      await keyboard.type(name)
      await keyboard.press('Tab')
      await keyboard.type(String(value))
    }
  }

  private async fillForm(solution: LessonAction): Promise<void> {
    const { dialog, lang } = this.mesoscope
    await expect(dialog).toContainText(this.mesoscope.word('lesson.goal'))
    const { newApp, work, submit } = TEXTS[lang]
    if (solution.do === 'updateApp') {
      await expect(this.control).toBeFocused()
      for (const { id, read } of SECTIONS.flatMap(({ fields }) => fields)) {
        if (id === 'id' || read(solution.app) === read({})) continue
        if (id === 'variables') await this.addVariables(solution.app.env)
        else await this.fillMarked(dialog.getByLabel(submit[`submit.${id}`], { exact: true }), read(solution.app))
      }
      if (solution.force) await dialog.getByLabel(submit['submit.force']).check()
    } else if (solution.do === 'submitApp') {
      await dialog.getByRole('textbox', { name: newApp.mem }).fill(String(solution.app.mem))
      await dialog.getByRole('textbox', { name: newApp.instances }).fill('1')
    } else if (solution.do === 'submitProcess') {
      await dialog.getByLabel(work.name, { exact: true }).fill('game')
      await dialog.getByLabel(work.ignoresStop).check()
    } else if (solution.do === 'scaleApp') await dialog.locator('input').first().fill(String(solution.instances))
    await dialog.locator('[data-variant=primary]').click()
  }

  headline(step: number): Locator {
    const name = withAnyValues(this.lesson.parts[step]?.title[this.mesoscope.lang] ?? '')
    return this.region.getByRole('heading', { name })
  }
}
