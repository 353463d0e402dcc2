// `npm run golden`: rewrites every snapshot, including the generated pages of the manual. Review the changes before
// committing them.
import { ensureDeps, run } from './ensure.mjs'
import { snapshotFiles } from './testFiles.mjs'

ensureDeps()
process.exit(run('vitest/vitest.mjs', ['run', '--mode=all', ...snapshotFiles(), '--update']).status ?? 1)
