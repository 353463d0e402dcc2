import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { asRecorded } from '#verification/recordings/recorder.fixture.ts'
import { asText } from '#verification/recordings/recording.fixture.ts'
import { describe, expect, it } from 'vitest'
import { shellForEach } from '../shell.fixture.ts'

const shell = shellForEach()

/** Two v1 schedulers compete for the same agent; the first to connect gets it. */
const RACE: ScenarioDocument = {
  version: 1,
  agents: [{ id: 'agent1', resources: 'cpus:2;mem:4096' }],
  frameworks: ['a', 'b'].map((id) => ({
    id,
    kind: 'batch',
    api: 'v1',
    roles: [id],
    startAtMs: 2000,
    tasks: [{ id: `of-${id}`, cpus: 2, mem: 64, runMs: 2000 }],
  })),
  untilMs: 9000,
}

function recorded(seed: number): string {
  const parsed = parseScenario({ ...RACE, seed })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return asText([{ kind: 'meta' }, ...asRecorded(simulate(parsed.value).trace)])
}

describe('compare', () => {
  it('tries other random draws if those of the recording differ', async () => {
    const outs: string[] = []
    for (const seed of [11, 12, 13, 14, 15, 16]) {
      shell.out = ''
      const files = [shell.file('race.json', RACE), shell.file('race.jsonl', recorded(seed))]
      expect([await shell.run('compare', ...files), shell.out.split('\n')[0]]).toEqual([0, 'told alike'])
      outs.push(shell.out)
    }
    expect(new Set(outs).size).toBeGreaterThan(1)
  })

  it('reports the differences of the scenario’s own seed if no other one matches', { tags: 'long' }, async () => {
    const files = [
      shell.file('race.json', { ...RACE, frameworks: RACE.frameworks?.slice(1) }),
      shell.file('race.jsonl', recorded(1)),
    ]
    expect(await shell.run('compare', ...files)).toBe(1)
    expect(shell.out).toContain('framework')
  })
})
