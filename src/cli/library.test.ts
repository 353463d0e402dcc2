// @module-tag long
import { decodeLink } from '#model/link/decode.ts'
import { locatePosition } from '#model/link/moment.ts'
import { MARKER, SECRET_APP, SECRET_DOCKER_APP } from '#model/secrets/secrets.fixture.ts'
import { describe, expect, it } from 'vitest'
import { inflate } from './deflate.ts'
import { simulate } from './library.ts'

const SCENARIO = {
  version: 1,
  agents: [{ id: 'a', resources: 'cpus:4;mem:4096' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    { atMs: 2000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 999', instances: 2 } },
  ],
}
const withActions = (...actions) => ({ ...SCENARIO, actions: [...SCENARIO.actions, ...actions] })

describe('the warnings of a run', () => {
  it('are empty if everything had its effect', () => {
    expect(simulate(withActions({ atMs: 20_000, do: 'markAgentGone', agent: 'a' })).warnings).toEqual([])
  })

  it('list late, impossible and refused actions, each once', () => {
    const { warnings } = simulate(
      withActions(
        { atMs: 90_000, do: 'markAgentGone', agent: 'a' },
        { atMs: 9000, do: 'failTask', task: '/web' },
        { atMs: 9000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 1' } },
        { atMs: 9000, do: 'submitApp', framework: 'marathon', app: { id: '/Bad', cmd: 'sleep 1' } },
      ),
    )
    expect(warnings.map(({ code, path }) => `${code} ${path}`)).toEqual([
      'afterEnd /actions/1/atMs',
      'appRefused /actions/4/app',
      'didNothing /actions/2',
      'requestRefused /actions/3',
    ])
    expect(warnings[3].message).toBe('submitApp at 9 s was refused with status 409')
  })
})

describe('the chapters, which are shared as pictures,', () => {
  it('quote no credentials of an image or of a refused app', () => {
    const apps = [
      { ...SECRET_DOCKER_APP, env: { MESOSCOPE_PULL: 'fail' } },
      { cmd: './run', env: { A: MARKER } },
    ]
    const text = JSON.stringify(
      simulate(withActions(...apps.map((app) => ({ ...SCENARIO.actions[0], app })))).chapters(),
    )
    expect(text).toContain('registry.example/worker')
    expect(text).not.toContain(MARKER)
  })
})

it('a link to a request to an unknown route finds its record without naming it', async () => {
  const request = { atMs: 3000, do: 'request', framework: 'marathon', method: 'POST', path: `/v2/${MARKER}` }
  const run = simulate(withActions(request), { untilMs: 4000 })
  const { i } = run.ofType('sent').find(({ name }) => name.includes(MARKER))
  const link = await decodeLink(await run.link(i), inflate, () => undefined)
  expect(JSON.stringify(link)).not.toContain(MARKER)
  expect(locatePosition(simulate(link.scenario.document).trace, link.position)).toEqual({ ordinal: i, how: 'same' })
})

describe('the arguments of the library', () => {
  const run = simulate(SCENARIO, { untilMs: 3000 })

  it('may be JSON text or an imported JSON module', () => {
    expect(simulate(JSON.stringify(SCENARIO), { untilMs: 3000 }).jsonl()).toBe(run.jsonl())
    expect(simulate({ default: SCENARIO }, { untilMs: 3000 }).jsonl()).toBe(run.jsonl())
  })

  it.each([
    [() => simulate(SCENARIO, null), 'options: expected an object with seed or untilMs, found null'],
    [() => simulate(SCENARIO, { until: 5000 }), 'until: there is no such option; did you mean untilMs?'],
    [() => simulate(SCENARIO, { seed: '1' }), 'seed: expected a number, found a string'],
    [() => simulate(), '/: '],
    [() => run.explain(), 'app: expected the id of an app, found undefined'],
    [() => run.explain('/web', { at: 1 }), 'at: there is no such option; did you mean atMs?'],
    [() => run.ofType('tasks'), 'tasks: there is no such type of record; did you mean task?'],
  ])('are checked: %#', (call, message) => expect(call).toThrow(message))

  it('are not repeated in errors', async () => {
    const link = await simulate(withActions({ ...SCENARIO.actions[0], app: SECRET_APP })).link(undefined, {
      redact: false,
    })
    const text = JSON.stringify(SECRET_APP)
    for (const input of [link, text, text.slice(0, -1), `env:\n  A: ${MARKER}`]) {
      const error = await Promise.resolve(input)
        .then(simulate)
        .catch((thrown) => thrown)
      expect(error).toBeInstanceOf(Error)
      expect(error.message).not.toContain(MARKER)
      expect(error.message).not.toContain(link.slice(5, 40))
    }
  })
})
