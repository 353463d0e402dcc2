import { exec } from 'node:child_process'
import { existsSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { clean, whileServing } from './userShell.fixture.ts'

const root = path.resolve(import.meta.dirname, '../..')
const textAt = async (url: URL): Promise<string> => (await fetch(url)).text()
const run = async (line: string) => (await promisify(exec)(line, { cwd: root, env: clean() })).stdout

// The project's global setup has built the page, so these commands find dist up to date and leave it alone.
describe.skipIf(process.platform === 'win32')('a documented command in a checkout', { timeout: 300_000 }, () => {
  it('npm run build keeps an up-to-date page and its service worker in dist', async () => {
    expect(await run('npm run build')).toContain('dist is up to date')
    expect(['index.html', 'sw.js', 'assets'].filter((name) => !existsSync(path.join(root, 'dist', name)))).toEqual([])
  })

  it('npm start serves the page and the live cluster on localhost, whatever HOST is', async () => {
    await whileServing('PORT=0 HOST=127.0.0.2 npm start', root, async (url) => {
      expect(new URL(url).hostname).toBe('localhost')
      expect(await textAt(url)).toContain('name="mesoscope-live"')
      expect(JSON.parse(await textAt(new URL('v2/apps', url)))).toEqual({ apps: [] })
      expect(await textAt(new URL('docs/', url))).toContain('href="guide.html"')
    })
  })

  it('the server for a classroom has the page, but no live cluster', async () => {
    await whileServing('npm run build && npx vite preview --host localhost --port 8080', root, async (url) => {
      const page = await textAt(url)
      expect(page).toContain('<title>Mesoscope')
      expect(page).not.toContain('name="mesoscope-live"')
      expect((await fetch(new URL('v2/apps', url), { method: 'POST', body: '{}' })).status).toBe(404)
    })
  })

  it('npm run dev serves the page from its source', async () => {
    await whileServing('npm run dev', root, async (url) => expect(await textAt(url)).toContain('/@vite/client'))
  })

  it('npm run bench prints the table of a part', async () => {
    expect(await run('npm run -s bench -- size')).toMatch(/^size +worker +[\d.]+ kB gzip$/m)
  })
})
