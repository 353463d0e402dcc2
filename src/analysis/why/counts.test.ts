/** Runs in which the scheduler's list differs from the instances that really serve, now or in a forecast. */
import { readFileSync } from 'node:fs'
import { cluster, read } from '#narration/chapters/chapters.fixture.ts'
import { summaryLines } from '#narration/chapters/summary.ts'
import type { Subject } from '#model/explanation.ts'
import { describe, expect, it } from 'vitest'
import { answerAt, ONLY_NEXT } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { publicAnswer } from './explainWithFixes.ts'

const WEB = { app: '/web' }
const documentOf = (name: string) =>
  JSON.parse(readFileSync(new URL(`__cases__/counts/${name}.json`, import.meta.url), 'utf8'))
const plain = (text: string): string => text.replaceAll('\u00a0', ' ')

function answer(name: string, seconds: number, subject: Subject = WEB, budget = ONLY_NEXT) {
  const result = answerAt(documentOf(name), seconds, subject, budget)
  expect(result.en + result.zh).not.toMatch(/[{}]|undefined|census\./)
  expect(result.zh).not.toMatch(/serving|instance/)
  return { ...result, en: plain(result.en), zh: plain(result.zh) }
}

function summary(name: string): string {
  const { overview, end } = read(documentOf(name))
  return plain(summaryLines(overview, end, ' ').join('\n'))
}

describe('a status', { tags: 'long' }, () => {
  it('counts an instance that serves behind a cut, although none is wanted', () => {
    const { en, zh, instances } = answer('hidden-extra', 27)
    expect(instances).toEqual({ wanted: 0, serving: 1, running: 0, cutOff: 1 })
    expect(en).toBe(
      '/web has 1 instance serving at 27 s, but should have none. That instance is on agent-2, which the master cannot reach.',
    )
    expect(zh).toContain('/web 有 1 个实例在服务，但应当一个也没有。该实例在 agent-2 上')
  })

  it('counts the instances that a scale-down could not stop', () => {
    expect(summary('scale-down-done')).toMatch(
      /70.0 s {2}\/web has 6 instances serving, but should have 4\n +2 of them are on agent-2, which the master cannot reach\.$/,
    )
  })

  it('says that an instance has ended while Marathon waits for it to stop', () => {
    const { en, facts } = answer('already-ended', 85)
    expect(facts.check).toBe('ended')
    expect(en).toContain('One old instance ended in the drain of agent-1 at 25 s, but Marathon still counts it.')
    expect(en).toContain('Marathon is waiting for one instance on agent-1 to stop.')
    expect(en).not.toMatch(/has not ended|has died/)
  })

  it('names old instances that have died while the new version keeps failing', () => {
    expect(answer('loop-hides-outage', 60).en).toContain(
      '0 of 2 serving at 60 s. 2 old instances died when agent-1 lost power at 35 s, but Marathon still counts them.',
    )
  })

  it('does not call a lost task failed if it has finished', () => {
    const { en, failures } = answer('finished-failed', 110, { framework: 'etl' })
    expect(failures).toBeNull()
    expect(en).toContain('2 of 8 running at 110 s.')
    expect(summary('finished-failed')).toContain('6 finished, 2 lost')
    expect(summary('finished-failed')).not.toContain('failed')
  })

  it('tells dead instances from those that are only cut off', () => {
    const { en, facts } = answer('dead-assigned', 40)
    expect(en).toContain('2 of 5 serving at 40 s. 2 instances died when agent-2 lost power at 20 s')
    expect(en).not.toContain('assigned')
    expect(facts.strandedOn).toEqual(['agent-2', 'agent-2'])
  })

  it('counts an instance on an unreachable agent in the summary too', () => {
    const text = summary('cut-off-summary')
    expect(text).toContain('90.0 s  /web is waiting for a replacement')
    expect(text).toMatch(/\(2 of 2 serving\) \[90.0–120.0 s\]\n +One of them is on agent-2/)
  })

  it('does not say that an app with all its instances serving has been waiting', () => {
    const { en } = answer('cut-off-summary', 110, WEB, FULL_BUDGET)
    expect(en.split('\n')[0]).toBe(
      '/web has 2 of 2 instances serving at 110 s. One of them is on agent-2, which the master cannot reach, so Marathon wants to replace it.',
    )
    expect(en).toContain('like agent-1: 3 instances are serving instead of 2 within a second')
    expect(en).toContain('agent-2: 2 of 2 are running within 2 s')
    expect(en).not.toContain('waiting')
  })

  it('does not take a BCS process that awaits its first health check for a failed launch', () => {
    const processes = [
      { procName: 'lobby', startCmd: './up', healthChecks: [{ type: 'COMMAND', command: { value: 'ok' } }] },
    ]
    const process = {
      kind: 'process',
      metadata: { name: 'lobby' },
      spec: { instance: 2, template: { spec: { processes } } },
    }
    const submission = { atMs: 3000, do: 'submitProcess', framework: 'bcs', process }
    const { of, overview, end } = read({ ...cluster([submission], 90_000), frameworks: [{ id: 'bcs', kind: 'bcs' }] })
    expect(of('lobby')).toMatchObject([{ outcome: 'running', title: 'lobby is running: 0 of 2 serving' }])
    expect(summaryLines(overview, end, ' ').at(-1)).toContain('At the end, lobby has 2 of 2 instances serving')
  })

  it('is followed by a differing belief in a caption', () => {
    const { chapters, body } = read(documentOf('cut-off-summary'))
    expect(body(chapters.at(-1)).caption.sentences.join(' ')).toContain('2 of 2 serving (the master counts only 1).')
  })
})

describe('a forecast or a fix', { tags: 'long' }, () => {
  it('gives the gain of a fix, and not what comes anyway', () => {
    const { en } = answer('no-gain-fix', 40, WEB, FULL_BUDGET)
    expect(en).toContain('/web has 2 of 2 running at 106 s.')
    expect(en).toContain('Restart agent-1: 1 of 2 is running within 5 s')
    // The cause does not repeat the status.
    expect(en.match(/lost power/g)).toHaveLength(1)
  })

  it('mentions an outage on the way, also in the JSON', () => {
    const { en, zh: _zh, ...json } = answer('forecast-hides-drop', 45)
    expect(en).toContain('/web has 3 of 3 instances serving at 45 s, still the old version.')
    expect(en).toContain(
      '2 of 3 new instances are healthy at 91.1 s. /web is down from 90 s to 91.1 s, and has only 2 of 3',
    )
    expect(publicAnswer(json).harms).toMatchObject([{ app: '/web', outages: [{ serving: 0 }], losesVolume: false }])
    expect(Object.keys(json).filter((key) => !(key in publicAnswer(json)))).toEqual(['census', 'course'])
  })

  it('names the cause that remains, and not one that passes', () => {
    const { en } = answer('passing-forecast', 40, { app: 'zone' })
    expect(en).toMatch(/still be waiting in \d+ minutes\. Why it is still waiting then: .*agent-1.*marked unreachable/)
    expect(en).not.toContain('its next launch is delayed')
  })

  it('does not blame a fix for instances that another app would lack anyway', () => {
    const { fixes } = answer('displaces-baseline', 20, { app: '/g/db' }, FULL_BUDGET)
    expect(fixes.map(({ displaces }) => displaces)).toEqual([[], []])
  })
})
