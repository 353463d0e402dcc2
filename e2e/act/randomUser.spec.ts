/**
 * A seeded random user clicks through the real page. `USER_SEEDS=20 USER_FIRST_SEED=100` selects other users; a failure
 * lists the steps that led to it.
 */
import { expect, test } from '../test.ts'
import { RandomUser } from '../pages/randomUser.ts'

const FIRST_SEED = Number(process.env['USER_FIRST_SEED'] ?? 1)
const SEEDS = Number(process.env['USER_SEEDS'] ?? (process.env['SOAK'] ? 20 : 1))
const STEPS = 40

// A blocked service worker would count as an error of the page.
test.use({
  serviceWorkers: 'allow',
  contextOptions: { reducedMotion: 'reduce' },
})

for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed += 1) {
  test(`random user ${seed} meets no error, no moving diagram and no wrong count, and can always go on`, async ({
    mesoscope,
    page,
  }) => {
    test.setTimeout(180_000)
    const errors: string[] = []
    page.on('pageerror', (error) => errors.push(error.stack ?? error.message))
    page.on('console', (message) => (message.type() === 'error' ? errors.push(message.text()) : undefined))
    const user = new RandomUser(mesoscope, seed)
    await user.start()
    for (let step = 0; step < STEPS; step += 1) {
      await user.act()
      await user.expectCalmPage()
      await user.expectRunToMove()
      expect(errors, user.steps.join('\n')).toEqual([])
    }
  })
}
