import { TEXTS } from '#content/locales/allLanguages.ts'
import { LOST_AND_FOUND } from '#features/lessons/content/lessons/lost-and-found.ts'
import { nightlyIf } from '../nightly.ts'
import { axeOn, violationsOf } from '../pages/axe.ts'
import { LessonEditor } from '../pages/lessonEditor.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const PART_TEXTS = [
  'Each agent tells the master how many CPUs and how much memory it has.',
  'The master offers the free resources to Marathon, which picks an offer that is large enough.',
  'The task now holds its part of the agent until it ends.',
  'This app asks for more CPUs than any one agent has, so Marathon declines every offer.',
  'Your turn: get the app running without adding a machine.',
] as const
const MARKUP = '<img src=x onerror="window.hurt=1">'

/** From the opening page: five parts, each about another subject, with a question and a goal. */
async function writeLesson(mesoscope: Mesoscope): Promise<LessonEditor> {
  const { page } = mesoscope
  const [overview, editor] = [new Overview(mesoscope), new LessonEditor(mesoscope)]
  await page.goto('/')
  await page.getByRole('link', { name: 'Open the lab' }).click()
  await expect(overview.region).toHaveAttribute('aria-busy', 'false', { timeout: 30_000 })
  await editor.open()
  await editor.field('title').fill('Why an app waits')
  await page.locator('[data-agent="agent-2"]').click({ position: { x: 8, y: 8 } })
  await editor.addPart(PART_TEXTS[0])

  await editor.tab('tab.run').click()
  await overview.example('plain')
  const { record } = await mesoscope.state()
  await overview.rows.filter({ has: page.getByText(/^sends/) }).click()
  await editor.addPart(PART_TEXTS[1])
  // Later rows stay in the diagram.
  await expect(overview.rows.filter({ has: page.getByText(/^accepts/) })).toHaveCount(1)
  await editor.button('subject.add').click()
  await editor.startPicking()
  await page.locator('[data-agent="agent-1"]').click({ position: { x: 8, y: 8 } })
  await expect(editor.region.getByRole('combobox', { name: editor.word('subject.nth', { n: 2 }) })).toHaveValue(
    'agent agent-1',
  )
  await mesoscope.goto(record)
  await editor.addPart(PART_TEXTS[2])
  await editor.startPicking()
  await page.locator('[data-task]').first().click()
  await editor.button('question.add').click()
  await expect(editor.field('question.explanation')).toBeInViewport()
  await editor.field('question').fill('Who chose this agent?')
  await editor.field('answer', 1).fill('Marathon')
  await editor.field('answer', 2).fill('The master')
  await expect(editor.region.getByRole('checkbox', { name: /^Answer/, checked: true })).toHaveCount(0)
  await editor.region.getByRole('checkbox', { name: 'Answer 1 is correct' }).check()
  await editor.field('question.explanation').fill('The master only offers resources; the scheduler decides.')

  await editor.tab('tab.run').click()
  await overview.example('big')
  await expect(overview.caption).toContainText('/too-big is waiting')
  await editor.addPart(PART_TEXTS[3])
  await editor.addPart(PART_TEXTS[4])
  await expect(editor.field('part.title')).toHaveValue(/^\/too-big .* \(2\)$/)
  await editor.subject.selectOption({ label: '/too-big' })
  await editor.button('goal.add').click()
  await editor.region.getByText(editor.word('rules'), { exact: true }).click()
  await editor.region.getByRole('checkbox', { name: TEXTS.en.challenge['item.noNewAgents'] }).check()
  return editor
}

test('a trainer writes a lesson, and its link plays in a fresh browser', async ({
  mesoscope,
  page,
  browser,
  baseURL,
}) => {
  test.setTimeout(180_000)
  const editor = await writeLesson(mesoscope)
  await editor.region.getByText(editor.word('goal.help')).click()
  await editor.button('solution.record').click()
  await expect(editor.button('solution.save')).toBeDisabled()
  await page.getByRole('button', { name: /^Lower .* to 4 CPUs/ }).click({ timeout: 60_000 })
  await editor.button('solution.save').click({ timeout: 60_000 })
  await editor.field('solution').fill('Ask for 4 CPUs.')
  expect(await violationsOf(axeOn(page))).toEqual([])

  await page.reload()
  await expect(editor.field('solution')).toHaveValue('Ask for 4 CPUs.')
  await editor.button('preview').click()
  await expect(editor.player).toContainText(PART_TEXTS[4])
  await editor.button('back').click()

  await editor.button('share').click()
  await expect(mesoscope.dialog).toContainText('The recipient needs Mesoscope running at')
  await mesoscope.shareMore.click()
  await mesoscope.dialog.getByRole('textbox', { name: TEXTS.en.share['address.label'] }).fill('example.org/mesoscope/')
  const link = await editor.link()
  expect(link).toMatch(/^https:\/\/example\.org\/mesoscope\/#\/s\/playground\?/)
  expect(link.length).toBeLessThan(2000)

  const context = await browser.newContext({ baseURL: baseURL ?? '', reducedMotion: 'reduce', locale: 'en-US' })
  const student = new Mesoscope(await context.newPage())
  const lesson = new LessonEditor(student)
  const subject = student.page.locator('[data-subject]')
  await student.page.goto(`/${new URL(link).hash}`)
  await expect(lesson.player).toContainText(PART_TEXTS[0])
  await expect(subject).toHaveAttribute('data-agent', 'agent-2')
  await lesson.next()
  await expect(lesson.player).toContainText(PART_TEXTS[1])
  await expect(subject.first().getByText(/^sends/)).toBeVisible()
  await expect(subject.last()).toHaveAttribute('data-agent', 'agent-1')
  await lesson.next()
  await expect(subject).toHaveAttribute('data-task', /web/)
  await lesson.player.getByRole('button', { name: 'The master', exact: true }).click()
  await expect(lesson.player).toContainText(`${TEXTS.en.lessons.wrong} The master only offers`)
  await expect(student.page).toHaveURL(/&p=3&l=/)
  await student.page.reload()
  await expect(lesson.player).toContainText(PART_TEXTS[2])
  await expect(subject).toHaveAttribute('data-task', /web/)
  await lesson.next()
  await expect(lesson.player).toContainText(PART_TEXTS[3])
  await lesson.next()
  await expect(subject).toHaveAttribute('data-app', '/too-big')
  const rules = { name: /^\d+ rules?$/ }
  await student.page.getByRole('button', rules).click()
  await expect(student.page.getByText(TEXTS.en.challenge['item.noNewAgents'])).toBeVisible()
  await expect(student.page.getByText(TEXTS.en.challenge['goal.open'])).toBeVisible({ timeout: 60_000 })

  await student.run('command.present')
  const slide = student.page.getByRole('complementary', { name: TEXTS.en.presentation.name })
  await expect(slide.getByText(PART_TEXTS[4])).toBeInViewport({ ratio: 0.99 })
  await slide.getByRole('button', rules).click()
  await expect(slide.getByText(TEXTS.en.challenge['item.noNewAgents'])).toBeInViewport()
  await student.page.keyboard.press('Escape')
  await expect(slide).toBeHidden()

  await student.run('command.editLesson')
  await expect(lesson.parts).toHaveCount(5)
  await expect(lesson.field('solution')).toHaveValue('Ask for 4 CPUs.')
  await context.close()
})

/** Two parts in the detailed diagram and the Overview. */
async function twoParts(mesoscope: Mesoscope): Promise<LessonEditor> {
  const editor = new LessonEditor(mesoscope)
  await mesoscope.open(`#/s/first-app?v=1&at=120&lang=${mesoscope.lang}`)
  await expect.poll(async () => (await mesoscope.state()).record).toBe(120)
  await editor.open()
  await editor.addPart(MARKUP)
  await mesoscope.goto(240)
  await mesoscope.page.getByRole('radio', { name: new Overview(mesoscope).word('title') }).check({ force: true })
  await editor.addPart('Second')
  return editor
}

for (const lang of ['en', 'zh'] as const) {
  test(`parts are reordered, deleted, restored, saved as pictures and printed (${lang})${nightlyIf(lang === 'en')}`, async ({
    page,
  }) => {
    await page.emulateMedia({ colorScheme: 'dark' })
    const mesoscope = new Mesoscope(page, lang)
    const editor = await twoParts(mesoscope)
    await editor.button('part.up', 2).click()
    await editor.button('part.remove', 1).click()
    await expect(editor.parts).toHaveCount(1)
    await editor.button('undo').click()
    await expect(editor.field('part.text')).toHaveValue('Second')
    await editor.parts.nth(1).click()
    await expect.poll(() => mesoscope.state()).toMatchObject({ record: 240, view: 'sequence' })
    await expect(page).toHaveURL(/ch(:|%3A)120/)

    await editor.button('share').click()
    const svg = (await editor.saved('svg')).toString()
    expect(svg).toContain('&#60;img')
    expect(svg).not.toMatch(/<img|var\(|(?:href|src)="[^#]/)
    const size = await page.evaluate((text) => {
      const { documentElement } = new DOMParser().parseFromString(text, 'image/svg+xml')
      return ['width', 'height'].map((key) => 2 * Number(documentElement.getAttribute(key)))
    }, svg)
    // The pictures are light in a dark page.
    expect(svg.match(/<svg xmlns[^>]*><rect[^>]*fill="rgb\(255, 255, 255\)"/g)).toHaveLength(2)
    const png = await editor.saved('png')
    expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual(size)

    await mesoscope.button('command.handout').click()
    const paper = mesoscope.dialog.getByRole('article')
    await expect(paper.getByRole('img')).toHaveCount(2)
    await expect(paper).toContainText(MARKUP)
    await expect(paper).toContainText(TEXTS[lang].handout.local)
    const sources = await paper.getByRole('img').evaluateAll((all) => all.map((one) => one.getAttribute('src') ?? ''))
    expect(sources.map((source) => source.includes('data-row'))).toEqual([true, true])
    await mesoscope.dialog.getByRole('textbox').fill('https://example.org/')
    await expect(paper.getByRole('link')).toHaveAttribute('href', /^https:\/\/example\.org\/#.*&l=/)
    await expect(paper).not.toContainText(TEXTS[lang].handout.local)
    for (const format of ['A4', 'Letter']) {
      const printed = (await page.pdf({ format })).toString('latin1')
      expect(printed.match(/\/Type ?\/Page\b/g)?.length, `two parts on ${format}`).toBeLessThanOrEqual(2)
    }
    expect(await page.evaluate(() => 'hurt' in window)).toBe(false)
  })
}

test('a lesson is presented, embedded, saved as a file, and found in the Learn list', async ({ mesoscope, page }) => {
  const editor = await twoParts(mesoscope)
  await editor.field('title').fill('Mine')
  await editor.button('share').click()
  const { hash } = new URL(await editor.link())
  const file = (await editor.saved('saveFile')).toString()
  expect(JSON.parse(file)).toMatchObject({ kind: 'lesson', title: 'Mine', scenario: 'first-app' })

  await mesoscope.dialog.getByRole('button', { name: editor.word('share.present'), exact: true }).click()
  const slide = page.getByRole('complementary', { name: TEXTS.en.presentation.name })
  await expect(slide).toContainText(MARKUP)
  await expect.poll(async () => (await mesoscope.state()).record).toBe(120)
  await page.keyboard.press('PageDown')
  await expect(slide.getByText('Second', { exact: true })).toHaveCSS('font-size', '19px')
  await page.keyboard.press('Escape')
  await expect(editor.parts).toHaveCount(2)

  await page.goto(`/?embed=1${hash}`)
  await expect(editor.player).toContainText(MARKUP)
  await expect.poll(async () => (await mesoscope.state()).record).toBe(120)
  await editor.next()
  await expect.poll(() => mesoscope.state()).toMatchObject({ record: 240, view: 'overview' })

  await new Overview(mesoscope).open('#/s/two-frameworks?v=1&view=overview')
  await mesoscope.button('top.learn').click()
  await mesoscope.dialog.getByRole('button', { name: 'Delete: Mine' }).click()
  await editor.button('own.restore').click()
  await mesoscope.dialog.getByRole('button', { name: 'Edit: Mine' }).click()
  await expect(editor.field('part.text')).toHaveValue(MARKUP)

  await page.locator('[data-listens]').waitFor({ state: 'attached' })
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([text], 'mine.lesson.json'))
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))
  }, file)
  await expect(editor.player).toContainText(MARKUP)
  await expect(page).toHaveURL(/#\/kept\//)
  await page.reload()
  await expect(editor.player).toContainText(MARKUP)
})

test('a built-in lesson is edited after its tasks, and is not shared once a task is removed', async ({ mesoscope }) => {
  const editor = new LessonEditor(mesoscope)
  await mesoscope.page.goto(`/?lesson=${LOST_AND_FOUND.id}`)
  await editor.player.getByRole('button', { name: TEXTS.en.lessons.menu }).click()
  await mesoscope.menuItem(mesoscope.word('command.editLesson')).click()
  await expect(editor.parts).toHaveCount(LOST_AND_FOUND.parts.length)
  const { record } = await mesoscope.state()
  await editor.parts.last().click()
  await expect(editor.region.locator('[data-open] time')).toBeVisible({ timeout: 60_000 })
  await expect(editor.button('part.move')).toBeHidden({ timeout: 60_000 })
  expect((await mesoscope.state()).record).toBeGreaterThan(record)
  await editor.field('part.text').fill('My own ending')
  await editor.button('preview').click()
  await expect(editor.player).toContainText('My own ending')
  await editor.button('back').click()

  await editor.parts.nth(1).click()
  await editor.button('task.remove').click()
  await editor.button('share').click()
  await expect(mesoscope.dialog).toContainText(editor.word('problem.unreached', { n: 3 }), { timeout: 60_000 })
  await expect(mesoscope.dialog.getByRole('textbox')).toHaveCount(0)
  await editor.button('problem.open', 3).click()
  await expect(editor.field('part.title')).toBeVisible()
})

test('a click picks a track, a bar or a state, and the handout prints the chart', async ({ mesoscope, page }) => {
  const editor = new LessonEditor(mesoscope)
  await new Overview(mesoscope).open('#/s/first-app?v=1&view=overview')
  await mesoscope.computed()
  await mesoscope.goto((await mesoscope.state()).records - 1)
  await editor.open()
  await editor.addPart('Look here')
  const clickRow = async (kind: string): Promise<void> => {
    await editor.startPicking()
    const box = await page.locator(`[data-kind=${kind}] [data-layer=bars] > *`).last().boundingBox()
    if (box) await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2)
  }
  await clickRow('workload')
  await expect(editor.subject).toHaveValue(/^track \//)
  await clickRow('instance')
  await expect(editor.subject).toHaveValue(/^bar /)
  await mesoscope.show('machine')
  const instance = page.locator('[data-machines]').getByRole('button', { name: 'Instance', exact: true })
  await editor.startPicking()
  await instance.click()
  await expect(editor.subject).toHaveValue(/^machines marathon\/instance:/)
  await expect(page.locator('[data-machine-row][data-subject]')).toBeVisible()
  await instance.click()
  await editor.startPicking()
  await page.locator('div[data-chart-state][aria-current]').click()
  await expect(editor.subject).toHaveValue(/^chart \S+ \S+$/)

  await editor.button('share').click()
  await mesoscope.button('command.handout').click()
  await expect(mesoscope.dialog.getByRole('article').getByRole('img')).toHaveAttribute(
    'src',
    /marker-end.*data-subject/,
  )
})

test.describe('on a phone', () => {
  test.use({ viewport: PHONE })

  test('a part is written and previewed below the run', async ({ mesoscope, page }) => {
    const [overview, editor] = [new Overview(mesoscope), new LessonEditor(mesoscope)]
    await overview.open()
    await editor.open()
    await overview.rows.last().click()
    await editor.addPart('On the train')
    await expect(editor.field('part.text')).toBeInViewport()
    await expect(page.locator('[data-subject]')).toBeInViewport()
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
    expect(await violationsOf(axeOn(page))).toEqual([])
    await editor.button('preview').click()
    await expect(editor.player).toContainText('On the train')
  })
})
