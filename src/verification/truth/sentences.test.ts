/** Small runs in which a later event could pass for a fact of an earlier line, each with its right text. */
import { answerAt } from '#analysis/why/answer.fixture.ts'
import { FULL_BUDGET } from '#analysis/why/budget.ts'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { summaryOverviewOf } from '#narration/contest/summaryOverview.ts'
import { cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { summaryLines } from '#narration/chapters/summary.ts'
import { range } from 'd3'
import { describe, expect, it } from 'vitest'
import { savedRun } from './seeds.fixture.ts'

const saved = (name: string) => savedRun(`sentences/${name}`).document
const plain = (text: string): string => text.replaceAll('\u00a0', ' ')

/** A line's details follow it after ` | `. */
function summary(document): string[] {
  const { trace, scenario, end } = overviewOfRun(document)
  const lines = summaryLines(summaryOverviewOf(trace, scenario, wordsFor('en', 'chapters')), end, ' ')
  const text = plain(lines.join('\n')).replaceAll(/\n {8,}/g, ' | ')
  return text.split('\n').map((line) => line.trim().replace('  ', ' '))
}

const answer = (document, seconds: number, subject: object = { app: '/web' }): string =>
  plain(answerAt(document, seconds, subject, FULL_BUDGET).en)

describe('a command that ends', () => {
  it('is told as one, without a duration', () => {
    expect(summary(saved('sleep-ends'))).toEqual([
      '0.0 s agent-1 and Marathon join',
      '5.0 s /web is running: 1 instance on agent-1 (took 2.1 s)',
      '67.1 s /web finishes and is launched again: an app is meant to run forever (4 times) [67.1–300.0 s] | ' +
        '/web was down from 67 s to 69.1 s, from 129.1 s to 131.1 s, from 191.1 s to 193 s, and from 253 s to 255 s. ' +
        'Mesos reports TASK_FINISHED: “Command exited with status 0”. ' +
        'Marathon restarts every process that ends. The command must keep running in the foreground.',
    ])
  })

  it.each([
    [130, 2],
    [300, 4],
  ])('is explained at %i s', { tags: 'long' }, (seconds, count) => {
    const text = answer(saved('sleep-ends'), seconds)
    expect(text).toContain(`It has ended ${count} times. The last time, its process finished after 60.1 s.`)
    expect(text).toContain('again and again after that, because its command ends')
    expect(text).not.toMatch(/fail/)
  })
})

describe('a summary', () => {
  it('lists the loss of a second fault under that fault', () => {
    const text = summary(saved('second-fault')).join('\n')
    expect(text).toMatch(/^30.0 s Drain agent-1.* \| \/web had only 2 of 3 instances from 30 s to 60 s\./m)
    expect(text).toMatch(
      /^60.0 s agent-2 loses power.* \| \/web had as few as 1 of 3 instances from 60 s to 104.1 s\./m,
    )
    expect(text.indexOf('lost power')).toBeGreaterThan(text.indexOf('loses power'))
  })

  it('does not blame a power failure for an instance that was killed before', () => {
    const text = summary(saved('power-time')).join('\n') + answer(saved('power-time'), 100)
    expect(text.match(/One instance .*?,/g)).toEqual(range(3).map(() => 'One instance on agent-1 ended at 30 s,'))
    expect(text).not.toContain('currently list')
  })

  it('words a shortage as it began, and gives a later cut its own line', () => {
    expect(summary(saved('from-on')).filter((line) => line.includes('/web'))).toEqual([
      '5.0 s /web is waiting: no agent has 2 CPUs free (from 7 s on; 3 of 4 serving) [5.0–60.0 s]',
      '60.0 s At the end, /web has 3 of 4 instances serving | One of them is on agent-1, which the master cannot reach.',
    ])
  })

  it.each([8000, 40_000])('words a shortage as it began in a run of over 100 apps, with a cut at %i ms', (atMs) => {
    const document = saved('from-on')
    const [web, cut] = document.actions
    const others = range(101).map((k) => submit(3_600_000, { id: `/other-${k}` }))
    const [, line] = summary({ ...document, actions: [web, { ...cut, atMs }, ...others] })
    expect(line).toBe('5.0 s /web is waiting: no agent has 2 CPUs free (3 of 4 serving since 7.1 s) [5.0–60.0 s]')
  })

  it.each([101, 600])('words a shortage as it began among %i more agents', { tags: 'long' }, (count) => {
    const document = saved('from-on')
    const agents = [...document.agents, { id: 'small', count, resources: 'cpus:0.25;mem:64' }]
    const line = summary({ ...document, agents }).findLast((one) => one.includes('is waiting'))
    expect(line).toMatch(/^(5|10).0 s \/web is waiting: no agent has 2 CPUs free \(3 of 4 serving/)
  })

  it.each([
    { do: 'cutLink', between: ['master', 'one'] },
    { do: 'powerOff', agent: 'one' },
  ])('does not date the loss of the only agent back to a shortage: $do', (fault) => {
    const document = cluster([submit(5000, { id: '/web', cpus: 3, instances: 2 }), { atMs: 40_000, ...fault }])
    const line = summary({ ...document, agents: [{ id: 'one', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }] })[1]
    expect(line).toContain('5.0 s /web is waiting: no agent has 3 CPUs free (from 7 s on;')
    expect(line).not.toContain('available')
  })

  it('ends with a deleted app that still serves', () => {
    expect(summary(saved('still-serves')).at(-1)).toMatch(
      /^300.0 s At the end, \/web has 1 instance serving, but should have none/,
    )
  })

  it('ends with the tasks of a stopped job whose kills were lost', () => {
    expect(summary(saved('stop-lost')).at(-1)).toMatch(
      /^300.0 s At the end, .* running \| Both are on agent-1, although a stop was requested\.$/,
    )
  })

  it('does not say that a scheduler learns of an end that it is never told', () => {
    expect(summary(saved('learns'))).toContain('50.0 s Marathon restarts. Marathon is connected again.')
  })

  it('does not count a later removal for a request to a group', () => {
    expect(summary(saved('group-line')).filter((line) => line.includes('/v2/groups'))).toEqual([
      '30.0 s PUT /v2/groups/g. 0 of 1 app is done. [30.0–70.0 s]',
      '70.0 s DELETE /v2/groups/g. 1 of 1 app is done.',
    ])
  })

  it('names the dependency for which an app has waited', () => {
    expect(summary(saved('dependent'))).toContain(
      '5.0 s /g/web is running: 1 instance on agent-1 (took 97.1 s, mostly waiting for /g/db) [5.0–102.1 s]',
    )
  })

  it('names the dependency even if the scheduler was cut off in the middle of the wait', () => {
    const document = saved('dependent')
    const between = ['master', 'marathon']
    const cut = [
      { atMs: 53_000, do: 'cutLink', between },
      { atMs: 54_000, do: 'healLink', between },
    ]
    expect(summary({ ...document, actions: [...document.actions, ...cut] }).join()).toContain(
      'mostly waiting for /g/db',
    )
  })

  it('names three apps under a fault, and counts the others', () => {
    const apps = range(5).map((k) => submit(3000, { id: `/app-${k}`, cpus: 0.1, mem: 32, instances: 1 }))
    const document = cluster([...apps, { atMs: 40_000, do: 'powerOff', agent: 'one' }], 50_000)
    const lines = summary({ ...document, agents: [{ id: 'one', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }] })
    expect(lines.find((line) => line.includes('loses power'))).toMatch(
      /\| (?:\/app-\d was down from 40 s on\. ){3}2 other apps were degraded or down\./,
    )
  })

  it('tells of offers only while two frameworks want them', () => {
    const offers = summary('you-decide').filter((line) => /share|decline/.test(line))
    expect(offers.map((line) => line.split(' (')[0])).toEqual([
      '30.9 s analytics has the lower share',
      '31.0 s Marathon has the lower share',
    ])
  })
})

describe('the reason for an end', () => {
  it.each([
    [1, 'loses 1 instance on agent-1: it finished'],
    [3, 'loses 3 instances on 3 agents: they finished'],
  ])('agrees in number with %i lost instances', (instances, text) => {
    const app = { id: '/web', cmd: 'sleep 40', cpus: 3, instances }
    const lines = summary({ ...cluster([submit(5000, app)]), seed: 1 })
    expect(lines.join('\n').replace(/agent-\d/g, 'agent-1')).toContain(text)
  })

  it('has a plural wherever it has a pronoun', () => {
    const words = wordsFor('en', 'chapters')
    const plurals = Object.entries({ ...words.sentencesOf('chapters'), ...words.sentencesOf('chapterRows') })
      .filter(([key]) => key.startsWith('end.') && key !== 'end.user' && key !== 'end.overdue') // "it" is no instance.
      .map(([, sentence]) => words.say(sentence, { count: 3, code: 1, image: 'nginx' }))
    expect(plurals.filter((text) => /\bits?\b/.test(text))).toEqual([])
  })
})

describe('explain', { tags: 'long' }, () => {
  const BATCH = { framework: 'batch' }

  it('counts the tasks of a queue without a total that has shrunk', () => {
    const text = answer(saved('written-off'), 30, BATCH)
    expect(text).toContain('- Restart agent-2: 8 tasks are running within 2 s')
    expect(text).toContain('If you do nothing, the queue is empty at 41.1 s; 4 tasks are lost for good at 105.6 s.')
  })

  it('omits a fix that starts no task sooner', () => {
    expect(answer(saved('written-off'), 41, BATCH)).not.toContain('Restart agent-2')
  })

  it('repairs the link of an agent together with its restart', () => {
    expect(answer(saved('none-helps'), 40)).toContain(
      '- Repair the link between master and agent-2, and restart agent-2: 2 of 2 are running within 5 s',
    )
  })

  it('does not promise a stop whose kill was lost', () => {
    expect(answer(saved('stop-lost'), 300, { framework: 'etl' })).toBe(
      'etl has 2 of 2 tasks running at 300 s. Both are on agent-1, although a stop was requested.',
    )
  })

  it('says that the instance of a deleted app keeps serving', () => {
    expect(answer(saved('still-serves'), 50)).toContain('it does not stop completely; 1 surplus instance keeps serving')
  })
})
