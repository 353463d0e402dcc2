import { describe, expect, it } from 'vitest'
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { capacityText } from '#narration/text/factText.ts'
import { FIX_KINDS } from '#model/fixes.ts'
import { type Why, WAIT_CAUSES } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { fixText, whyText } from './displayText.ts'

const english = makeWords('en', en)
const chinese = makeWords('zh', zh)

describe('the text of a cause', () => {
  it.each<readonly [Why, WhyFacts, string]>([
    [
      'QuotaLimit',
      { role: 'dev', resource: 'cpus', limit: '2', used: '2' },
      'Role dev is limited to 2 CPUs, and 2 are in use.',
    ],
    ['InsufficientCpus', { needed: '2', offered: '1' }, 'It needs 2 CPUs on one agent, and none has more than 1 free.'],
    [
      'InsufficientCpus',
      { needed: '2', offered: '1', executorsOn: 'agent-1' },
      'It needs 2 CPUs on one agent, and none has more than 1 free. agent-1 has no task, but executors there are using the resources.',
    ],
    ['InsufficientMemory', { needed: '256', offered: '0' }, 'It needs 256 MB on one agent, and none has any free.'],
    [
      'HeldByOthers',
      { agent: 'agent-1', framework: 'hoarder' },
      'agent-1 has enough resources, but hoarder is holding its offer without responding.',
    ],
    [
      'HeldByOthers',
      { agent: 'agent-1', framework: 'a, b' },
      'agent-1 has enough resources, but a and b are holding its offers without responding.',
    ],
    ['SchedulerGone', { framework: 'marathon', how: 'removed' }, 'The master has removed Marathon.'],
    ['Starting', { agent: 'agent-1' }, 'An offer was accepted, and it is starting on agent-1.'],
  ])('%s', (why, facts, text) => expect(whyText(english, why, facts, 'marathon')).toBe(text))

  it.each([...WAIT_CAUSES, ...NO_MATCH_REASONS])('%s has a sentence in both languages', (why) => {
    const facts = { how: 'ended', standing: 'draining', check: 'fails', needed: '2', offered: '1', resource: 'cpus' }
    const how = why === 'MasterUnreachable' ? { ...facts, how: 'cut' } : facts
    for (const words of [english, chinese]) expect(whyText(words, why, how, 'marathon')).not.toMatch(/^why\./)
  })
})

describe('the text of a change', () => {
  it.each(FIX_KINDS)('%s has a name in both languages', (does) => {
    for (const words of [english, chinese])
      expect(fixText(words, { does, facts: { count: 1 } })).not.toMatch(new RegExp(`^${does}`))
  })

  it.each([
    [fixText(english, { does: 'ask', facts: { resources: 'cpus:1' } }), 'Request 1 CPU'],
    [
      fixText(english, { does: 'raiseLimit', facts: { role: 'dev', resources: 'cpus:4' } }),
      'Raise the limit of dev to 4 CPUs',
    ],
    [
      fixText(english, { does: 'addAgentWithPort', facts: { port: '32080', count: 1 } }),
      'Add an agent with port 32080',
    ],
    [
      fixText(english, { does: 'addAgentLike', facts: { agent: 'agent-1', count: 3 } }),
      'Add 3 empty agents like agent-1',
    ],
    [
      fixText(english, { does: 'healLink', facts: { one: 'agent-1', other: 'master' } }),
      'Repair the link between agent-1 and Master',
    ],
  ])('%s', (text, wanted) => expect(text).toBe(wanted))
})

it('memory is given in GB only if it is a round number', () => {
  expect(capacityText(english, 'cpus:0.5;mem:1536;ports:[31000-32000]')).toBe('0.5 CPUs, 1.5 GB')
  expect(capacityText(english, 'mem:1000;disk:188')).toBe('1,000 MB, 188 MB of disk')
  expect(capacityText(english, '')).toBe('nothing')
})
