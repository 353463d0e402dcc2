// @module-tag long
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { isPlainObject } from '#base/json.ts'
import { simulate } from '#sim/simulate.ts'
import { scenarioFromFiles } from '../import/gather.ts'
import { recognise } from '../import/recognise.ts'
import { checksumOf } from '../link/checksum.fixture.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { parseScenario } from '../scenario/parse.ts'
import { KINDS, REMAINING_PATHS } from './kinds.fixture.ts'
import { redact } from './redact.ts'
import { MARKER } from './secrets.fixture.ts'

function markedPaths(value: unknown, path = ''): readonly string[] {
  if (typeof value === 'string') return value.includes(MARKER) ? [path] : []
  if (Array.isArray(value)) return value.flatMap((item) => markedPaths(item, `${path}/n`))
  return isPlainObject(value) ? Object.entries(value).flatMap(([key, one]) => markedPaths(one, `${path}/${key}`)) : []
}

type Pick = <T>(...choices: readonly T[]) => T

/** Puts the marker into one of `oneIn` texts, and adds unknown keys, wrong types and invalid texts as often. */
function marked(value: unknown, pick: Pick, oneIn: number): unknown {
  const isChosen = (): boolean => pick(true, ...Array.from({ length: oneIn - 1 }, () => false))
  if (Array.isArray(value)) return value.map((item) => marked(item, pick, oneIn))
  if (typeof value === 'string' && isChosen()) {
    const texts = [MARKER, `${value}-${MARKER}`, `${MARKER} !//`, MARKER.repeat(200)]
    return pick<unknown>(...texts, ...texts, [MARKER], { value: MARKER }, { id: MARKER, name: MARKER })
  }
  if (!isPlainObject(value)) return value
  const members = Object.entries(value).map(([key, member]) => [key, marked(member, pick, oneIn)])
  const unknown = pick<unknown>(MARKER, [MARKER], { id: MARKER, image: MARKER, secret: MARKER, role: [MARKER] })
  return Object.fromEntries(isChosen() ? [...members, [pick('note', 'checkCmd', 'Pwd'), unknown]] : members)
}

function markedScenario(scenario: (typeof KINDS)[keyof typeof KINDS], pick: Pick, oneIn: number): ScenarioDocument {
  const actions = scenario.actions.map((action) => {
    const foreign = Object.entries(action).filter(([key, member]) => typeof member === 'object' && key !== 'query')
    const changed = foreign.map(([key, member]) => [key, marked(member, pick, oneIn)])
    const candidate = { ...action, ...Object.fromEntries(changed) }
    return parseScenario({ ...scenario, actions: [candidate] }).ok ? candidate : action
  })
  return { ...scenario, actions } as ScenarioDocument
}

const picks = fc.iterator(fc.noBias(fc.nat(1_000_000)), { minLength: Infinity }).map((numbers): Pick => {
  return (...choices) => choices[numbers.next().value % choices.length] as (typeof choices)[number]
})

/** Checksum over the time, components and cause of every record. */
function runOf(document: ScenarioDocument) {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const { trace } = simulate(parsed.value)
  return [trace.count, checksumOf(trace, trace.count - 1)]
}

describe.each(Object.entries(KINDS))('a random document like the %s', (_, scenario) => {
  it('keeps markers only at the listed places', async () => {
    const holds = (pick: Pick): void => {
      const document = markedScenario(scenario, pick, 1)
      const { document: cleaned } = redact(document)
      expect(markedPaths(cleaned).filter((path) => !REMAINING_PATHS.test(path))).toEqual([])
      expect(redact(cleaned).replaced).toEqual([])
    }
    await fc.assert(fc.property(picks, holds), { seed: 1, numRuns: 60, endOnFailure: true })
  })

  it('keeps its run, whether it is accepted or refused', async () => {
    const holds = (pick: Pick): void => {
      const document = markedScenario(scenario, pick, 40)
      expect(runOf(redact(document).document)).toEqual(runOf(document))
    }
    await fc.assert(fc.property(picks, holds), { seed: 1, numRuns: 12, endOnFailure: true })
  })
})

it('a random dump keeps markers only in its names', async () => {
  const holds = (pick: Pick): void => {
    const text = (): string => pick(MARKER, `load http://u:${MARKER}@h/x`, `--password=${MARKER}`)
    const labels = { labels: [{ key: 'owner', value: text() }] }
    const reservations = [{ type: 'DYNAMIC', role: 'r', principal: text(), labels }]
    const cpus = { name: 'cpus', type: 'SCALAR', scalar: { value: 1 }, role: 'r', reservations }
    const agent = { id: 'S0', hostname: 'n', resources: { cpus: 4, mem: 4096 }, reserved_resources_full: { r: [cpus] } }
    const task = { id: 't', name: text(), slave_id: 'S0', state: 'TASK_RUNNING', resources: { cpus: 1, mem: 32 } }
    const more = { labels: labels.labels, user: text(), note: text(), discovery: { name: text() } }
    const framework = { id: 'F0', name: 'batch', user: text(), principal: text(), tasks: [{ ...task, ...more }] }
    const state = { flags: { zk: text() }, slaves: [agent], frameworks: [framework] }
    const { document } = scenarioFromFiles([{ name: 'state.json', found: recognise(state) }])
    const short = { ...(document as ScenarioDocument), untilMs: 5000 }
    const { document: cleaned } = redact(short)
    expect(markedPaths(short)).toContain('/agents/n/tasks/n/name')
    expect(markedPaths(cleaned)).toEqual([])
    expect(runOf(cleaned)).toEqual(runOf(short))
  }
  await fc.assert(fc.property(picks, holds), { seed: 1, numRuns: 6, endOnFailure: true })
})
