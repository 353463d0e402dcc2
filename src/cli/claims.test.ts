// @module-tag long
/** An answer claims only what the run shows. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const textOf = (name: string): string => readFileSync(path.join(import.meta.dirname, '__files__/claims', name), 'utf8')

async function answerTo(command: string, text: string): Promise<string> {
  shell.out = ''
  expect(await shell.run(...command.split(' '), shell.file('input', text))).toBe(0)
  return shell.out
}

const EXPLAIN = 'explain --format text'

it.each([
  [
    `${EXPLAIN} --framework ledger`,
    'disconnected.json',
    /^ledger has 2 of 2 tasks running at 60 s.\nThe scheduler of ledger is not connected.*\n$/,
  ],
  [`${EXPLAIN} --app /billing`, 'exit-code.json', /exited with status 1” Read the task’s stderr/],
  [
    `${EXPLAIN} --app /warmup`,
    'grace-ended.json',
    /The grace period of 3,?600 s ended early, with the first passed check/,
  ],
  [
    `${EXPLAIN} --app /web --at 125`,
    'full-unreachable.json',
    /It cannot use agent-1, because that agent is marked unreachable/,
  ],
  [
    `${EXPLAIN} --app /db --at 110`,
    'no-volume.json',
    /Marathon has bound one instance to agent-1 for a persistent volume/,
  ],
  [`${EXPLAIN} --app zone --at 50`, 'resubmit-suffices.json', /This change helps.*\n- Delete and resubmit it: .*\n$/],
  ['run --format summary', 'failed-meanwhile.json', /\. 17 instances failed: the image/],
])('%s %s', async (command, name, expected) => {
  expect(await answerTo(command, textOf(name))).toMatch(expected)
})

it('counts the instances of an app whose Marathon is disconnected', async () => {
  const dump = textOf('disconnected.json')
    .replace('"name": "ledger"', '"name": "marathon"')
    .replaceAll(/"id": "ledger-(\d)"/g, '"id": "web.0000000$1-0000-4000-8000-000000000000"')
  expect(await answerTo(`${EXPLAIN} --app /web`, dump)).toMatch(
    /^\/web has 2 of 2 instances serving at 60 s.\nThe scheduler of Marathon is not connected.*\n$/,
  )
  expect(JSON.parse(await answerTo('explain --app /web', dump))).toMatchObject({
    why: 'SchedulerGone',
    instances: { wanted: 2, running: 2 },
    next: null,
  })
})

it('names a reservation among the reasons for a logged port', async () => {
  const line =
    '[2016-03-02 09:14:07,120] INFO Offer [aa11-O512]. Cannot find range with host port 443 for app [/edge/tls] (mesosphere.marathon.tasks.PortsMatcher:130)'
  expect(await answerTo('logs', line)).toContain('reserved for a role that Marathon or the app does not use')
})
