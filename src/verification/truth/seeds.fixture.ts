/** Chooses the seeds of generated runs, and reads the runs that were saved because they once showed a bug. */
import { readdirSync, readFileSync } from 'node:fs'
import { range } from 'd3'
import { beforeEach } from 'vitest'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { generatedRuns } from './generatedRuns.fixture.ts'

const { PROPERTY_SEED, RUN_SEED, SEEDS, SOAK } = process.env
const FIRST_SEED = Number(RUN_SEED || PROPERTY_SEED || 1)

/** A check that the runs cover every case holds only for the default seeds. */
export const HAS_DEFAULT_SEEDS = FIRST_SEED === 1 && !SEEDS
/** For such a check in a test that runs only some of its seeds before a merge. */
export const HAS_NIGHTLY_SEEDS = HAS_DEFAULT_SEEDS && Boolean(SOAK)

/** The number of seeds of a test whose seeds are fixed. */
export const seedCount = (count: number, { nightly }): number => (SOAK ? nightly : count)

/** fast-check wraps the error of a property. */
const isAssertion = (error): boolean => (error.cause ?? error).name === 'AssertionError'

/**
 * Consecutive seeds from `RUN_SEED` or `PROPERTY_SEED` on; `nightly` is their number with `SOAK=1`, and `SEEDS`
 * overrides both numbers. Call it outside of a test.
 * A test with "seed N" in its name is a case of `npm run narration`. If it fails, the command that repeats it is printed.
 */
export function seeds(count: number, { nightly = count } = {}): number[] {
  const all = range(FIRST_SEED, FIRST_SEED + Number(SEEDS || (SOAK ? nightly : count)))
  generatedRuns.clear()
  beforeEach(({ task, onTestFailed }) => {
    const seed = Number(/seed (\d+)/.exec(task.fullTestName)?.[1])
    if (!all.includes(seed)) return
    const command = `PROPERTY_SEED=${seed} SEEDS=1 npx vitest run --mode all ${task.file.name} -t 'seed ${seed}'`
    Object.assign(task.meta, { command })
    onTestFailed(() => {
      Object.assign(task.meta, {
        document: generatedRuns.get(seed),
        isAssertion: task.result.errors.every(isAssertion),
      })
      console.error(`To repeat this failure: ${command}`)
    })
  })
  return all
}

const CASES = new URL('__cases__/', import.meta.url)

export const savedRunNames = (folder: string): string[] =>
  readdirSync(new URL(folder, CASES)).map((file) => `${folder}/${file.replace(/\.json$/, '')}`)

export function savedRun(name: string) {
  const document = JSON.parse(readFileSync(new URL(`${name}.json`, CASES), 'utf8'))
  return { document, scenario: scenarioOf(document) }
}
