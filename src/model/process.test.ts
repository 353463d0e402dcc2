import { describe, expect, it } from 'vitest'
import { parseCommand } from './process.ts'

describe('parseCommand', () => {
  it.each([
    ['false && sleep 3', 0, 1],
    ['false && sleep 3 && exit 0; sleep 1', 1000, 0],
    ['false; sleep 3', 3000, 0],
    ['sleep 1 && false;', 1000, 1],
    ["trap '' TERM && sleep 1 && exit 2", 1000, 2],
    ['echo good morning; sleep 8', 8000, 0],
    ['echo', 0, 0],
    ['echo starting; sleep 5; exit 1', 5000, 1],
    ['false; echo done', 0, 0],
    ['echo "port $PORT0; a | b (c) & d" > out.txt && sleep 2', 2000, 0],
    ["echo 'a; exit 3; $(b)' >&2", 0, 0],
    ["echo it\\'s a\\; exit 3", 0, 0],
    ['echo a | nc -l 80', null, 0],
    ['echo a & ./server', null, 0],
    ['echo $(./server)', null, 0],
    ['echo "`./server`"', null, 0],
    ['echo "$(./server)"', null, 0],
    ['echo a\n./server', null, 0],
    ['echo a # ; sleep 1', null, 0],
    ['echo "open; sleep 1', null, 0],
    ['echoserver', null, 0],
    ['while true; do echo a; sleep 5; done', null, 0],
  ])('returns the run time and exit code of a shell for `%s`', (command, runMs, exitCode) => {
    expect(parseCommand(command)).toMatchObject({ runMs, exitCode })
  })
})
