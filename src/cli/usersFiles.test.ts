import { readFileSync } from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { parseProcess } from '#model/bcs/process.ts'
import { repeatedKeyWarnings } from '#model/warnings/repeatedKeys.ts'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const textOf = (name) => readFileSync(path.join(import.meta.dirname, '__files__', name), 'utf8')
const capitalised = (json) => json.replaceAll(/"(\w)(\w*)":/g, (_, first, rest) => `"${first.toUpperCase()}${rest}":`)

async function answerTo(command, name, text = textOf(name)) {
  const code = await shell.run(...command.split(' '), shell.file(name, text))
  return { code, printed: [shell.out, ...shell.problems].join('\n') }
}

const RUN = 'run --format summary'
const EXPLAIN = 'explain --format text --app'

it.each([
  ['app --check', 'repeated-key.json', 0, /:6: warning: \/mem: .*line 4 .*line 6/],
  ['app', 'repeated-key.json', 0, /line 4 .*line 6/],
  [RUN, 'repeated-key.json', 0, /line 4 .*line 6/],
  ['app --check', 'required-port.json', 0, /:4: warning: \/requirePorts: .*service port/],
  [`${EXPLAIN} /ledger`, 'required-port-run.json', 0, /Warning about \/requirePorts: .*service port/],
  [RUN, 'bcs-process.json', 0, /ledger is running/],
  ['app --check', 'bcs-process.json', 0, /^$/],
  [RUN, 'bcs-port-name.json', 0, /ledger is running/],
  [RUN, 'bcs-hostname.json', 0, /ledger is running/],
  [RUN, 'bcs-refused.json', 0, /rejects it: \/restartPolicy\/policy: .*OnFailure/],
  [`${EXPLAIN} ledger`, 'bcs-refused.json', 0, /rejected it: \/restartPolicy\/policy/],
  ['app --check', 'bcs-application.json', 1, /BCS document with containers/],
  [`${EXPLAIN} /ledger`, 'slaves-and-app.txt', 0, /\/ledger has been waiting[^]*a Marathon was added/],
  ['app --check', 'placeholder.json', 1, /:4: .*\$HEAP_MB is a placeholder/],
  [RUN, 'placeholder-run.json', 2, /:4: \{\{heap\}\} is a placeholder/],
  ['run', 'slow-check.json', 0, /before the next health check of \/ledger\/store at 68 s; --until 98/],
  ['app --check', 'dcos-pod.json', 1, /:19: .*check it with --dcos/],
])('%s %s', async (command, name, code, printed) => {
  expect(await answerTo(command, name)).toEqual({ code, printed: expect.stringMatching(printed) })
})

const LATE_CHECK = { protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 90 }

it.each([
  ['comma.json', 2, /:1: remove the comma/, '{"id": "/a",}'],
  ['comment.json', 2, /:2: JSON has no comments/, '{\n// ours\n"id": "/a"}'],
  ['empty.json', 2, /empty.json is empty/, ' \n'],
  ['flow.yaml', 2, /deeper than 64 levels/, `id: ${'['.repeat(50_000)}${']'.repeat(50_000)}`],
  ['block.yaml', 2, /deeper than 64 levels/, `${'- '.repeat(50_000)}x`],
  ['upper.json', 0, /ledger is running/, capitalised(textOf('bcs-process.json'))],
  ['process.yaml', 0, /ledger is running/, stringify(JSON.parse(textOf('bcs-process.json')))],
  ['post.txt', 0, /ledger is running/, `This never starts for me:\n\n${textOf('bcs-process.json')}`],
  [
    'by-id.json',
    0,
    /ledger is waiting: .* hostname:CLUSTER:node/,
    textOf('bcs-hostname.json').replace(/"db7.example.org"(?=\s*\])/, '"node"'),
  ],
  ['late.json', 0, /next health check of \/a/, JSON.stringify({ id: '/a', cmd: './a', healthChecks: [LATE_CHECK] })],
])('run %s', async (name, code, printed, text) => {
  expect(await answerTo(RUN, name, text)).toEqual({ code, printed: expect.stringMatching(printed) })
})

it('runs an app on the agents of /slaves', async () => {
  const agent = { id: 'S0', hostname: 'h', resources: { cpus: 2, mem: 999, ports: '[31000-32000]' } }
  const post = textOf('slaves-and-app.txt').replace('[]', JSON.stringify([agent]))
  expect((await answerTo(RUN, 'post.txt', post)).printed).toMatch(/\/ledger is running/)
})

it('redacts a process alike in any letter case', () => {
  const scenario = JSON.parse(textOf('bcs-port-name.json'))
  const [action] = scenario.actions
  action.process.spec.template.spec.processes[0].env = [{ name: 'PASSWORD', value: 'hunter2' }]
  const shared = (process) =>
    parseProcess(redactForSharing({ ...scenario, actions: [{ ...action, process }] }).document.actions[0].process)
  const upper = shared(JSON.parse(capitalised(JSON.stringify(action.process))))
  expect(upper).toEqual({ ...shared(action.process), ok: true })
  expect(JSON.stringify(upper)).not.toContain('hunter2')
})

it('finds exactly the repeated key among any values', async () => {
  const property = fc.property(fc.json({ maxDepth: 4 }), fc.json({ maxDepth: 4 }), (first, second) => {
    expect(repeatedKeyWarnings(`[{"k": ${first},\n"\\u006b": ${second}}, {"k": 1}]`)).toEqual([
      { code: 'repeatedKey', path: '/0/k', params: { earlier: 1, line: 2 } },
    ])
  })
  await fc.assert(property, { seed: 1 })
})
