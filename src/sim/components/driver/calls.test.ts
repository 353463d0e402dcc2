import { describe, expect, it } from 'vitest'
import { CALL_EFFECTS } from './calls.ts'
import { makeSavedOffers, saveOffer } from './savedOffers.ts'

const tasks = [{ taskId: 'task', slaveId: 'S0' }]

// Source: sched.cpp, acceptOffers and sendFrameworkMessage.
describe('the driver', () => {
  it.each([
    { operation: { type: 'LAUNCH', taskInfos: tasks }, receiver: 'agent-1' },
    { operation: { type: 'LAUNCH_GROUP', taskGroup: { tasks } }, receiver: 'master' },
  ])('sends a framework message to $receiver after a $operation.type', ({ operation, receiver }) => {
    const receivers: string[] = []
    const data = { info: { id: 'F0' }, savedOffers: makeSavedOffers(), savedAgents: new Map() }
    // The casts allow stubs with only the parts of the API and of the events that these two effects read.
    const api = { data, send: (to: string) => receivers.push(to) } as never
    saveOffer(data.savedOffers, { id: 'O0', slaveId: 'S0', pid: 'agent-1' })
    CALL_EFFECTS.accept(api, { body: { offerIds: ['O0'], operations: [operation] } } as never)
    CALL_EFFECTS.sendMessage(api, { body: { executorId: 'executor', slaveId: 'S0', data: 'hello' } } as never)
    expect(receivers).toEqual(['master', receiver])
  })
})
