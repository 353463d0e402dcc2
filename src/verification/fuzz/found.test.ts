import type { ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it } from 'vitest'
import agentRegisters from './found/master-fails-over-while-an-agent-registers.json'
import reservationLost from './found/reservation-is-lost-before-a-launch.json'
import unreserved from './found/reservation-is-lost-before-an-unreserve.json'
import { replayFailure } from './fuzz.ts'

/** Shrunk scenarios from random runs, each of which once violated an invariant. */
describe('a scenario that once violated an invariant', () => {
  it.each([
    ['the master fails over while an agent registers', agentRegisters],
    ['a reservation is lost on its way, and its agent restarts', reservationLost],
    ['a reservation is lost on its way, and released while others are in use', unreserved],
  ])('%s', (_name, document) => {
    expect(replayFailure(document as unknown as ScenarioDocument)).toBeNull()
  })
})
