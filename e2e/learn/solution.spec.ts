import { TEXTS } from '#content/locales/allLanguages.ts'
import { EXAMPLES } from '#content/scenarios/examples.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { linkOfLesson } from '#store/links/writeLink.ts'
import { LessonEditor } from '../pages/lessonEditor.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const scenario = { ...EXAMPLES.find(({ id }) => id === 'no-room').document, untilMs: 60_000 }
const update = { atMs: 20_001, do: 'updateApp', framework: 'marathon', app: { id: '/web', cpus: 1 }, force: true }
const SOLUTIONS = {
  'an action': [{ op: 'add', path: '/actions/-', value: update }],
  'an edit': [{ op: 'replace', path: '/actions/0/app/cpus', value: 1 }],
}
/** As the editor captures a part from the unsolved run. */
const WAITING = { moment: { atMs: 20_000 }, title: '/web is waiting', showsResult: true, generated: ['title'] }

for (const [kind, change] of Object.entries(SOLUTIONS)) {
  const conditions = [{ kind: 'instances', app: '/web', count: 4 }]
  const parts = [
    { ...WAITING, text: '{running:/web} run.', goal: { conditions, solution: { text: 'Ask for less.', change } } },
    { ...WAITING, text: 'Well done: {running:/web} run.' },
  ]
  const lesson = { version: 1, kind: 'lesson', title: 'Room', scenario, view: { figure: 'overview' }, parts } as Lesson

  test(`the handout and Present follow a solution that is ${kind}`, async ({ mesoscope, page }) => {
    const { player } = new LessonEditor(mesoscope)
    await mesoscope.open(await linkOfLesson(lesson, true))
    await expect(player).toContainText('3 run.')
    await mesoscope.run('command.handout')
    await expect(page.getByRole('button', { name: TEXTS.en.handout.print })).toBeEnabled({ timeout: 45_000 })
    const sections = mesoscope.dialog.getByRole('article').locator('section')
    await expect(sections.first()).toContainText('3 run.')
    await expect(sections.first().getByText('/web is waiting')).toHaveCount(1)
    await expect(sections.nth(1)).toContainText('Well done: 4 run.')
    await expect(sections.nth(1)).not.toContainText('/web is waiting')
    await mesoscope.dialog.getByRole('checkbox', { name: TEXTS.en.handout.answers }).check()
    await expect(sections.last()).toContainText(/Ask for less\..*2\.5 → 1/s)
    await page.keyboard.press('Escape')
    await expect(mesoscope.dialog).toHaveCount(0)

    await mesoscope.run('command.present')
    await expect(page.locator('[data-presenting]')).toContainText('3 run.')
    // The list of earlier parts keeps the first part's title.
    const waiting = player.getByRole('heading', { name: '/web is waiting' })
    await expect(waiting.first()).toBeVisible()
    for (let round = 0; round < 2; round += 1) {
      await page.keyboard.press('PageDown')
      await expect(player).toContainText('Well done: 4 run.', { timeout: 30_000 })
      await expect(waiting).toHaveCount(0)
      await page.keyboard.press('PageUp')
      await expect(player).toContainText(/\d run\./)
      await expect(player).not.toContainText('Well done')
    }
  })
}
