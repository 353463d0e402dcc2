import { expect, it } from 'vitest'
import { flagsAnswer } from './flags.ts'

it('prints a percentage without rounding errors', () => {
  expect(flagsAnswer({ recoveryAgentRemovalLimit: 0.07 }).flags).toEqual({ recovery_agent_removal_limit: '7%' })
})
