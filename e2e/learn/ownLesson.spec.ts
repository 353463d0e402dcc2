import { LessonEditor } from '../pages/lessonEditor.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const HEADLINES = [/^\/web is running/, /^The host is down/, /unreachable/, /^\/web was down for/] as const

test('a lesson of four parts about a power failure needs no repair, and its link shows what the author saw', async ({
  mesoscope,
  page,
  browser,
  baseURL,
}) => {
  test.setTimeout(180_000)
  const [overview, editor] = [new Overview(mesoscope), new LessonEditor(mesoscope)]
  const clickAgent = (id: string) => page.locator(`[data-agent="${id}"]`).click({ position: { x: 8, y: 8 } })
  const clickRow = (label: RegExp) => overview.rows.filter({ has: page.getByText(label) }).click()
  const pointedAt = editor.subject.locator('option:checked')
  await overview.open()
  await mesoscope.setSpeed('16×')
  await overview.formButton('submit').click()
  await overview.skipToResult()
  await clickAgent('agent-1')
  await page
    .locator('[data-agent-editor]')
    .getByRole('button', { name: /^Power off/ })
    .click()
  await expect(overview.caption).toContainText(/was down/, { timeout: 50_000 })
  await overview.skipToResult()
  const [resultRows, chapterCount] = [await overview.rows.allTextContents(), await overview.chapters.count()]
  const { record } = await mesoscope.state()
  await editor.open()
  await expect(overview.rows).toHaveText(resultRows)

  const headlines: string[] = []
  const addPart = async (): Promise<void> => {
    await editor.addPart(`Text ${headlines.length + 1}`)
    await expect(editor.field('part.title')).toHaveValue(HEADLINES[headlines.length])
    headlines.push(await editor.field('part.title').inputValue())
    await expect(overview.chapters).toHaveCount(chapterCount)
    expect((await mesoscope.state()).record).toBe(record)
  }
  await overview.chapters.filter({ hasText: 'Submit /web' }).click()
  await addPart()
  await overview.chapters.filter({ hasText: 'agent-1 loses power' }).click()
  await clickRow(/^the host dies/)
  await addPart()
  await editor.button('question.add').click()
  await editor.field('question').fill('How long until Marathon hears of it?')
  await editor.field('answer', 1).fill('A second')
  await editor.field('answer', 2).fill('Over a minute')
  await editor.region.getByLabel(editor.word('answer.correct', { n: 2 })).check()
  await editor.region.getByLabel(editor.word('question.predicts')).check()
  await clickRow(/^\/web.* unreachable/)
  await addPart()
  await overview.chapters.last().click()
  await addPart()
  await expect(overview.rows).toHaveText(resultRows)
  await editor.button('share').click()
  const { hash } = new URL(await editor.link())

  await test.step('an earlier part opens with the later chapters, and changes only after Pick', async () => {
    await page.keyboard.press('Escape')
    await editor.parts.nth(1).click()
    await expect(page.locator('[data-row][data-subject]')).toContainText('the host dies')
    await clickAgent('agent-3')
    await expect(pointedAt).toHaveText('the host dies')
    await editor.startPicking()
    await page.keyboard.press('Escape')
    await expect(editor.button('subject.pick')).toBeFocused()
    await editor.startPicking()
    await page.locator('[data-task]').last().click()
    await expect(pointedAt).toHaveText(/^Task web\..* on agent-1/)
    await expect(overview.chapters).toHaveCount(chapterCount)
  })

  const task = (await editor.subject.inputValue()).replace('task ', '')
  await editor.button('share').click()
  const withTask = new URL(await editor.link())
  await page.keyboard.press('Escape')

  await test.step('a part that is moved back no longer gives away the result', async () => {
    await editor.parts.last().click()
    await expect(pointedAt).toHaveText(editor.word('subject.result'))
    await clickRow(/^the host dies/)
    await editor.button('part.move').click()
    await expect(editor.field('part.title')).toHaveValue(`${headlines[1]} (2)`)
    await expect(pointedAt).toHaveText('the host dies')
    await expect(editor.region.getByLabel(editor.word('part.showsResult'))).not.toBeChecked()
  })

  const context = await browser.newContext({ baseURL: baseURL ?? '', reducedMotion: 'reduce', locale: 'en-US' })
  const student = new Mesoscope(await context.newPage())
  const lesson = new LessonEditor(student)
  const expectPart = async (n: number, subjects: RegExp[]): Promise<void> => {
    await expect(lesson.player.getByText(headlines[n], { exact: true })).toBeVisible()
    await expect(student.page.locator('[data-subject]')).toHaveText(subjects)
    if (subjects.length > 0) await expect(student.page.locator('[data-subject]')).toBeInViewport()
  }
  await student.page.goto(`/${hash}`)
  await expectPart(0, [])
  await lesson.next()
  await expectPart(1, [/the host dies/])
  await expect(student.page.getByText(/was down|marked unreachable/)).toHaveCount(0)
  await lesson.player.getByRole('button', { name: 'A second', exact: true }).click()
  const guess = lesson.player.locator('[data-mark=guess]')
  await expect(guess).toContainText('A second')
  await expect(student.page).toHaveURL(/&p=2&l=/)
  await student.page.reload()
  await expect(guess).toContainText('A second')
  await lesson.next()
  await expectPart(2, [/\/web.* unreachable/])
  await expect(lesson.player.locator('[data-verdict]')).toHaveAttribute('data-verdict', 'wrong')
  await lesson.next()
  await expectPart(3, [])
  await expect(new Overview(student).rows).toHaveText(resultRows)
  expect((await student.state()).record).toBe(record)
  await student.run('command.handout')
  await expect(student.dialog.getByRole('img', { name: headlines[3] })).toHaveAttribute('src', /host%20dies.*launch/)

  await student.page.goto('about:blank')
  await student.page.goto(`/${withTask.hash}`)
  await expectPart(0, [])
  await lesson.next()
  await expect(student.page.locator(`[data-task="${task}"][data-subject]`)).toBeInViewport()
  await context.close()
})
