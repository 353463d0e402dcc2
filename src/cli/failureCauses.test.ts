// @module-tag long
/** An answer names the real cause of a failure or a delay. */
import { describe, expect, it } from 'vitest'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { failureSentences } from '#narration/text/failureText.ts'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const BOX = { id: 'box', resources: 'cpus:4;mem:4096;disk:9000;ports:[31000-32000]' }

async function outputOf(command: string, input, ...options: string[]): Promise<string> {
  await shell.run(command, shell.file('input.json', input), ...options)
  return shell.out.replaceAll('\u00a0', ' ')
}

const explain = (input, ...options: string[]) => outputOf('explain', input, '--format', 'text', ...options)

describe('a saved queue', () => {
  const APP = { id: '/api', cmd: './api', cpus: 0.5, instances: 2 }
  const queueWith = (delay, app = APP) => ({ queue: [{ count: 2, delay, app }] })
  const DELAY = { timeLeftSeconds: 280, overdue: false }

  it('reports a launch delay as such', async () => {
    const text = await explain(queueWith(DELAY), '--app', '/api')
    expect(text).toContain('/api was in backoff after task failures, with 280 s of its launch delay left.')
    expect(text).toContain('embed=apps.lastTaskFailure')
    expect(text).not.toContain('lastUnusedOffers')
    expect(shell.problems).toEqual([
      'In backoff after task failures in the dump, with the delay that was left: /api (280 s)',
    ])
  })

  it('quotes the last failure instead of asking for it', async () => {
    const lastTaskFailure = { state: 'TASK_FAILED', message: 'Command exited with status 3', host: 'a' }
    const text = await explain(queueWith(DELAY, { ...APP, lastTaskFailure }), '--app', '/api')
    expect(text).toMatch(/in backoff[^]*Command exited with status 3/)
    expect(text).not.toContain('embed=')
  })

  it('reports a wait for offers once the delay is over', async () => {
    expect(await explain(queueWith({ timeLeftSeconds: 0, overdue: true }), '--app', '/api')).toContain(
      '/api was waiting.',
    )
  })

  it('keeps the delay in a shared scenario', async () => {
    const { document } = redactForSharing(JSON.parse(await outputOf('import', queueWith(DELAY))))
    expect(document.actions[0].app.queueDelay).toEqual({ timeLeftSeconds: 280 })
  })
})

it('quotes the latest launch delay of a log', async () => {
  const lines = ['1 seconds', '8 seconds', '8 minutes 32 seconds'].map(
    (delay, i) =>
      `[2021-03-02 09:00:0${i},100] INFO Increasing delay. Task launch delay for [/cart - 2021-03-02T08:59:50.000Z] is set to ${delay} (mesosphere.marathon.core.launchqueue.impl.RateLimiter)`,
  )
  expect(await outputOf('logs', lines.join('\n'))).toMatch(/line 3: .* is set to 8 minutes 32 seconds/)
})

describe('a pod whose agent stops during the launch', () => {
  const container = (name) => ({
    name,
    resources: { cpus: 0.2, mem: 64 },
    exec: { command: { shell: './main' } },
    artifacts: [{ uri: 'http://files.example/main.tgz' }],
  })
  const scenarioWith = (names) => ({
    version: 1,
    agents: [{ ...BOX, fetchMs: 20_000 }],
    frameworks: [{ kind: 'marathon', id: 'marathon' }],
    actions: [
      {
        atMs: 1000,
        do: 'request',
        framework: 'marathon',
        method: 'POST',
        path: '/v2/pods',
        body: { id: '/duo', containers: names.map(container) },
      },
      { atMs: 20_000, do: 'crashAgent', agent: 'box' },
      { atMs: 25_000, do: 'restartAgent', agent: 'box' },
    ],
    untilMs: 60_000,
  })

  it.each([[['main']], [['main', 'side']]])(
    'has that as its cause in explain, with the containers %j',
    async (names) => {
      const text = await explain(scenarioWith(names), '--app', '/duo', '--at', '30')
      expect(text).toContain('It failed once: its agent stopped during the launch, so the executor gave up.')
    },
  )

  it('has that as its cause in the summary', async () => {
    const summary = await outputOf('run', scenarioWith(['main']), '--format', 'summary')
    expect(summary).toContain('1 instance failed: its agent stopped during the launch.')
  })
})

it('quotes a saved message on one line', async () => {
  const message = "Failed to run 'docker pull web:1': exited with status 1; stderr='no such tag\r\n'"
  const app = { id: '/web', cmd: './web', lastTaskFailure: { state: 'TASK_FAILED', host: 'a', message } }
  expect(await explain({ app }, '--app', '/web')).toContain("stderr='no such tag '")
})

it('says that a task ran past its time limit', async () => {
  const tasks = [{ id: 'build', count: 4, cpus: 2, runMs: 50_000, maxCompletionMs: 30_000 }]
  const scenario = { version: 1, agents: [BOX], frameworks: [{ id: 'ci', kind: 'batch', tasks }], untilMs: 40_000 }
  expect(await explain(scenario, '--framework', 'ci')).toContain('it ran past its time limit (maxCompletionMs)')
})

it('does not call a signal an exit with an error', () => {
  const message = 'Command terminated with signal Killed'
  const failures = { count: 1, kind: 'exit', state: 'TASK_FAILED', message, ranMs: 1000 }
  const [sentence] = failureSentences(wordsFor('en', 'chapters'), failures, {})
  expect(sentence).toBe('It failed once: its process was ended by a signal.')
})
