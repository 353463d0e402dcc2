/** `serve`: serves the page and a live cluster on this machine until the program is stopped. */
import { existsSync } from 'node:fs'
import { hostname } from 'node:os'
import path from 'node:path'
import { isClusterPath } from '#live/cluster.ts'
import { hostNames } from '#live/guard.ts'
import { TEMPLATE_FILE } from '#model/link/webPage.ts'
import { integerOption, type Args } from '../args.ts'
import type { Command } from '../command.ts'
import { CliError } from '../cliError.ts'
import { isScenario } from '../scenario.ts'
import { openBrowser } from '../serve/browser.ts'
import { type RequestHandler, serveFiles } from '../serve/files.ts'
import { type ServedSession, sessionInFile, sessionInMemory } from '../serve/servedSession.ts'
import { listen, type Listening, type ListenOptions } from '../serve/listen.ts'
import { LiveServer } from '../serve/live.ts'
import { requestUrl } from '../serve/target.ts'
import { pageFolder, print, type CliContext } from '../io.ts'
import { versionIn } from '../version.ts'

export const DEFAULT_PORT = 4173

interface Options extends ListenOptions {
  /** Clock speed; default: 1, or the saved speed of a resumed session. */
  readonly speed?: number | undefined
  /** File that keeps the session. */
  readonly state?: string | undefined
  /** Origin of the page that may read the master with JSONP. */
  readonly jsonp?: string | null
  readonly opensBrowser: boolean
}

/** Folder of the built page. A checkout builds it first. */
function builtPage(context: CliContext): string {
  const page = pageFolder(context)
  context.buildPage?.()
  if (!existsSync(path.join(page, 'index.html'))) throw new CliError('The page is not built: `npm run build` does it')
  return page
}

async function startServer(context: CliContext, settings: Options, served: ServedSession): Promise<Listening> {
  const { cluster, initial, save } = served
  const [page, version] = [builtPage(context), versionIn(context)]
  cluster.server = { version, shown: initial.isLiveShown }
  const { host, jsonp = null } = settings
  const live = new LiveServer(cluster, { names: hostNames(host, hostname()), host, jsonp, save, warn: console.error })
  // The tag tells the page that the server also has a live cluster. The service worker stores the page with
  // its tag, so the tag holds nothing of this session, only the version of that page.
  const builtFiles = serveFiles(page, `<meta name="mesoscope-live" content="${version}" />`)
  const files: RequestHandler = async (request, response) => {
    if (requestUrl(request).pathname === `/${TEMPLATE_FILE}`) await context.buildTemplate?.()
    await builtFiles(request, response)
  }
  const listening = await listen((request, response) => {
    const answer = isClusterPath(requestUrl(request).pathname) ? live.answer : files
    answer(request, response).catch((error: unknown) => {
      console.error(error)
      response.destroy()
    })
  }, settings).catch((error: unknown) => {
    live.close()
    throw error
  })
  const close = async () => {
    live.close()
    await listening.close()
  }
  return { ...listening, close }
}

/**
 * Resolves when the user or the system stops the program. The handlers stay: npm forwards Ctrl+C, and the second signal
 * must not end the program before it has saved the session.
 */
function waitForStopSignal(): Promise<void> {
  return new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => resolve())
  })
}

function readyAfter({ startedMs }: CliContext): string {
  return startedMs === undefined ? '' : ` after ${((Date.now() - startedMs) / 1000).toFixed(1)} s`
}

function resumeCommand({ program = 'npm run mesoscope --' }: CliContext, file: string): string {
  const shellQuotedFile = /^[\w./:\\-]+$/.test(file) ? file : `'${file.replaceAll("'", String.raw`'\''`)}'`
  return `${program} serve --state ${shellQuotedFile}`
}

async function serveUntilStopped(names: readonly string[], context: CliContext, settings: Options): Promise<number> {
  const { state, speed } = settings
  const served = await (state === undefined
    ? sessionInMemory(names, context, speed)
    : sessionInFile(state, names, context, speed))
  let savedFile: string | null
  try {
    const { url, close } = await startServer(context, settings, served)
    const stop = waitForStopSignal()
    const address = `${url}${served.initial.fragment}`
    const resumed = served.isResumed ? `Resumed ${state} at ${(served.cluster.session.now / 1000).toFixed(3)} s.\n` : ''
    await print(`Mesoscope is ready${readyAfter(context)}: ${address}  (Ctrl+C stops)\n${resumed}`)
    if (settings.opensBrowser) openBrowser(address)
    await stop
    await close()
  } finally {
    savedFile = served.close()
  }
  if (savedFile !== null) console.log(`The session is saved. To resume it: ${resumeCommand(context, savedFile)}`)
  return 0
}

/** Parses `--jsonp`: the origin of a web page, as browsers write it. */
function originOf(given: string | undefined): string | null {
  if (given === undefined) return null
  const url = /^https?:\/\/[^/*@?#\s]+\/?$/i.test(given) && URL.canParse(given) ? new URL(given) : null
  if (!url) throw new CliError(`--jsonp: '${given}' is not the origin of a page, such as http://localhost:8000`)
  return url.origin
}

/** Serves the page with the named scenario or files; on a terminal it also opens the browser. */
export async function openPage(names: readonly string[], context: CliContext): Promise<number> {
  const opensBrowser = Boolean(process.stdout.isTTY) && process.env['CI'] !== 'true'
  return serveUntilStopped(names, context, { host: 'localhost', port: DEFAULT_PORT, isPortFixed: false, opensBrowser })
}

async function serve(args: Args, context: CliContext): Promise<number> {
  const { values, options } = args
  if (values.length > 1 && !isScenario(values, context)) throw new CliError(`${values[1]}: one word too many`)
  const port = integerOption(args, 'port', 0, null)
  if (port !== null && port > 65_535) throw new CliError(`--port: '${port}' is no port; the last is 65535`)
  const settings = { host: options.get('host') ?? 'localhost', port: port ?? DEFAULT_PORT, isPortFixed: port !== null }
  const speed = options.has('speed') ? Number(options.get('speed')) : undefined
  if (speed !== undefined && !(speed > 0 && speed <= 1000))
    throw new CliError(`--speed: '${options.get('speed')}' must be above 0 and at most 1000`)
  const [state, jsonp] = [options.get('state'), originOf(options.get('jsonp'))]
  if (state === '' || state === '-') throw new CliError('--state: expected the name of a file')
  return serveUntilStopped(values, context, { ...settings, speed, state, jsonp, opensBrowser: false })
}

export const SERVE: Command = {
  purpose: 'serves the page and a live cluster until it is stopped (Ctrl+C)',
  values: '[SCENARIO]',
  options: {
    port: { value: 'N', about: `default: ${DEFAULT_PORT}, or the next free one` },
    host: { value: 'H', about: 'the address to listen on; default: localhost, for this machine only' },
    speed: { value: 'X', about: 'virtual time runs X times as fast as the clock, at most 1000; default: 1' },
    state: { value: 'FILE', about: 'saves each change to this file, and resumes the session in it' },
    jsonp: { value: 'ORIGIN', about: "lets this one page read the master with `jsonp`, as Mesos' web UI does" },
  },
  examples: [
    ['serve', 'the page, and a DC/OS cluster that answers as Marathon and Mesos at the same address'],
    ['serve my.json --port 8080 --speed 10', 'a cluster of your own, ten times as fast'],
    ['serve --state lab.jsonl', 'a session that continues after Ctrl+C or a kill'],
  ],
  run: serve,
}
