// @module-tag long
import { BCS_LAUNCH } from '#content/scenarios/bcs.ts'
import { describe, expect, it } from 'vitest'
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { concerns } from '#derive/diagram/concerns.ts'
import { messageFacts } from '#derive/diagram/messageFacts.ts'
import { diagramModel } from '#derive/diagram/model.ts'
import { DEFAULT_VIEW } from '#derive/view.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { detailTexts } from './details.ts'
import { countedText } from './draw/labels.ts'

const words = makeWords('en', en)
const AGENTS = [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-31009]' }]

function run(document: ScenarioDocument, untilMs: number) {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const scenario = parsed.value
  const { trace } = simulate(scenario, { untilMs })
  const { looks } = diagramModel(trace, scenario, DEFAULT_VIEW)
  const named = (name: string): number[] =>
    Array.from({ length: trace.count }, (_, i) => i).filter(
      (i) => trace.typeOf(i) === 'sent' && trace.text(trace.name[i] as number) === name,
    )
  const details = (name: string): (string | undefined)[] => [
    ...new Set(named(name).map((i) => detailTexts(words, messageFacts(trace, scenario, i, looks.at(i)))[0])),
  ]
  return { trace, scenario, named, details }
}

const submit = (atMs: number, app: object) =>
  ({ atMs, do: 'submitApp', framework: 'marathon', app: { cmd: 'sleep 999', cpus: 1, mem: 512, ...app } }) as const

const APPS: ScenarioDocument = {
  version: 1,
  agents: AGENTS,
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [submit(10_000, { id: 'shop/my.web', instances: 2 }), submit(25_000, { id: '/db', cpus: 3 })],
}

describe('the details of a label', () => {
  const { trace, named, details } = run(APPS, 35_000)

  it('name the app of a request, a launch and a status update', () => {
    expect(details('POST /v2/apps')).toEqual(['/shop/my.web', '/db'])
    expect(details('ACCEPT')).toEqual(['2 × /shop/my.web, 2 CPUs, 1 GB'])
    expect(details('RunTaskMessage')).toEqual(['/shop/my.web, 1 CPU, 512 MB'])
    expect(details('StatusUpdateMessage')).toEqual(['/shop/my.web'])
  })

  it('give the agent and the amount of an offer, and the reason of a decline', () => {
    expect(details('ResourceOffersMessage')).toEqual(['agent-1, 4 CPUs, 4 GB', 'agent-1, 2 CPUs, 3 GB'])
    expect(details('DECLINE')).toEqual(['nothing to launch', '/db needs 3 CPUs, offered 2 CPUs'])
  })

  it('give the reason of a batch framework', () => {
    const tasks = [{ id: 'job', count: 2, cpus: 1, mem: 3000, runMs: null }]
    const batch = run({ version: 1, agents: AGENTS, frameworks: [{ id: 'b', kind: 'batch', tasks }] }, 9000)
    expect(batch.details('DECLINE')).toEqual(['job needs 3,000 MB, offered 1,096 MB'])
    expect(batch.details('ACCEPT')).toEqual(['job-0, 1 CPU, 3,000 MB'])
  })

  it('name a BCS process', () => {
    const bcs = run(BCS_LAUNCH, 9000)
    expect([bcs.details('POST /processes'), bcs.details('StartCmd'), bcs.details('UPDATE')].flat()).toEqual([
      'game',
      'game',
      'game',
    ])
  })

  it('come after the number of merged arrows', () => {
    expect(countedText('decline: /db needs 3 CPUs', 3)).toBe('decline × 3: /db needs 3 CPUs')
  })

  it('let an app concern its own messages, and the offers while it waits', () => {
    const db = { framework: 'marathon', app: '/db' }
    const times = (name: string) => named(name).flatMap((i) => (concerns(trace, i, db) ? (trace.at[i] as number) : []))
    expect(times('RunTaskMessage')).toEqual([])
    expect(times('POST /v2/apps')).toEqual([25_000])
    expect(Math.min(...times('DECLINE'))).toBeGreaterThanOrEqual(25_000)
    expect(times('DECLINE')).not.toEqual([])
  })
})
