/** Tests the built program: a run with many agents is computed in a thread, with the same output as without it. */
import { execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { decodeText } from '#base/platform.ts'
import { componentsOf } from '#facts/trace/components.ts'
import { TextLog } from '#narration/text/text.ts'
import { MANY_AGENTS } from './chunks.ts'
import { runChunks } from './runChunks.ts'
import { parseScenarioOrFail } from './scenario.ts'

const PROGRAM = path.resolve(import.meta.dirname, '../../tools/mesoscope.mjs')
const MANY = {
  version: 1 as const,
  agents: [{ id: 'node', count: MANY_AGENTS, resources: 'cpus:2;mem:1024' }],
  frameworks: [0, 1, 2].map((k) => ({
    id: `f${k}`,
    kind: 'batch' as const,
    tasks: [{ id: 't', count: 5, cpus: 1, mem: 64, runMs: 500 }],
  })),
  untilMs: 4000,
}

describe('a run in its own thread', () => {
  let folder = ''
  let where: { cwd: string; env: NodeJS.ProcessEnv }
  beforeAll(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-'))
    where = { cwd: folder, env: { ...process.env, INIT_CWD: folder } }
    writeFileSync(path.join(folder, 'many.json'), JSON.stringify(MANY))
    writeFileSync(path.join(folder, 'halves.json'), JSON.stringify({ ...MANY, untilMs: 0.5 }))
  })
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  it('prints the same as without a thread', () => {
    const scenario = parseScenarioOrFail(MANY)
    const log = new TextLog({ ordinals: true, components: componentsOf(scenario) })
    let expected = ''
    const take = (blocks: Iterable<Uint8Array>) => {
      for (const bytes of blocks) expected += decodeText(bytes, 0, bytes.length)
    }
    for (const chunk of runChunks(scenario, { recordsSeries: false, bodies: false })) take(log.add(chunk))
    take(log.end())
    const printed = execFileSync(process.execPath, [PROGRAM, 'run', 'many.json'], {
      ...where,
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    })
    expect(expected.length).toBeGreaterThan(1e6)
    expect(printed === expected).toBe(true)
  })

  it('ends quietly when the pipe is closed', async () => {
    const program = spawn(process.execPath, [PROGRAM, 'run', 'many.json'], where)
    let complaint = ''
    program.stderr.on('data', (text) => (complaint += String(text)))
    program.stdout.once('data', () => program.stdout.destroy())
    expect(await once(program, 'exit')).toEqual([0, null])
    expect(complaint).toBe('')
  })

  it('is not started for an invalid scenario', async () => {
    const failed = await promisify(execFile)(process.execPath, [PROGRAM, 'run', 'halves.json'], where).catch(
      (error: unknown) => error,
    )
    expect(failed).toMatchObject({ code: 2, stdout: '' })
  })
})
