import { expect, it } from 'vitest'
import { runOf } from '#content/scenarios/golden.fixture.ts'
import { OPENING_DECIDED_MS, openingScenario } from '#content/scenarios/opening.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { placementOf } from '#narration/launchSteps/placement.ts'
import { storyWords } from '../storyWords.ts'
import { captionOf, DECIDING_FRAME, framesOf } from './frames.ts'

const ONLY_ONE = 'Only agent-2 is big enough, so Marathon accepts that offer.'

it.each([
  [1, [0, 0, 0], 'running', '3 offers are big enough. Marathon accepts the first, agent-1.'],
  [2, [1, 0, 1], 'running', ONLY_ONE],
  [3, [2, 0, 2], 'running', ONLY_ONE],
  [4, [3, 0, 3], 'running', ONLY_ONE],
  [5, [4, 1, 4], 'waiting', '6 CPUs are free, but no agent has 5.'],
])('tells the run of an app with %i CPUs', (cpus, missing, end, decision) => {
  const placement = placementOf(runOf(scenarioOf({ ...openingScenario(cpus), untilMs: OPENING_DECIDED_MS })))
  const frames = framesOf(placement)
  expect(placement.offers.map(({ missingCpus }) => missingCpus)).toEqual(missing)
  expect(frames.at(-1).beat).toBe(end)
  expect(captionOf(frames[DECIDING_FRAME].beat, cpus, placement, storyWords('en'))).toBe(decision)
  for (const { beat } of frames) expect(captionOf(beat, cpus, placement, storyWords('zh'))).not.toMatch(/[{}]|scene\./)
})
