// `npm start`: installs missing packages, builds, serves, and prints the address. PORT and HOST set the address.
import { pathToFileURL } from 'node:url'
import { builtCli } from './cli.mjs'
import { ensureDeps, root } from './ensure.mjs'
import { buildPage } from './page.mjs'
import { buildTemplate } from './standalone/build.mjs'

const startedMs = Date.now()
ensureDeps()
buildPage()
const { main } = await import(pathToFileURL(builtCli()).href)
const { PORT, HOST } = process.env
const options = process.argv.slice(2)
// Conda's compilers and some shells export HOST, so the user may not know that it is set.
const usesHost = HOST && !options.some((option) => /^--host(=|$)/.test(option))
if (usesHost)
  console.error(
    `Using the address ${HOST} from the environment variable HOST. To ignore it, run: npm start -- --host localhost`,
  )
const where = [...(PORT ? ['--port', PORT] : []), ...(usesHost ? ['--host', HOST] : [])]
process.exitCode = await main(['serve', ...where, ...options], { cwd: root, root, startedMs, buildTemplate })
