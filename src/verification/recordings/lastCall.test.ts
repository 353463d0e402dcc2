import { describe, expect, it } from 'vitest'
import { withoutLastAcknowledgement, withoutLateShutdowns } from './lastCall.ts'
import { makeLoggedEvent, type Actor, type LoggedEvent } from './eventLog.ts'

const MASTER: Actor = { role: 'master', id: 'master' }
const F: Actor = { role: 'framework', id: 'f' }
const AGENT: Actor = { role: 'agent', id: 'a' }

function item(at: number, from: Actor, to: Actor, name: string, acknowledges: string | null = null): LoggedEvent {
  const task = acknowledges === null ? null : 't'
  return makeLoggedEvent({
    position: at,
    kind: 'message',
    at,
    receivedAt: at,
    from,
    to,
    name,
    framework: 'F',
    task,
    acknowledges,
  })
}

const PASSED = 'StatusUpdateAcknowledgementMessage'

function namesOf(registered: string, last: readonly LoggedEvent[]): readonly string[] {
  const items = [
    item(0, MASTER, F, registered),
    item(1, F, MASTER, 'ACKNOWLEDGE', 'TASK_RUNNING'),
    item(2, MASTER, AGENT, PASSED, 'TASK_RUNNING'),
    item(3, F, MASTER, 'ACKNOWLEDGE', 'TASK_FINISHED'),
    item(4, MASTER, AGENT, PASSED, 'TASK_FINISHED'),
    ...last,
  ]
  return withoutLastAcknowledgement({ items, endMs: 9 }).items.map(({ at }) => String(at))
}

describe('the last acknowledgement', () => {
  it('may be missing for a v1 scheduler', () => {
    expect(namesOf('SUBSCRIBED', [])).toEqual(['0', '1', '2', '3'])
  })

  it('is compared for v0, and if the scheduler continues', () => {
    expect(namesOf('FrameworkRegisteredMessage', [])).toHaveLength(5)
    expect(namesOf('SUBSCRIBED', [item(5, F, MASTER, 'DECLINE')])).toHaveLength(6)
  })
})

describe('a shutdown order', () => {
  const EXECUTOR: Actor = { role: 'executor', id: 't' }
  const names = (at: number): readonly string[] => {
    const end = { ...item(0, EXECUTOR, AGENT, 'StatusUpdateMessage'), task: 't', state: 'TASK_FINISHED' }
    const items = [end, item(at, AGENT, EXECUTOR, 'ShutdownExecutorMessage')]
    return withoutLateShutdowns({ items, endMs: 2000 }).items.map(({ name }) => name)
  }

  it('is compared, unless the executor ends by itself at that time', () => {
    expect(names(500)).toEqual(['StatusUpdateMessage', 'ShutdownExecutorMessage'])
    expect(names(1050)).toEqual(['StatusUpdateMessage'])
  })
})
