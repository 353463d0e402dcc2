import { RUNNING_CLUSTER } from '#content/scenarios/running-cluster.ts'
import { GOAL_LESSON } from '#features/lessons/store/learning/goalLesson.fixture.ts'
import { linkOfLesson } from '#store/links/writeLink.ts'
import { LessonEditor } from '../pages/lessonEditor.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

async function editCopy(mesoscope, lesson): Promise<LessonEditor> {
  const editor = new LessonEditor(mesoscope)
  await mesoscope.page.goto(`/${await linkOfLesson(lesson, true)}`)
  await expect(editor.player).toBeVisible()
  await mesoscope.run('command.editLesson')
  await expect(editor.field('part.text')).toBeVisible()
  return editor
}

test('a lesson written in Flow plays in Flow, with what was picked and labelled there', async ({ mesoscope, page }) => {
  test.setTimeout(180_000)
  const flow = page.locator('[data-flow]')
  const parts = [{ text: 'First.', moment: { atMs: 30_000 }, view: { figure: 'overview' } }]
  const editor = await editCopy(mesoscope, { ...GOAL_LESSON, scenario: RUNNING_CLUSTER, parts })
  const pointedAt = editor.subject.locator('option:checked')
  await expect(editor.button('part.move')).toBeHidden()
  await page.getByRole('radio', { name: 'Flow', exact: true }).click()
  await editor.addPart('In Flow.')

  const pick = async (target, label: RegExp | string): Promise<void> => {
    await editor.startPicking()
    await target.click()
    await expect(pointedAt).toHaveText(label)
    await expect(flow.locator('[data-subject]').first()).toBeVisible()
  }
  await pick(flow.locator('[data-task]').first(), /^Task /)
  await pick(flow.locator('[data-head=master] > button').first(), /master/i)
  await pick(flow.locator('[data-records] text').last(), /^(?!Record|Lane)/)
  await pick(flow.locator('[data-head=agent-2] > button').first(), 'agent-2')

  await editor.region.getByText(editor.word('part.labels')).click()
  await editor.field('part.button').fill('Show me')
  await editor.button('callout.add').click()
  await editor.field('callout.title').fill('That is you')
  await expect(flow.locator('[data-callouts]')).toContainText('That is you')
  await editor.addPart('Last.')
  await editor.parts.first().click()
  await expect(flow).toBeHidden()
  await editor.parts.nth(1).click()
  await expect(flow.locator('[data-head=agent-2][data-subject]')).toBeVisible()
  await expect(editor.button('part.move')).toBeHidden()

  await editor.button('share').click()
  const { hash } = new URL(await editor.link())
  await page.goto('about:blank')
  await page.goto(`/${hash}`)
  await expect(editor.player).toContainText('First.')
  await editor.next()
  await expect(flow.locator('[data-head=agent-2][data-subject]')).toBeVisible()
  await expect(flow.locator('[data-callouts]')).toContainText('That is you')
  await editor.player.getByRole('button', { name: 'Show me' }).click()
  await expect(editor.player).toContainText('Last.')
})

test('the part after a goal is written and played on the solved run', async ({ mesoscope, page }) => {
  test.setTimeout(180_000)
  const editor = await editCopy(mesoscope, { ...GOAL_LESSON, parts: GOAL_LESSON.parts.slice(0, 2) })
  await editor.parts.last().click()
  await expect(editor.add).toHaveText(editor.word('addAfterGoal'))
  await editor.addPart('Now it runs.')
  await expect(editor.region.locator('[data-open]')).toContainText('/web is running')
  await editor.button('share').click()
  const { hash } = new URL(await editor.link())
  await page.keyboard.press('Escape')

  await test.step('a goal that its solution does not reach gets no link', async () => {
    await editor.parts.nth(1).click()
    await editor.region.getByRole('spinbutton').or(editor.region.locator('[inputmode]')).first().fill('2')
    await editor.button('share').click()
    await expect(mesoscope.dialog).toContainText(editor.word('problem.solution', { n: 2 }), { timeout: 60_000 })
    expect(JSON.parse(String(await editor.saved('saveFile'))).parts).toHaveLength(3)
  })

  await page.goto('about:blank')
  await page.goto(`/${hash}`)
  await editor.next()
  await expect(editor.player).toContainText('Fix it.')
  await editor.next()
  await expect(editor.player).toContainText('Now it runs.')
  await expect(editor.player).toContainText('/web is running')
  await page.reload()
  await expect(editor.player).toContainText('/web is running')
})
