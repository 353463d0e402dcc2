import { exec } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { clean, whileServing } from './userShell.fixture.ts'

const root = path.resolve(import.meta.dirname, '../..')
const GENERATED = new Set(['node_modules', 'dist', 'lib', 'test-results', 'coverage', '.git'])
const textAt = async (url: URL): Promise<string> => (await fetch(url)).text()

// The commands run in a copy, because their builds would replace files that other tests read.
describe.skipIf(process.platform === 'win32')('a documented command in a checkout', { timeout: 300_000 }, () => {
  let folder = ''
  const run = async (line: string) => (await promisify(exec)(line, { cwd: folder, env: clean() })).stdout

  beforeAll(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-checkout-'))
    cpSync(root, folder, { recursive: true, filter: (file) => !GENERATED.has(path.relative(root, file)) })
    const [from, to] = [path.join(root, 'node_modules'), path.join(folder, 'node_modules')]
    mkdirSync(to)
    // The other names with a dot are caches, of which the copy gets its own.
    const packages = readdirSync(from).filter((name) => !name.startsWith('.'))
    for (const name of [...packages, '.bin', '.package-lock.json'])
      symlinkSync(path.join(from, name), path.join(to, name))
  })

  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  it('npm run build writes the page and its service worker to dist', async () => {
    await run('npm run build')
    expect(['index.html', 'sw.js', 'assets'].filter((name) => !existsSync(path.join(folder, 'dist', name)))).toEqual([])
  })

  it('npm start builds and serves the page and the live cluster', async () => {
    rmSync(path.join(folder, 'dist'), { recursive: true, force: true })
    await whileServing('PORT=0 HOST=localhost npm start', folder, async (url) => {
      expect(await textAt(url)).toContain('name="mesoscope-live"')
      expect(JSON.parse(await textAt(new URL('v2/apps', url)))).toEqual({ apps: [] })
    })
  })

  it('npm run dev serves the page from its source', async () => {
    await whileServing('npm run dev', folder, async (url) => expect(await textAt(url)).toContain('/@vite/client'))
  })

  it('npm run check runs types, lint, format and unit tests', async () => {
    await run('git init && git add .')
    const steps = (await run('npm run check')).match(/(?<=\[)\w+(?=\] passed)/g) ?? []
    expect(steps.toSorted()).toEqual(['format', 'lint', 'types', 'unit'])
  })

  it('mesoscope bench allocator prints a table', async () => {
    expect(await run('npm run -s mesoscope -- bench allocator')).toMatch(/^allocator +1000 agents .+ [\d.]+ ms$/m)
  })
})
