import type { Page } from '@playwright/test'
import { nightlyIf } from '../nightly.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

test.use({ prefersDetails: true })

/** Installs a clock that the test moves. It gives 10 frames a second instead of 60, as each of them is drawn. */
async function installClock(page: Page): Promise<void> {
  await page.clock.install()
  await page.addInitScript(() => {
    window.requestAnimationFrame = (draw) => window.setTimeout(() => draw(performance.now()), 100)
    window.cancelAnimationFrame = (id) => window.clearTimeout(id)
  })
}

test('the messages in view are listed while a run plays', async ({ page, mesoscope }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await installClock(page)
  await mesoscope.open()
  await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 5 }))
  await page.clock.pauseAt(Date.now() + 60_000)
  const names = mesoscope.rows
  const listed = () => names.evaluateAll((all) => all.map((name) => name.getAttribute('aria-label')))
  const before = await listed()
  await page.evaluate(() => window.mesoscope.play())
  await page.clock.runFor(3000)
  expect((await mesoscope.state()).playing).toBe(true)
  expect(await listed()).not.toEqual(before)
})

for (const lang of ['en', 'zh'] as const) {
  test.describe(`screen readers, ${lang}${nightlyIf(lang === 'en')}`, () => {
    test.use({ locale: lang === 'zh' ? 'zh-CN' : 'en-US' })

    test('a step is announced, and the play bar, the table and the diagram have accessible names', async ({ page }) => {
      const mesoscope = new Mesoscope(page, lang)
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await mesoscope.open()
      await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 7 }))
      const spoken = page.locator('output[aria-live=polite]').last()
      await expect(spoken).toContainText(mesoscope.word('message.launchTask'))
      await expect(spoken).toContainText(mesoscope.word('lane.master'))
      await expect(spoken).not.toContainText('my-app.')
      await expect(mesoscope.caption.locator('[aria-live=polite]')).toContainText('/my-app')

      await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 5 }))
      await mesoscope.drawn()
      const word = mesoscope.word.bind(mesoscope)
      await expect(page.getByRole('contentinfo')).toMatchAriaSnapshot(`
        - toolbar:
          - button "${word('narration.back')}"
          - button "${word('transport.play')}"
          - button "${word('narration.next')}"
          - button "${word('transport.more')}"
        - timer
        - region:
          - slider "${word('transport.scrubber')}"
      `)
      await expect(mesoscope.scrubber).toHaveAttribute('aria-valuetext', new RegExp(word('message.resourceOffer')))
      const ends = { from: word('lane.master'), to: 'Marathon' }
      await expect(mesoscope.message(word('message.resourceOffer'), ends).first()).toBeAttached()
      await mesoscope.run('command.transcript')
      const table = page.getByRole('table', { name: word('transcript.title') })
      await expect(table).toMatchAriaSnapshot(`
        - table "${word('transcript.title')}":
          - rowgroup:
            - row:
              - columnheader "${word('transcript.event')}"
              - columnheader "${word('transcript.time')}"
              - columnheader "${word('transcript.from')}"
              - columnheader "${word('transcript.to')}"
              - columnheader "${word('transcript.message')}"
              - columnheader "${word('transcript.arrives')}"
      `)
    })
  })
}
