import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

const root = path.resolve(import.meta.dirname, '../..')

/** Functions for clock, randomness, timers, network, storage and page, which lint refuses in every pure layer. */
const WORLD = [
  'setTimeout',
  'setInterval',
  'clearTimeout',
  'clearInterval',
  'requestAnimationFrame',
  'performance',
  'fetch',
  'crypto',
  'localStorage',
  'sessionStorage',
  'document',
  'window',
  'self',
  'navigator',
  'Math.random()',
  'Date.now()',
]

/** File, its text, and whether lint must refuse it; one planted violation each. */
const IN_CORE: readonly (readonly [file: string, text: string, refused: boolean])[] = [
  ['base/upward.ts', "import { x } from '#model/x.ts'\nexport const y = x\n", true],
  ['base/package.ts', "import { x } from 'xstate'\nexport const y = x\n", true],
  ['model/upward.ts', "import { x } from '#sim/x.ts'\nexport const y = x\n", true],
  ['model/allowed.ts', "import { x } from '#base/x.ts'\nexport const y = x\n", false],
  ['sim/sideways.ts', "import { x } from '#facts/x.ts'\nexport const y = x\n", true],
  ['sim/relative.ts', "import { x } from '../facts/x.ts'\nexport const y = x\n", true],
  ['sim/types.ts', "import type { X } from '#ui/x.ts'\nexport type Y = X\n", true],
  ['sim/node.ts', "import { x } from 'node:fs'\nexport const y = x\n", true],
  ['sim/clock.ts', 'export const y = Date.now()\n', true],
  ['sim/chance.ts', 'export const y = Math.random()\n', true],
  ['sim/timer.ts', 'setTimeout(() => {}, 1)\nexport const y = 1\n', true],
  ['sim/allowed.ts', "import { x } from '#base/x.ts'\nimport { y } from 'xstate'\nexport const z = [x, y]\n", false],
  ['facts/words.ts', "import { x } from '#content/locales/en/index.ts'\nexport const y = x\n", true],
  ['facts/upward.ts', "import { x } from '#narration/text/x.ts'\nexport const y = x\n", true],
  ['narration/upward.ts', "import { x } from '#views/diagram/x.ts'\nexport const y = x\n", true],
  ['narration/words.ts', "import { x } from '#content/locales/en/index.ts'\nexport const y = x\n", false],
  ['views/private.ts', "import { x } from '#narration/chapters/lines/line.ts'\nexport const y = x\n", true],
  ['views/down.ts', "import { x } from '#facts/history/x.ts'\nexport const y = x\n", false],
  ['views/sim.ts', "import { x } from '#sim/x.ts'\nexport const y = x\n", true],
  ['views/module.ts', "import { x } from 'd3-scale'\nexport const y = x\n", true],
  ['views/allowed.ts', "import { x } from 'd3'\nexport const y = x\n", false],
  ['narration/private.ts', "import { x } from '../chapters/lines/line.ts'\nexport const y = x\n", true],
  ['narration/public.ts', "import { x } from '../chapters/scan/scan.ts'\nexport const y = x\n", false],
  ['ui/private.ts', "import { x } from '#narration/chapters/context.ts'\nexport const y = x\n", true],
  ['ui/public.ts', "import { x } from '#narration/chapters/chapter.ts'\nexport const y = x\n", false],
  ['content/sim.ts', "import { x } from '#sim/x.ts'\nexport const y = x\n", true],
  ['analysis/page.ts', "import { x } from '#store/x.ts'\nexport const y = x\n", true],
  ['analysis/upward.ts', "import { x } from '#verification/x.ts'\nexport const y = x\n", true],
  ['verification/allowed.ts', "import { x } from '#analysis/x.ts'\nexport const y = x\n", false],
  ['live/node.ts', "import { x } from 'node:http'\nexport const y = x\n", true],
  ['live/analysis.ts', "import { x } from '#analysis/x.ts'\nexport const y = x\n", true],
  ['live/clock.ts', 'export const y = Date.now()\n', true],
  ['live/allowed.ts', "import { x } from '#sim/x.ts'\nexport const y = x\n", false],
  ['worker/page.ts', "import { x } from '#store/x.ts'\nexport const y = x\n", true],
  ['store/sim.ts', "import { x } from '#sim/x.ts'\nexport const y = x\n", true],
  ['store/worker.ts', "import { x } from '#worker/x.ts'\nexport const y = x\n", true],
  ['ui/sim.ts', "import { x } from '#sim/x.ts'\nexport const y = x\n", true],
  ['ui/allowed.ts', "import { x } from '#store/x.ts'\nimport { y } from 'react'\nexport const z = [x, y]\n", false],
  ['cli/page.ts', "import { x } from '#ui/x.ts'\nexport const y = x\n", true],
  ['cli/allowed.ts', "import { x } from 'node:fs'\nexport const y = x\n", false],
  ['base/any.ts', 'export const y: any = 1\n', true],
  ['base/default.ts', 'export default 1\n', true],
  ...['base', 'model', 'sim', 'facts', 'narration', 'views', 'content', 'analysis', 'verification'].flatMap((layer) =>
    WORLD.map((use, i) => [`${layer}/world${i}.ts`, `export const y = ${use}\n`, true] as const),
  ),
  ...['worker', 'store', 'ui', 'cli'].map(
    (layer) => [`${layer}/timer.ts`, 'setTimeout(() => {}, 1)\n', false] as const,
  ),
  ...[
    'base',
    'model',
    'sim',
    'facts',
    'narration',
    'views',
    'content',
    'analysis',
    'verification',
    'worker',
    'store',
    'ui',
    'cli',
  ].flatMap((layer) => [
    [`${layer}/crossing.ts`, "import { x } from '../model/x.ts'\nexport const y = x\n", true] as const,
    [`${layer}/stranger.ts`, "import { x } from 'left-pad'\nexport const y = x\n", true] as const,
    [`${layer}/stranger.test.ts`, "import { x } from 'left-pad'\nexport const y = x\n", false] as const,
  ]),
]

const importOf = (name: string) => `import { x } from '${name}'\nexport const y = x\n`

/** A feature's layers have the rules of the core's. */
const PLANTED: typeof IN_CORE = [
  ...IN_CORE,
  ...IN_CORE.filter(([file]) => !/world[1-9]/.test(file)).map(
    ([file, text, refused]) => [`features/one/${file}`, text, refused] as const,
  ),
  ['features/one/ui/core.ts', importOf('#ui/x.ts'), false],
  ['features/one/ui/down.ts', importOf('#features/one/store/x.ts'), false],
  ['features/one/store/up.ts', importOf('#features/one/ui/x.ts'), true],
  ['features/one/ui/analysis.ts', importOf('#features/one/analysis/x.ts'), true],
  ['store/feature.ts', importOf('../features/one/store/x.ts'), true],
]

describe('the import rules between the layers', () => {
  let folder = ''
  let refusals = new Set<string>()

  beforeAll(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'fence-'))
    cpSync(path.join(root, '.oxlintrc.json'), path.join(folder, '.oxlintrc.json'))
    for (const [file, text] of PLANTED) {
      const whole = path.join(folder, 'src', file)
      mkdirSync(path.dirname(whole), { recursive: true })
      writeFileSync(whole, text)
    }
    const oxlint = path.join(root, 'node_modules/oxlint/bin/oxlint')
    const { stdout } = spawnSync(process.execPath, [oxlint, '--format', 'json', 'src'], {
      cwd: folder,
      encoding: 'utf8',
    })
    const { diagnostics } = JSON.parse(stdout) as { diagnostics: { filename: string; severity: string }[] }
    refusals = new Set(diagnostics.filter(({ severity }) => severity === 'error').map(({ filename }) => filename))
  })

  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  it.each(PLANTED)('%s', (file, _text, refused) => {
    expect(refusals.has(path.posix.join('src', file))).toBe(refused)
  })
})
