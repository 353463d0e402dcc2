import { MENU_SECTIONS } from './menuSections.ts'
import { describe, expect, it } from 'vitest'

describe('the description of an action', () => {
  it('sets the position of the action in a section of a menu', () => {
    expect(MENU_SECTIONS.agentService).toEqual(['drainAgent', 'deactivateAgent', 'reactivateAgent', 'markAgentGone'])
    expect(MENU_SECTIONS.agentProcess).toEqual(['powerOff', 'crashAgent', 'restartAgent', 'unregisterAgent'])
  })
})
