/**
 * A seeded random user clicks through the real page. `USER_SEEDS=20 USER_FIRST_SEED=100` selects other users; a failure
 * lists the steps that led to it.
 */
import { expect, test } from '../test.ts'
import { RandomUser } from '../pages/randomUser.ts'
import { settled } from '../pages/settled.ts'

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

/**
 * A branch resumes from a checkpoint of its parent. One is taken about every 1,000 records, so one of these branches
 * resumes exactly where the simulated part ends, and has nothing left to compute.
 */
test('a user who branches again and again can always go on', async ({ mesoscope, page }) => {
  test.setTimeout(180_000)
  const user = new RandomUser(mesoscope, FIRST_SEED)
  await mesoscope.open('#/s/playground?v=1')
  for (let record = 400; record <= 1000; record += 200) {
    // A jump beyond the simulated part would move its end far ahead.
    await expect.poll(async () => (await mesoscope.state()).records).toBeGreaterThan(record + 1)
    await mesoscope.goto(record)
    await settled(page)
    await user.branchAndGoBack(2)
  }
})
