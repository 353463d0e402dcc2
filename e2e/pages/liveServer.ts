import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { test } from '../test.ts'

export const root = path.resolve(import.meta.dirname, '../..')

/** A `mesoscope serve` process on a free port. */
export class LiveServer {
  readonly url: string
  private readonly child: ChildProcess

  private constructor(child: ChildProcess, url: string) {
    this.child = child
    this.url = url
  }

  static async start(...options: readonly string[]): Promise<LiveServer> {
    // The server uses the tests' build, and saves its session among their results.
    const env = { E2E_DIST: 'dist', ...process.env, XDG_STATE_HOME: test.info().outputPath() }
    const args = ['tools/mesoscope.mjs', 'serve', ...(options.includes('--port') ? [] : ['--port', '0']), ...options]
    const child = spawn(process.execPath, args, { cwd: root, env })
    const line = await new Promise<string>((resolve) => child.stdout.once('data', (text) => resolve(String(text))))
    return new LiveServer(child, /http:\S+/.exec(line)?.[0] ?? '')
  }

  /** Opens the page and waits until it listens to the server. It only offers a cluster that was changed before then. */
  async open(page: Page, fragment = ''): Promise<void> {
    const events = page.waitForResponse((response) => response.url().endsWith('/live/events'))
    await page.goto(`${this.url}${fragment}`)
    await events
  }

  async post<T = Record<string, unknown>>(where: string, body: unknown): Promise<T> {
    const headers = { 'content-type': 'application/json', 'user-agent': 'curl/8.1' }
    const response = await fetch(new URL(where, this.url), { method: 'POST', headers, body: JSON.stringify(body) })
    return (await response.json()) as T
  }

  async get<T = Record<string, unknown>>(where: string): Promise<T> {
    return (await (await fetch(new URL(where, this.url))).json()) as T
  }

  /** Stops the server, and returns what it prints from now on. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<string> {
    const { child } = this
    let printed = ''
    child.stdout?.on('data', (text) => (printed += String(text)))
    if (child.exitCode === null && child.signalCode === null && child.kill(signal)) await once(child, 'close')
    return printed
  }
}
