import { describe, expect, it } from 'vitest'
import { parseCommand } from './process.ts'

describe('parseCommand', () => {
  it.each([
    ['false && sleep 3', 0, 1],
    ['false && sleep 3 && exit 0; sleep 1', 1000, 0],
    ['false; sleep 3', 3000, 0],
    ['sleep 1 && false;', 1000, 1],
    ["trap '' TERM && sleep 1 && exit 2", 1000, 2],
  ])('returns the run time and exit code of a shell for `%s`', (command, runMs, exitCode) => {
    expect(parseCommand(command)).toMatchObject({ runMs, exitCode })
  })
})
