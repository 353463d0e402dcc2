// @module-tag long
import { describe, expect, it } from 'vitest'
import { after, pauseAfter, resultOfCase, START, submit } from './result.fixture.ts'

const NO_MASTER = 'There is no leading master, so Marathon gets neither offers nor status updates.'

describe('two quick faults', () => {
  it.each(['power-off-with-crash', 'crash-just-after-power-off'])('get one result that names both: %s', (name) => {
    expect(resultOfCase(name).lines).toEqual([
      'After agent-1 lost power and the master crashed',
      '/web is waiting',
      expect.stringMatching(/^0 of 3 serving\./),
      NO_MASTER,
    ])
  })

  it.each([10_002, 11_010])('do so in either order at %i ms, and each leads to that result', (atMs) => {
    const { document } = resultOfCase('power-off-with-crash')
    const [submission, powerOff, crash] = document.actions
    const actions = [submission, { ...crash, atMs }, { ...powerOff, atMs: atMs + 1 }]
    const [first, second] = [atMs, atMs + 1].map((ms) => pauseAfter({ ...document, actions }, ms))
    expect(second.lines.slice(0, 2)).toEqual(['After the master crashed and agent-1 lost power', '/web is waiting'])
    expect(first.ordinal).toBe(second.ordinal)
  })

  it('are followed until the slower one has had its effect', () => {
    const { document } = after(START, submit('/web'))
    const faults = [
      { do: 'crashAgent', agent: 'agent-3', atMs: 20_000 },
      { do: 'powerOff', agent: 'agent-1', atMs: 20_000 },
    ]
    const { lines } = pauseAfter({ ...document, actions: [...document.actions, ...faults] }, 20_000)
    expect(lines[0]).toBe('After the agent process on agent-3 crashed and agent-1 lost power')
    expect(lines[1]).toMatch(/^\/web was down for/)
    expect(lines.at(-1)).toMatch(/^A dead host/)
  })
})

it('shows the result of a restart whose last message is lost', () => {
  const faults = [
    { do: 'cutLink', between: ['master', 'agent-1'] },
    { do: 'crashAgent', agent: 'agent-1' },
  ]
  const { lines } = after(START, submit('/web'), ...faults, { do: 'restartAgent', agent: 'agent-1' })
  expect(lines.slice(0, 2)).toEqual(['After agent-1 restarted', 'The agent process is up again'])
})

it.each([
  [{ do: 'powerOff', agent: 'node-1' }, 'for 85 s, 1 of 3 instances was serving. Now 3 are.'],
  [{ do: 'cutLink', between: ['master', 'node-1'] }, 'for 85 s, 2 of 3 instances were serving. Now 4 are.'],
  [{ do: 'crashAgent', agent: 'node-1', atMs: 21_008 }, 'for 85 s, 2 of 3 instances were serving. Now 4 are.'],
])('says how long a scale-up was delayed by %j', (fault, delay) => {
  const { document } = resultOfCase('scale-up-delay', 20_200)
  const action = { atMs: 20_700, ...fault }
  const { lines } = pauseAfter({ ...document, actions: [...document.actions, action] }, action.atMs)
  expect(lines).toContain(`The launch was delayed: ${delay}`)
})

describe('a launch that waits after two faults', () => {
  it('is not counted by Marathon without a master, which is named once', () => {
    expect(resultOfCase('launch-without-master').lines.slice(1)).toEqual([
      '/blog is waiting',
      `2 of 3 serving (Marathon counts none). ${NO_MASTER}`,
    ])
  })

  it('has died with its host', () => {
    expect(resultOfCase('dead-launch').lines.slice(2)).toEqual([
      '0 of 1 serving. The launch on node-1 was lost, because that host has no power.',
      NO_MASTER,
    ])
  })

  it('names both dead hosts', () => {
    expect(resultOfCase('two-dead-hosts').result.detail).toContain(
      'It cannot use node-2 and node-3, because those agents are marked unreachable.',
    )
  })
})
