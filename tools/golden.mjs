// `npm run golden`: regenerates the golden texts of the built-in scenarios and of the page's results, the list of a
// scenario's keys, the lesson's schema and docs/cli.md. Review the changes before committing them.
import { ensureDeps, run } from './ensure.mjs'

ensureDeps()
const args = [
  'run',
  '--mode=all',
  'src/content/scenarios/golden.test.ts',
  'src/content/scenarios/large.fuzz.test.ts',
  'src/ui/acting/results.test.ts',
  'src/ui/examples',
  'src/derive/incident',
  'src/model/scenario/keys.test.ts',
  'src/model/lesson/parse.test.ts',
  'src/cli/manual.test.ts',
  '--update',
]
process.exit(run('vitest/vitest.mjs', args).status ?? 1)
