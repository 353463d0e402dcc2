import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { serveFiles } from './files.ts'

it('changes the ETag with the tag that is inserted into the page', async () => {
  const etags = new Set()
  const response = { writeHead: (_, { etag }) => etags.add(etag), end: () => undefined }
  for (const tag of ['', '<meta name="a">', ''])
    await serveFiles(process.cwd(), tag)({ method: 'GET', url: '/', headers: {} }, response)
  expect(etags.size).toBe(2)
})

it('adds the final slash to the address of a folder that has an index page', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-files-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(path.join(folder, 'docs'))
  writeFileSync(path.join(folder, 'docs', 'index.html'), '')
  const writeHead = vi.fn(() => ({ end: () => undefined }))
  await serveFiles(folder)({ method: 'GET', url: '/docs', headers: {} }, { writeHead })
  expect(writeHead).toHaveBeenCalledWith(302, { location: 'docs/' })
})
