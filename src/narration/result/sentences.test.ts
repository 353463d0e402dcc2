import { withAction } from '#model/scenario/edit.ts'
import { describe, expect, it } from 'vitest'
import { brokenVersionOf } from '../suggestions/brokenVersion.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { actionRemark } from '../text/actionRemarks.ts'
import { act, cluster, read } from '../chapters/chapters.fixture.ts'
import { Phrases } from '../text/phrases.ts'
import { after, pauseAfter, resultOf, START, submit } from './result.fixture.ts'

const web = after(START, submit('/web', { instances: 3 }))
const onAgent = (name: string, agent = 'agent-1') => ({ do: name, agent })

function linesAtEnd(actions, untilMs: number): readonly string[] {
  const { trace, scenario, end } = read(cluster(actions, untilMs))
  return resultOf({ trace, scenario, ordinal: end, at: trace.at[end] }).lines
}

describe('an upgrade that fits only in part', { tags: 'long' }, () => {
  const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, intervalSeconds: 5, gracePeriodSeconds: 20 }]

  it('is blamed on its health check if that never passes', () => {
    const large = after(START, submit('/web', { instances: 7 }))
    const { lines } = after(large, brokenVersionOf(large, large.result.subject))
    expect(lines[1]).toBe('Version 2 of /web is not healthy yet')
    expect(lines[2]).toMatch(
      /^7 of 7 serving, still the old version\. 5 instances .* have not passed a health check yet\.$/,
    )
  })

  it.each([
    ['never', /^Version 2 of \/web keeps failing/],
    ['10', /^Version 2 of \/web is running/],
  ])('has its result after the checks, with MESOSCOPE_HEALTHY_AFTER=%s', (seconds, headline) => {
    const app = { id: '/web', env: { MESOSCOPE_HEALTHY_AFTER: seconds } }
    const update = { do: 'updateApp', framework: 'marathon', app }
    expect(
      after(START, submit('/web', { instances: 7, healthChecks }), update)
        .lines.slice(1)
        .join(),
    ).toMatch(headline)
  })
})

describe('does not say that no app was affected', () => {
  const ONLY_SERVICE = 'No app’s service was interrupted.'

  it('if a scale-up had to wait', () => {
    const scale = act(20_000, 'scaleApp', { app: '/web', instances: 4 })
    const loss = { atMs: 20_001, do: 'loseNext', from: 'master', to: 'agent-1', name: 'RunTaskMessage' }
    expect(linesAtEnd([...web.document.actions, scale, loss], 350_000)).toContain(ONLY_SERVICE)
  })

  it('if batch tasks were lost', () => {
    const etl = { id: 'etl', kind: 'batch', startAtMs: 15_000, tasks: [{ id: 't', count: 2, cpus: 3 }] }
    const document = { ...web.document, frameworks: [...web.document.frameworks, etl] }
    const fault = { atMs: 30_000, ...onAgent('powerOff', 'agent-2') }
    expect(pauseAfter(withAction(document, fault), fault.atMs).lines).toContain(ONLY_SERVICE)
  })
})

it('says that a drained agent is told to kill its tasks only if it is reachable', () => {
  const drain = onAgent('drainAgent', 'agent-3')
  const remarkOf = (run) => actionRemark(run, new Phrases(WORDS), run.result.period.change.ordinal)
  expect(remarkOf(after(web, drain))).toContain('is told to kill')
  expect(remarkOf(after(web, onAgent('powerOff', 'agent-3'), drain))).toBe('')
})

it('blames a crash loop on its submission, not on the repair that let it launch', () => {
  const crash = submit('/crash', { cmd: 'sleep 2; exit 1', constraints: [['hostname', 'LIKE', 'agent-1']] })
  const actions = [
    { atMs: 10_000, ...onAgent('drainAgent') },
    { atMs: 14_000, ...crash },
    { atMs: 19_000, ...onAgent('reactivateAgent') },
  ]
  const lines = linesAtEnd(actions, 48_000)
  expect(lines[lines.indexOf('Since /crash was submitted:') + 1]).toMatch(/^\/crash: down again/)
})
