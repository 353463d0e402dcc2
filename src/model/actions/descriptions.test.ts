import { describe, expect, it } from 'vitest'
import { menuActions } from './menuActions.ts'

describe('the description of an action', () => {
  it('sets the position of the action in a section of a menu', () => {
    expect(menuActions('agentService')).toEqual(['drainAgent', 'deactivateAgent', 'reactivateAgent', 'markAgentGone'])
    expect(menuActions('agentProcess')).toEqual(['crashAgent', 'restartAgent', 'unregisterAgent'])
  })
})
