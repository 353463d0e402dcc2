import { readFileSync } from 'node:fs'
import react from '@vitejs/plugin-react'
import { defineConfig, type TestProjectConfiguration } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { testFiles } from './tools/testFiles.mjs'

const { long } = testFiles()

const needsDom = ({ moduleId }: TestSpecification): boolean =>
  readFileSync(moduleId, 'utf8').includes('@vitest-environment')
const isLong = ({ moduleId }: TestSpecification): boolean => long.some((file) => moduleId.endsWith(file))

/** 0: other projects; then the unit tests: long, short, and those with a DOM. */
function rankOf(file: TestSpecification): number {
  if (file.project.name !== 'unit') return 0
  return needsDom(file) ? 3 : isLong(file) ? 1 : 2
}

/**
 * Starts the long tests first, so that no core waits for the last one: without the times of an earlier run, Vitest goes
 * by the size of the files. Runs the tests with a DOM last. Vitest replaces a worker whenever the next file needs another environment, and a new
 * worker loads and optimises the simulator again.
 */
class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files)
    const ranks = new Map(sorted.map((file) => [file, rankOf(file)]))
    return sorted.toSorted((a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0))
  }
}

const ROOT_PATTERN = import.meta.dirname.replaceAll('\\', '/').replaceAll(/[$()*+.?[\]^{|}]/g, '\\$&')

/**
 * The source files of the layers without a DOM. `npm test` lets Node import them itself, which saves their transform,
 * and a getter at each use of an import. Vitest then cannot trace their imports, as `--changed` and watching need.
 */
const PURE_LAYERS = new RegExp(
  String.raw`^${ROOT_PATTERN}/src/(?:features/\w+/)?(?:base|model|sim|facts|narration|views|analysis|content|verification|live)/.*(?<!\.test|\.fixture)\.ts$`,
)

/** The tier is an argument, because a project that extends this file does not see `--mode`. */
const unitProject = (tier: 'quick' | 'all'): TestProjectConfiguration => ({
  extends: true,
  test: {
    name: 'unit',
    include: ['src/**/*.test.{ts,tsx}'],
    exclude: ['src/**/*.fuzz.test.*', 'src/**/*.package.test.*', ...(tier === 'quick' ? long : [])],
    tags: [{ name: 'long', description: 'takes over half a second; needs `--mode all`', skip: tier === 'quick' }],
    isolate: false,
  },
})

const ALL_PROJECTS: TestProjectConfiguration[] = [
  unitProject('all'),
  { extends: true, test: { name: 'fuzz', include: ['src/**/*.fuzz.test.ts'], isolate: false } },
  {
    extends: true,
    test: {
      name: 'package',
      include: ['src/**/*.package.test.ts'],
      globalSetup: 'tools/packageSetup.mjs',
      hookTimeout: 300_000,
    },
  },
  { extends: true, test: { name: 'webkit', include: ['e2e/webkit/*.test.ts'], hookTimeout: 120_000 } },
]

/** `vitest` runs the quick unit tests; `vitest --mode all` runs every test outside Playwright. */
export default defineConfig(({ mode }) => ({
  plugins: [react()],
  test: {
    setupFiles: ['tools/propertySeed.mjs'],
    coverage: { provider: 'v8', include: ['src/**'] },
    // A bound for what hangs, not a measure of speed: the machines are noisy.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    // Simulations make many short-lived objects; a larger young generation halves the time of garbage collection.
    execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=64'],
    sequence: { sequencer: LongFirst },
    server: { deps: { external: process.env['NATIVE_IMPORTS'] === '1' ? [PURE_LAYERS] : [] } },
    slowTestThreshold: 5000,
    projects: mode === 'all' ? ALL_PROJECTS : [unitProject('quick')],
  },
}))
