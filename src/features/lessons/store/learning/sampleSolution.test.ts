import { CHALLENGES } from '#features/lessons/content/gallery/lessons.ts'
import { openLink } from '#store/links/openLink.ts'
import { linkOf } from '#store/links/writeLink.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { currentBranch } from '#store/session/session.ts'
import { expect, it, vi } from 'vitest'
import { isSampleSolution, openSampleSolution, solvedScenario } from './sampleSolution.ts'

const [CHALLENGE] = CHALLENGES
const { solution } = CHALLENGE.parts[0].goal
const OWN_LESSON = { ...CHALLENGE, id: undefined, title: '主机故障' }

function watching(lesson) {
  const { app } = nearApp()
  app.intents.openDocument(lesson.scenario, { name: '', base: null })
  openSampleSolution(app, lesson, solution)
  return app
}

async function isSampleAfterOpening(link: string, lesson, app = nearApp().app): Promise<boolean> {
  await openLink(app.opener, link, { restore: false })
  await vi.dynamicImportSettled()
  return isSampleSolution(app.store.getState(), lesson)
}

it.each([CHALLENGE, OWN_LESSON])('stays marked in a link, after a new name and another edit', async (lesson) => {
  const app = watching(lesson)
  const { id, document } = currentBranch(app.store.getState())
  app.intents.renameBranch(id, 'Mine')
  app.intents.edit({ ...document, untilMs: 90_000 }, '', id)
  expect(await isSampleAfterOpening(await linkOf(app.store.getState()), lesson)).toBe(true)
})

it('does not claim a learner’s equal solution, even while the sample is open', async () => {
  const { app: learner } = nearApp()
  learner.intents.openDocument(solvedScenario(CHALLENGE.scenario, solution), { name: '', base: null })
  const link = await linkOf(learner.store.getState())
  expect(await isSampleAfterOpening(link, CHALLENGE, watching(CHALLENGE))).toBe(false)
})

it('does not claim the attempts at a lesson that was written on a sample solution', () => {
  const { document: scenario } = currentBranch(watching(CHALLENGE).store.getState())
  const { app } = nearApp()
  app.intents.openDocument(scenario, { name: '', base: null })
  expect(isSampleSolution(app.store.getState(), { ...OWN_LESSON, scenario })).toBe(false)
})
