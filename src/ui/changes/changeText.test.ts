import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { withMemberAt } from '#base/json.ts'
import { redactTogether } from '#content/scenarios/redaction.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { KINDS } from '#model/secrets/kinds.fixture.ts'
import { MARKER } from '#model/secrets/secrets.fixture.ts'
import { simulate } from '#sim/simulate.ts'
import { agents, marathonRun, submit } from '#views/compare/compare.fixture.ts'
import { expect, it } from 'vitest'
import { changeTexts } from './changeText.ts'

const WORDS = { ...makeWords('en', en), hidesTexts: true }
const MARATHON = { id: 'marathon', kind: 'marathon' }
const JOBS = (cpus: number) => ({ id: 'ci', kind: 'batch', tasks: [{ id: 'build', cpus }] })
const api = (more = {}) => submit(9000, { id: '/api', ...more })
const update = (app: object) => ({ atMs: 20_000, do: 'updateApp', framework: 'marathon', app: { id: '/api', ...app } })
const perHost = (count: string) => api({ constraints: [['hostname', 'MAX_PER', count]] })
const strategy = (maximumOverCapacity: number) => ({
  upgradeStrategy: { minimumHealthCapacity: 0.75, maximumOverCapacity },
})
const group = (mem: number) => ({
  atMs: 9000,
  do: 'submitGroup',
  framework: 'marathon',
  group: { id: '/shop', apps: [{ id: 'db', cmd: './db', mem }] },
})
const powerOff = (atMs: number) => ({ atMs, do: 'powerOff', agent: 'agent-1' })

/** Each side has its actions, and then other keys of its scenario. */
it.each([
  [[[api({ mem: 3072 })]], [[api({ mem: 2048 })]], ['Submit /api at 9 s: Memory 3 GB → 2 GB']],
  [[[api({ mem: 3072 })]], [[api({ mem: 3072 }), update({ mem: 2048 })]], ['Update /api at 20 s: Memory 3 GB → 2 GB']],
  [
    [[api(strategy(0)), update({ cmd: './v2' })]],
    [[api(strategy(0)), update({ cmd: './v2', ...strategy(1) })]],
    ['Update /api at 20 s: Maximum over capacity 0 → 1'],
  ],
  [[[perHost('2')]], [[perHost('1')]], ['Submit /api at 9 s: Constraints hostname, MAX_PER, 2 → hostname, MAX_PER, 1']],
  [[[api({ cmd: 'run --key=a' })]], [[api({ cmd: 'run --key=b' })]], ['Submit /api at 9 s: Command changed']],
  [
    [[api({ env: { 'redacted-1': 'redacted-2' } })]],
    [[api({ env: { 'redacted-1': 'redacted-3' } })]],
    ['Submit /api at 9 s: Variables changed'],
  ],
  [[[api()]], [[api({ env: { PIN: '' } })]], ['Submit /api at 9 s: Variables › PIN default → ""']],
  [[[group(64)]], [[group(1024)]], [expect.stringMatching(/: db › Memory 64 MB → 1 GB$/)]],
  [[[powerOff(20_000)]], [[powerOff(30_000)]], ['Power off agent-1 at 30 s instead of 20 s']],
  [[[powerOff(20_000)]], [[]], ['Removed: Power off agent-1 at 20 s']],
  [
    [[]],
    [[], { frameworks: [{ ...MARATHON, flags: { failoverTimeoutMs: 30_000 } }, JOBS(1)] }],
    ['Added: ci', 'marathon › Failover timeout 7 days → 30 s'],
  ],
  [[[], { frameworks: [MARATHON, JOBS(1)] }], [[], { frameworks: [MARATHON, JOBS(2)] }], ['build › CPUs 1 → 2']],
  [
    [[], { agents: agents(4, 4) }],
    [[], { agents: agents(8, 8, 1) }],
    ['Added: agent-3', 'agent-1, agent-2: 4 CPUs → 8 CPUs'],
  ],
])('names a change by its label and with its unit: %#', (before, after, texts) => {
  const { document, trace } = marathonRun(...after)
  const lines = changeTexts(WORDS, marathonRun(...before).document, document, trace)
  expect(lines.map((line) => line.replaceAll('\u00a0', ' '))).toEqual(texts)
})

function textsIn(value: unknown, path = []) {
  if (typeof value === 'string') return [{ path, value }]
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, one]) =>
    textsIn(one, [...path, Array.isArray(value) ? Number(key) : key]),
  )
}

it.each(Object.entries(KINDS))('shows no redacted value and no placeholder in a reply: %s', (_, original) => {
  const [received] = redactTogether([original])
  const { trace } = simulate(parseScenario({ ...received, untilMs: 20_000 }).value)
  const lines = textsIn(received).flatMap(({ path, value }) => {
    const edited = withMemberAt(received, path, MARKER + value.replace(/redacted-\d+/g, ''))
    if (!parseScenario(edited).ok) return []
    const [reply, earlier] = redactTogether([edited, received])
    // Names, such as an app's id, are not redacted.
    return JSON.stringify(reply).includes(MARKER) ? [] : changeTexts(WORDS, earlier, reply, trace)
  })
  expect(lines).not.toEqual([])
  expect(lines.filter((line) => line.includes(MARKER) || line.includes('redacted'))).toEqual([])
})
