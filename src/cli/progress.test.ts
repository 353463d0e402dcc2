import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { Progress } from './progress.ts'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const wasTerminal = process.stderr.isTTY
let written: string[]

// Each reading of the clock takes 5 s, so all work is long.
beforeEach(() => {
  let nowMs = Date.now()
  vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += 5000))
  vi.stubEnv('CI', '')
  written = []
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => written.push(String(text)) > 0)
})

afterEach(() => {
  process.stderr.isTTY = wasTerminal
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

it.each([
  [['run', 'first-app', '--format', 'summary'], /simulating: .*finding causes: \d+%.*writing: \d+%/s],
  [['run', 'first-app', '--format', 'chapters'], /simulating: .*finding causes: \d+%.*writing: \d+%/s],
  [['run', 'first-app', '--format', 'timeline'], /simulating: .*writing: \d+%/s],
  [['state', 'first-app', '--at', '5'], /simulating: \d+ of 5 s/],
])('%s shows each phase at a terminal, and prints the same', async (args, phases) => {
  process.stderr.isTTY = false
  await shell.run(...args)
  const { out } = shell
  shell.out = ''
  expect(written).toEqual([])
  process.stderr.isTTY = true
  await shell.run(...args)
  expect(written.join('')).toMatch(phases)
  expect(written.at(-1)).toBe('\r\u001B[K')
  expect(shell.out).toBe(out)
})

it('a large run reports to a pipe in plain lines', () => {
  process.stderr.isTTY = false
  const progress = new Progress()
  progress.showSimulation(500_000, 120_400, 400_000)
  progress.phase('writing')(1, 4)
  progress.clear()
  expect(written).toEqual(['simulating: 120 of 400 s\n', 'writing: 25%\n'])
})
