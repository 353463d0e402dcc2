// `npm run unused`: reports unused files, exports and dependencies.
import { ensureDeps, run } from './ensure.mjs'

ensureDeps()
// Knip's parser would reserve a buffer of 6 GiB, which fails on a small machine.
const env = { ...process.env, KNIP_DISABLE_RAW_TRANSFER: '1' }
process.exitCode = run('knip/bin/knip.js', process.argv.slice(2), { env }).status ?? 1
