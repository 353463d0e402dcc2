/** Chooses the seeds of generated runs, and reads the runs that were saved because they once showed a bug. */
import { readdirSync, readFileSync } from 'node:fs'
import { range } from 'd3'
import { beforeEach } from 'vitest'
import { scenarioOf } from '#derive/overview/overview.fixture.ts'

const { PROPERTY_SEED, SEEDS } = process.env

/** A check that the runs cover every case holds only for the default seeds. */
export const HAS_DEFAULT_SEEDS = !PROPERTY_SEED && !SEEDS

/**
 * Consecutive seeds from `PROPERTY_SEED` on; `SEEDS` overrides their number. Call it outside of a test. If a test with
 * "seed N" in its name fails, the command that repeats it is printed.
 */
export function seeds(count: number): number[] {
  beforeEach(({ task, onTestFailed }) => {
    const seed = /seed (\d+)/.exec(task.name)?.[1]
    const command = `PROPERTY_SEED=${seed} SEEDS=1 npx vitest run --mode all ${task.file.name} -t 'seed ${seed}'`
    if (seed) onTestFailed(() => console.error(`To repeat this failure: ${command}`))
  })
  const first = Number(PROPERTY_SEED || 1)
  return range(first, first + Number(SEEDS || count))
}

const CASES = new URL('__cases__/', import.meta.url)

export const savedRunNames = (folder: string): string[] =>
  readdirSync(new URL(folder, CASES)).map((file) => `${folder}/${file.replace(/\.json$/, '')}`)

export function savedRun(name: string) {
  const document = JSON.parse(readFileSync(new URL(`${name}.json`, CASES), 'utf8'))
  return { document, scenario: scenarioOf(document) }
}
