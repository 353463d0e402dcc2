import { simulate } from '#sim/simulate.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { describe, expect, it } from 'vitest'
import { read } from '../chapters/chapters.fixture.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { resultAt } from './result.ts'
import { after, pauseAfter, START, submit } from './result.fixture.ts'

const marathon = { framework: 'marathon' }
const update = (id: string, app = {}) => ({ ...submit(id, app), do: 'updateApp' })

/** The distinct headlines from 35 s to 70 s. */
function headlinesOf(actions): readonly string[] {
  const scenario = scenarioOf({ ...START.document, actions, untilMs: 70_000 })
  const { trace } = simulate(scenario)
  const times = Array.from({ length: 35 }, (_, k) => 35_500 + 1000 * k)
  return [
    ...new Set(times.map((at) => resultAt({ trace, scenario, at, ordinal: trace.ordinalAt(at) }, WORDS).headline)),
  ]
}

describe('the headline of a crash loop stays while attempts come and go', () => {
  const cmd = 'sleep 5; exit 1'

  it.each([1, 2])('with %i instances', (instances) => {
    expect(headlinesOf([{ ...submit('/web', { cmd, instances }), atMs: 5000 }])).toEqual(['/web keeps failing'])
  })

  it('after an update', () => {
    const actions = [
      { ...submit('/web'), atMs: 2000 },
      { ...update('/web', { cmd }), atMs: 10_000 },
    ]
    expect(headlinesOf(actions)).toEqual(['Version 2 of /web keeps failing'])
  })
})

describe('a command that exits with 0 does not fail', () => {
  const finishing = after(START, submit('/web', { cmd: 'echo hello; sleep 10' }))

  it('in the result and the Overview', () => {
    const { of, body } = read({ ...finishing.document, untilMs: 70_000 })
    const { rows } = body(of('/web')[0])
    const texts = rows.flatMap(({ label, repeat, caption }) => [label, repeat?.label, caption.headline])
    expect(texts).toContain('/web finishes again')
    expect(texts.join()).toContain('finished 5 times; delays: 1')
    expect([...texts, ...finishing.lines].join()).not.toContain('fail')
  })

  it('beside another app', () => {
    expect(after(finishing, submit('/api')).lines.join()).not.toContain('fail')
  })
})

describe('apps that are updated together', () => {
  const running = after(START, submit('/g/a'), submit('/g/b'))
  const updated = (cpusOfA: number, cpusOfB: number) => {
    const updates = [update('/g/a', { cpus: cpusOfA }), update('/g/b', { cpus: cpusOfB })]
    const actions = [...running.document.actions, ...updates.map((one) => ({ ...one, atMs: 40_000 }))]
    return pauseAfter({ ...running.document, actions }, 40_000)
  }

  it.each([
    ['/g/a', 6, 1],
    ['/g/b', 1, 6],
  ])('are judged by %s, which is stuck', (app, ...cpus) => {
    const { result, lines } = updated(...cpus)
    expect(lines.slice(0, 2)).toEqual(['After 2 apps were submitted', `Version 2 of ${app} is waiting`])
    expect(result.waiting).toEqual({ app, scheduler: 'marathon' })
  })

  it('are called unchanged only if all are', () => {
    expect(updated(1, 2).lines.join()).not.toContain('unchanged')
    expect(updated(1, 1).lines.join()).toContain('The definition is unchanged')
  })
})

it('a scale-down says why it has killed all running instances', () => {
  const scale = (instances: number) => ({ do: 'scaleApp', ...marathon, app: '/web', instances, force: true })
  expect(after(START, submit('/web', { instances: 3 }), scale(20), scale(5)).result.notes).toEqual([
    'Marathon killed 12 running instances, and kept 5 that had not started. With too many instances, Marathon stops running ones before those that still wait for an offer or a first status update.',
  ])
})
