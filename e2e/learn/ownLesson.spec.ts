import { LessonEditor } from '../pages/lessonEditor.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('each of four parts about the author’s own run shows its moment and subject from the link', async ({
  mesoscope,
  page,
  browser,
  baseURL,
}) => {
  test.setTimeout(120_000)
  const [overview, editor] = [new Overview(mesoscope), new LessonEditor(mesoscope)]
  const clickAgent = (id: string) => page.locator(`[data-agent="${id}"]`).click({ position: { x: 8, y: 8 } })
  const pointedAt = editor.subject.locator('option:checked')
  const written: { headline: string; record: number }[] = []
  const addPart = async (): Promise<void> => {
    await editor.addPart(`Text ${written.length + 1}`)
    await expect(editor.field('part.title')).not.toHaveValue('')
    written.push({ headline: await editor.field('part.title').inputValue(), record: (await mesoscope.state()).record })
  }
  await overview.open()
  await mesoscope.setSpeed('16×')
  await overview.formButton('submit').click()
  await overview.paused()
  await clickAgent('agent-1')
  await page
    .locator('[data-agent-editor]')
    .getByRole('button', { name: /^Power off/ })
    .click()
  await expect(overview.caption).toContainText(/was down/, { timeout: 50_000 })
  await overview.paused()
  await editor.open()

  await overview.chapters.filter({ hasText: 'Submit /web' }).click()
  await overview.rows.filter({ has: page.getByText(/^accepts/) }).click()
  await addPart()
  // Neither the marker of an action nor a click on the cluster changes the open part.
  const marker = await page.locator('[data-timeline]').getByText('Power off agent-1').boundingBox()
  await page.mouse.click(marker.x + marker.width / 2, marker.y + marker.height / 2)
  await page.getByRole('button', { name: 'Go there' }).click()
  await clickAgent('agent-3')
  await expect(pointedAt).toHaveText(/^accepts agent-1/)
  await page.keyboard.press('Escape')

  await addPart()
  await editor.startPicking()
  await page.keyboard.press('Escape')
  await expect(editor.button('subject.pick')).toBeFocused()
  await editor.startPicking()
  await clickAgent('agent-1')
  await expect(pointedAt).toHaveText('agent-1')

  await editor.laterChapter(/\/web/).last().click()
  await overview.rows
    .filter({ has: page.getByText(/^launch/) })
    .last()
    .click()
  await addPart()
  await mesoscope.run('command.toEnd')
  await mesoscope.computed()
  await addPart()
  await editor.startPicking()
  await page.locator('[data-task]').last().click()
  await expect(pointedAt).toHaveText(/^Task web\./)
  const task = (await editor.subject.inputValue()).replace('task ', '')
  expect(new Set(written.map(({ record }) => record)).size).toBe(4)
  await editor.button('share').click()
  const { hash } = new URL(await editor.link())

  const context = await browser.newContext({ baseURL: baseURL ?? '', reducedMotion: 'reduce', locale: 'en-US' })
  const student = new Mesoscope(await context.newPage())
  const lesson = new LessonEditor(student)
  const subjects = [
    student.page.locator('[data-row][data-subject]', { hasText: 'accepts agent-1' }),
    student.page.locator('[data-agent="agent-1"][data-subject]'),
    student.page.locator('[data-row][data-subject]', { hasText: 'launch /web' }),
    student.page.locator(`[data-task="${task}"][data-subject]`),
  ]
  await student.page.goto(`/${hash}`)
  for (const [n, { headline, record }] of written.entries()) {
    if (n > 0) await lesson.next()
    await expect(lesson.player.getByRole('heading', { name: headline, exact: true })).toBeVisible()
    await expect(subjects[n]).toBeInViewport()
    await expect(student.page.locator('[data-subject]')).toHaveCount(1)
    expect((await student.state()).record).toBe(record)
  }
  await context.close()
})
