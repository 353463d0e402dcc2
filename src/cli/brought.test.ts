import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { bundle } from '#model/bring/zip.fixture.ts'
import { broughtTexts } from './brought.ts'

describe('a diagnostics bundle', () => {
  const cwd = mkdtempSync(path.join(tmpdir(), 'mesoscope-'))
  afterAll(() => rmSync(cwd, { recursive: true }))
  const read = (size?: number) => {
    writeFileSync(path.join(cwd, 'b.zip'), bundle('{"slaves":[]}', size))
    return broughtTexts(['b.zip'], { cwd, root: cwd })
  }

  it('is read with its gzipped JSON, without its logs', async () => {
    expect((await read()).texts.map(({ text }) => text)).toEqual(['{"slaves":[]}'])
  })

  it('is refused if its gzipped JSON is too large or longer than declared', async () => {
    await expect(read(2 ** 30)).rejects.toThrow('larger than')
    await expect(read(2)).rejects.toThrow('damaged')
  })
})
