import type { Locator } from '@playwright/test'
import { Overview } from '../pages/overview.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

/** Three apps and 20 actions. */
const LONG_SESSION =
  '#/s/playground?v=1&at=12509&t=407150&n=recoverResources&k=4bb800d6&view=overview&x=vVRtT9swEP4rkz-HNW8tUD51NBuTKKkom4SqqHLja2uR2JHjwBDqf-ectMQFBnST-BTlfHfPc8-9TKeuQzp0CUKXHbcjb0EpzqAkzgPxSP-BUK0Vn1caTfinaHpD-oSS9doh_l_f5_V78Ob7OnFq7JyWGpTBy-mfgSEy5mJ5xXOQlcYgf-tIU82lQGZTk3WET57rup5DmMSUZTXPuR4UBXHIQtEc7qQyUDlVVK-kQDPFR-TAGZo7tOBoSnPzU2YAxRcuFlxwfW_MRWXSOySHnPS7nu8QLkpNRWrKCLC4LQUfKbj_SGHOl-9R6G0oeK4f7nDwbA6e6205VAWjGvbmUIOF2LOFVCmQvlYVtACBVeS-AI3OIG6NaRiNz-PraDj7HV1OfsYX6KCAYWOBHXhmJp4gw8-BdMgomsST03gczc6iwfnV2fVs8P0qukQ3AbgMBDVZAc306nQF6Q0yw-krlNQylRk6ncaj0eBiaDSUeU4FM5i3NKvABvJNGgYZvZ9AKgVrhosLHHz0fbLhmOlm7m23JS4NjEFxyZ7Mhzh368TSy_PCVrDUDEk2hCKT9zku1Du6NYpZufxum6uQd6DixcI4m-U022--pl9txKEVkSparkbNVlsuR1ZHFeAgK_3CyfdeOtUn4U10_3-WMKXpCt5bQ_drd7OIfre3s4ehaTz-KordNNMxbW6cQ35cxr_Gs2_XxBzKxO6Vf2zzTWn2gdluiVrgR3ZOv81JGXum2qbaRrsQ7SiurFSdpa6xH55gfbh2x70Txsub5rCdFFLpsj8NTF8OAmNLyE4lgdX3Sp9zYUqfg74DEKgG2V73DXRAEuusBIdttFmyPcO7lozMNOD1UfGJHeM_G9QJqsqqrAZ5tQF2cPBiOvcJ7x1_wk0Lds5orfBHVjlJkkc'

/** Earlier chapters, and the headlines of their outcomes. */
const OUTCOMES = [
  ['Marathon restarts', 'stayed up'],
  ['Submit /cache', '/cache is running'],
  ['agent-1 loses power', '/api was down'],
  ['Roll back /api', 'Version 4 of /api'],
  ['Submit /big', '/big is waiting'],
] as const

const INPUTS = {
  'keyboard and mouse': (target: Locator, turn = 0) => (turn % 2 ? target.click() : target.press('Enter')),
  // Each line is scrolled to the centre, and two quick taps on one spot would be a double tap.
  touch: (target: Locator, turn?: number) =>
    target.tap(turn === undefined ? {} : { position: { x: turn % 2 ? 100 : 250, y: 14 } }),
}

for (const [input, activate] of Object.entries(INPUTS)) {
  test.describe(`by ${input}`, () => {
    const hasTouch = input === 'touch'
    test.use({ viewport: hasTouch ? PHONE : LAPTOP, hasTouch, contextOptions: { reducedMotion: 'reduce' } })

    test('a user visits five earlier chapters, and returns', async ({ mesoscope, page }) => {
      test.slow()
      const overview = new Overview(mesoscope)
      await overview.open(LONG_SESSION)
      const headline = mesoscope.caption.getByRole('heading').first()
      await expect(headline).toContainText('4 of 8')
      const { record } = await mesoscope.state()
      await activate(overview.chapters.filter({ hasText: /\d+ earlier events/ }))
      for (const [i, [hasText, outcome]] of OUTCOMES.entries()) {
        const line = overview.chapters.filter({ hasText }).first()
        await line.evaluate((element) => element.scrollIntoView({ block: 'center' }))
        const top = () => line.evaluate((element) => element.getBoundingClientRect().top)
        const before = await top()
        await activate(line, i)
        await expect(headline).toContainText(outcome)
        await expect(line).toHaveAttribute('aria-expanded', 'true')
        await expect(overview.chapters.last()).toContainText('/cache loses 4 instances')
        await expect.poll(async () => Math.abs((await top()) - before), hasText).toBeLessThan(3)
        expect((await mesoscope.state()).record).toBe(record)
      }
      await activate(page.getByRole('button', { name: mesoscope.word('transport.returnTo', { s: 407 }) }))
      await expect(headline).toContainText('4 of 8')
      await expect(overview.rows.last()).toBeInViewport()
    })
  })
}
