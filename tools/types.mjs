// `npm run types`: checks the types of the source, including the classes of CSS modules.
import { availableParallelism } from 'node:os'
import { writeCssTypes } from './cssTypes.mjs'
import { run } from './ensure.mjs'

await writeCssTypes()
// The compiler's four checkers repeat each other's work, which pays only if each has a core.
const checkers = availableParallelism() <= 4 ? ['--checkers', '1'] : []
process.exit(run('typescript/bin/tsc', ['-b', 'src', ...checkers]).status ?? 1)
