import { TEXTS } from '#content/locales/allLanguages.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test.describe('submitting an app', () => {
  test('by form: the app reaches TASK_RUNNING at the client @smoke @everywhere', async ({ mesoscope, submit }) => {
    await mesoscope.open()
    await submit.open()
    await submit.type('submit.id', '/by-form')
    await submit.type('submit.cpus', '0.25')
    await submit.type('submit.mem', '32')
    await submit.send()
    const text = await mesoscope.page.evaluate(() => window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER))
    const reported = text
      .split('\n')
      .filter((line) => line.includes('"type":"task"') && line.includes('"seenBy":"client"'))
    expect(reported.some((line) => line.includes('by-form') && line.includes('TASK_RUNNING'))).toBe(true)
    await mesoscope.more('command.toEnd')
    await expect(mesoscope.apps).toContainText('/by-form')
  })
})

test('scaling an app, which then waits with a reason', async ({ mesoscope }) => {
  await mesoscope.open()
  await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'deployment_success' }))
  await mesoscope.page.getByRole('button', { name: mesoscope.word('apps.menu', { name: '/my-app' }) }).click()
  await mesoscope.menuItem(mesoscope.word('apps.scale')).click()
  await mesoscope.dialog.getByRole('spinbutton').fill('2')
  await mesoscope.dialog.getByRole('button', { name: mesoscope.word('scale.do') }).click()
  await mesoscope.page.evaluate(() => window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER))
  await mesoscope.more('command.toEnd')
  await mesoscope.button('apps.whyOf', { name: '/my-app' }).click()
  await expect(mesoscope.dialog).toContainText(TEXTS.en.why.waits.replace('{name}', '/my-app'))
})

test('wiping an instance removes its volume and reservation, and both are created again', async ({ mesoscope }) => {
  await mesoscope.open('#/s/resident-agent-lost')
  await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'deployment_success' }))
  const row = mesoscope.page.locator('[data-app]').first()
  await row.getByRole('button').first().click()
  await mesoscope.apps.getByRole('button', { name: /^Actions for task/ }).click()
  await mesoscope.menuItem(/wipe its volume/).click()
  const text = await mesoscope.page.evaluate(() => window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER))
  const done = [...text.matchAll(/"name":"ACCEPT".*"type":"(RESERVE|DESTROY|LAUNCH)"/g)].map(([, type]) => type)
  expect(done.slice(0, 5)).toEqual(['RESERVE', 'LAUNCH', 'DESTROY', 'RESERVE', 'LAUNCH'])
})
