// `npm start`: installs missing packages, builds, serves, and prints the address. PORT and HOST set the address.
import { pathToFileURL } from 'node:url'
import { builtCli } from './cli.mjs'
import { ensureDeps, root } from './ensure.mjs'
import { buildPage } from './page.mjs'

const startedMs = Date.now()
ensureDeps()
buildPage()
const { main } = await import(pathToFileURL(builtCli()).href)
const { PORT, HOST } = process.env
const where = [...(PORT ? ['--port', PORT] : []), ...(HOST ? ['--host', HOST] : [])]
process.exitCode = await main(['serve', ...where, ...process.argv.slice(2)], { cwd: root, root, startedMs })
