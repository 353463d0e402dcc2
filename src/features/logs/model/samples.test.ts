/** Logs in `samples/`, written from the programs' log statements, that were once read wrongly. */
import { wordsFor } from '#content/locales/allLanguages.ts'
import { buildLogCaption, logChapters, mainChapter } from '#features/logs/narration/cases.ts'
import { logRows } from '#features/logs/views/rows.ts'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { F, glog, marathon, report, T } from './logs.fixture.ts'
import { looksLikeLog } from './looksLikeLog.ts'
import { adviceFor } from './patterns/advice.ts'
import { findOfferShortage } from './quotedOffer.ts'

const say = wordsFor('en', 'logs').t
const FOLDER = new URL('samples/', import.meta.url)
const sample = (name) => readFileSync(new URL(name, FOLDER), 'utf8')

/** The main cause, and words of the answer. */
const SAMPLES = {
  'agent-restart.txt': [null, /^$/],
  'docker-json.txt': ['image-pull-failed', /manifest for acme\/web:1 not found”/],
  'exit-137.txt': ['out-of-memory', /not proven.*SIGKILL/],
  'fetch-credentials.txt': ['fetch-failed', /https:\/\/…@repo/],
  'framework-id.txt': ['scheduler-refused', /1\.5\.12.*purge the instances/],
  'health-kill-agent.txt': ['health-check-failed', /line 3/],
  'idle-agent.txt': [null, /^$/],
  'killed-docker.txt': [null, /kill was asked for/],
  'marathon-exits.txt': ['scheduler-exited', /exits on purpose.*leading master changed/],
  'master-exits.txt': ['master-exited', /--quorum/],
  'messages-marathon.txt': ['image-pull-failed', /refused access/],
  'no-ports-marathon.txt': ['port-unavailable', /too few free ports/],
  'no-way-back.txt': ['scheduler-not-registered', /not proven.*answers do not arrive/],
  'old-check.txt': ['health-check-failed', /exited with status 7/],
  'old-marathon.txt': [
    'insufficient-resources',
    /too small.*short of mem: it has 2900, and the app needs 6144.*master’s page/,
  ],
  'other-scheduler.txt': ['invalid-task', /Compare the roles/],
  'pod-executor.txt': [null, /step 8.*kill was asked for/],
  'pod-healthy.txt': [null, /No line that Mesoscope understood states a failure/],
  'pod-master.txt': [null, /step 7/],
  'port-not-enforced.txt': ['port-limit', /1\.6 kill.*only with --enforce_container_ports/],
  'recovered.txt': ['command-failed', /status 2/],
  'repeated-kill.txt': ['kill-unanswered', /not proven/],
  'scheduler-error.txt': ['scheduler-refused', /stored id/],
  'segfault.txt': ['command-failed', /Segmentation fault/],
  'slow-kill.txt': [null, /TASK_KILLED/],
  'slow-pull-agent.txt': ['executor-timeout', /large image/],
  'start-advice.txt': ['container-start-failed', /port is already allocated”/],
  'too-small.txt': ['port-unavailable', /App ports are not available/],
  'unconfirmed-marathon.txt': ['staging-timeout', /not confirmed/],
  'unhealthy-marathon.txt': ['health-check-failed', /Nothing answered/],
  'wrapped.txt': ['stale-offer', /no longer valid/],
}

it.each(readdirSync(FOLDER))('reads %s', (name) => {
  const [cause, words] = SAMPLES[name]
  const found = report(sample(name))
  const [one] = mainChapter(logChapters(say, found))?.cases ?? []
  const answer = one
    ? Object.values(buildLogCaption(say, found, one))
        .flat()
        .join(' ')
    : ''
  expect([looksLikeLog(sample(name)), found.cause, found.unexplained]).toEqual([true, cause, []])
  expect(answer).toMatch(words)
  expect(answer).not.toMatch(/hunter2|--containerizers/)
})

it('names the cause of each status message', () => {
  expect(report(sample('messages-marathon.txt')).tasks.map(({ finding }) => finding.cause)).toEqual([
    'command-failed',
    'disk-limit',
    'agent-lost',
    'container-start-failed',
    'out-of-memory',
    'agent-lost',
    'image-pull-failed',
  ])
})

it('joins a broken word despite trailing spaces', () => {
  expect(report(sample('wrapped.txt').replaceAll('\n', '  \n')).cause).toBe('stale-offer')
})

it('finds both tasks of a pod', () => expect(report(sample('pod-master.txt')).tasks).toHaveLength(2))

it('ends a failed check of an instance with a healthy result', () => {
  const log = sample('unhealthy-marathon.txt')
  expect(report([log, log.split('\n')[1].replace('Unhealthy', 'Healthy')]).cause).toBeNull()
})

it('names each waiting app, and calls its offer declined', () => {
  const declined = (app, reason) => [reason, `Insufficient resources for [${app}] (need cpus=9.0`].map(marathon)
  const found = report([...declined('/a', 'cpu NOT SATISFIED (9.0 > 8.0)'), ...declined('/b', 'mem not in offer')])
  const chapters = logChapters(say, found)
  expect(chapters.map(({ title }) => title)).toEqual(['/a: the offers are too small', '/b: the offers are too small'])
  const labels = logRows(say, chapters[0].cases[0]).map(({ label }) => label)
  expect(labels.slice(3, 6)).toEqual(['run /a (no line)', 'offers (no line)', 'declines · 10:00:00.000'])
})

it('takes a disconnection right after a subscription for an answer that did not arrive', () => {
  const lines = [
    "Received SUBSCRIBE call for framework 'shop' at s@10.0.0.2:1",
    'Framework F1 (shop) at s@10.0.0.2:1 disconnected',
    'Framework failover timeout, removing framework F1',
  ]
  expect(report(lines).findings).toMatchObject([{ cause: 'scheduler-not-registered', isGuess: true }])
  expect(report(lines.toSpliced(1, 0, 'Processing DECLINE call')).findings).toMatchObject([{ cause: 'scheduler-gone' }])
})

it('blames an aborted launch, not the end of its executor, whichever log comes first', () => {
  const agent = [
    glog('slave', `Container 'c' for executor '${T}' of framework '${F}' failed to start:  future discarded`),
    glog('slave', `Termination of executor '${T}' of framework '${F}' failed: Unknown container: c`),
  ]
  const status = marathon(`Received status update for task ${T}: TASK_FAILED (Abnormal executor termination)`)
  for (const found of [report(agent, status), report(status, agent)])
    expect(logChapters(say, found).map(({ title }) => title)).toEqual([
      '/shop: the executor did not register in time (not proven)',
    ])
})

it('suspects a loopback address until the agent has registered', () => {
  const warning = [glog('slave', 'Slave started'), 'agent_1 | Agent bound to loopback interface!', 'agent_1 | ****']
  expect(report(warning).evidence).toMatchObject([{ cause: 'agent-not-registered', line: { text: warning[1] } }])
  expect(report([...warning, glog('slave', 'Registered with master m@127.0.0.1:5050')]).cause).toBeNull()
})

it('names no reason for a line about any mismatch', () => {
  const found = report(marathon('No matching offer for /a (need cpus=0.5)'))
  expect(logChapters(say, found)[0].title).toBe('/a: an offer does not match')
})

it.each([
  "Failed to load unknown flag 'colour'",
  "Jan  1 10:00:00 node mesos-slave[42]: Failed to load unknown flag 'colour'",
  'agent_1 | Error: Could not find or load main class Shop',
  'Jan  1 10:00:00 node systemd[1]: mesos-slave.service: main process exited, code=exited, status=1/FAILURE',
])('quotes an error without a header: %s', (line) => expect(report(line).unexplained).toHaveLength(1))

it.each(['', ' '])('finds a pattern of four characters at the end of a line, after "%s"', (indent) =>
  expect(report(`${indent}10:00:00 WARN`).warning?.count).toBe(1),
)

it('lets no other log end a trouble', () => {
  expect(report('Failed to perform recovery: no disk', 'Finished recovery').cause).toBe('agent-start-failed')
})

describe.each([
  ['at the start of a file', (text) => text],
  ['deep in a file', (text) => `${marathon('GET /ping')}\n`.repeat(2500) + text],
  ['with a prefix', (text) => text.replace(/^(?=.)/gm, 'Jan  1 10:00:00 node marathon[7]: ')],
])('a message of several lines %s', (_, placed) => {
  it('tells that an agent is in maintenance', () => {
    const message = marathon('Offer [O1]. Agent [value: "S1"\n] on host [node1] unavailable.\n')
    expect(report(placed(message)).cause).toBe('agent-in-maintenance')
  })

  it('tells what an offer is short of', () => {
    const [finding] = report(placed(sample('old-marathon.txt'))).evidence
    expect(findOfferShortage(finding.context)).toEqual({ resource: 'mem', needed: '6144', offered: '2900' })
  })
})

it('counts no blank lines, and keeps the numbers of the others', () => {
  const { files, evidence } = report(['', 'Hello', ' \t', glog('slave', 'Memory limit exceeded'), '', ''])
  expect([files[0].understood, files[0].lines, evidence[0].line.line]).toEqual([1, 2, 4])
})

it.each([
  [['Disconnected', 'Terminating after loss of leadership'], 'masterChanged'],
  [['Disconnected', "Registered as F1 to master 'm'", 'Terminating after loss of leadership'], 'leadership'],
  [['Refusing to create a new Framework ID while there are existing instances.'], 'missingId'],
])('explains Marathon’s exit after %j', (lines, advice) => {
  const logged = lines.map((line) => marathon(line).replace('Example', 'MarathonScheduler'))
  expect(adviceFor(report(logged).evidence[0])).toBe(advice)
})

it.each([
  ['Container destroyed during launch', 'the executor did not register in time (not proven)'],
  ["Failed to run 'docker pull shop:9': exited with status 1", expect.stringMatching(/image/)],
])('does not say that an executor exited after “%s”', (reason, title) => {
  const found = report([
    glog('slave', `Container 'c' for executor '${T}' of framework '${F}' failed to start: ${reason}`),
    glog('slave', `Termination of executor '${T}' of framework '${F}' failed: Unknown container: c`),
  ])
  expect(logChapters(say, found).map((chapter) => chapter.title.replace('/shop: ', ''))).toEqual([title])
})
