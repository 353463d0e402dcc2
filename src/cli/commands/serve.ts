/** `serve`: serves the page and a live cluster on this machine until the program is stopped. */
import { existsSync } from 'node:fs'
import { hostname } from 'node:os'
import path from 'node:path'
import { Cluster, isClusterPath } from '#live/cluster.ts'
import { hostNames } from '#live/guard.ts'
import { wholeOption, type Args } from '../args.ts'
import type { Command } from '../command.ts'
import { Problem } from '../problem.ts'
import { isScenario } from '../scenario.ts'
import { openBrowser } from '../serve/browser.ts'
import { serveFiles } from '../serve/files.ts'
import { listen, type Listening, type Wish } from '../serve/listen.ts'
import { LiveServer } from '../serve/live.ts'
import { type Opened, openedWith } from '../serve/opened.ts'
import { targetOf } from '../serve/target.ts'
import { print, type Place } from '../world.ts'

/** Element that tells the page that the server also has a live cluster, and whether to show it at once. */
function liveMark({ isLiveShown }: Opened): string {
  return `<meta name="mesoscope-live" content="${isLiveShown ? 'shown' : 'live'}" />`
}

export const DEFAULT_PORT = 4173

async function serverOf(place: Place, wish: Wish, opened: Opened, speed: number): Promise<Listening> {
  const page = place.page ?? path.join(place.root, 'dist')
  if (!existsSync(path.join(page, 'index.html'))) throw new Problem('The page is not built: `npm run build` does it')
  const cluster = Cluster.of(opened.document, speed)
  if (!cluster.ok) throw new Problem(cluster.error.map((issue) => `${issue.path}: ${issue.message}`))
  const live = new LiveServer(cluster.value, hostNames(wish.host, hostname()))
  const files = serveFiles(page, liveMark(opened))
  const listening = await listen((request, response) => {
    const answer = isClusterPath(targetOf(request).pathname) ? live.answer : files
    answer(request, response).catch((error: unknown) => {
      console.error(error)
      response.destroy()
    })
  }, wish).catch((error: unknown) => {
    live.close()
    throw error
  })
  const close = async () => {
    live.close()
    await listening.close()
  }
  return { ...listening, close }
}

/** Resolves when the user or the system stops the program. */
function stopped(): Promise<void> {
  return new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => resolve())
  })
}

function readyAfter({ startedMs }: Place): string {
  return startedMs === undefined ? '' : ` after ${((Date.now() - startedMs) / 1000).toFixed(1)} s`
}

interface Served extends Wish {
  readonly speed: number
  /** Whether the page is opened in the user's browser. */
  readonly isShown: boolean
}

async function serveUntilStopped(names: readonly string[], place: Place, wish: Served): Promise<number> {
  const opened = await openedWith(names, place)
  const { url, close } = await serverOf(place, wish, opened, wish.speed)
  const { fragment } = opened
  await print(`Mesoscope is ready${readyAfter(place)}: ${url}${fragment}  (Ctrl+C stops)\n`)
  if (wish.isShown) openBrowser(`${url}${fragment}`)
  await stopped()
  await close()
  return 0
}

/** Serves the page with the named scenario or files; on a terminal it also opens the browser. */
export async function openPage(names: readonly string[], place: Place): Promise<number> {
  const isShown = Boolean(process.stdout.isTTY) && process.env['CI'] !== 'true'
  return serveUntilStopped(names, place, { host: 'localhost', port: DEFAULT_PORT, isFixed: false, speed: 1, isShown })
}

async function serve(args: Args, place: Place): Promise<number> {
  const { values, options } = args
  if (values.length > 1 && !isScenario(values, place)) throw new Problem(`${values[1]}: one word too many`)
  const port = wholeOption(args, 'port', 0, null)
  if (port !== null && port > 65_535) throw new Problem(`--port: '${port}' is no port; the last is 65535`)
  const wish = { host: options.get('host') ?? 'localhost', port: port ?? DEFAULT_PORT, isFixed: port !== null }
  const speed = Number(options.get('speed') ?? 1)
  if (!(speed > 0 && speed <= 1000))
    throw new Problem(`--speed: '${options.get('speed')}' must be above 0 and at most 1000`)
  return serveUntilStopped(values, place, { ...wish, speed, isShown: false })
}

export const SERVE: Command = {
  purpose: 'serves the page and a live cluster until it is stopped (Ctrl+C)',
  values: '[SCENARIO]',
  options: {
    port: { value: 'N', about: `default: ${DEFAULT_PORT}, or the next free one` },
    host: { value: 'H', about: 'the address to listen on; default: localhost, for this machine only' },
    speed: { value: 'X', about: 'virtual time runs X times as fast as the clock, at most 1000; default: 1' },
  },
  examples: [
    ['serve', 'the page, and a DC/OS cluster that answers as Marathon and Mesos at the same address'],
    ['serve my.json --port 8080 --speed 10', 'a cluster of your own, ten times as fast'],
  ],
  run: serve,
}
