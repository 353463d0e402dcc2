import { wordsFor } from '#content/locales/allLanguages.ts'
import { buildLogCaption, logChapters } from '#features/logs/narration/cases.ts'
import { expect, it } from 'vitest'
import { glog, report } from '../logs.fixture.ts'
import { looksLikeLog } from '../looksLikeLog.ts'
import { matchLine } from '../matchLine.ts'
import { adviceFor, nextLogFor } from './advice.ts'
import { ERROR_PATTERNS } from './errors.ts'
import { literalPrefixes } from './literalPrefixes.ts'
import { STEP_PATTERNS } from './steps.ts'
import { CAUSE_PATTERNS } from './causes.ts'

const say = wordsFor('en', 'logs').t

it('begins every pattern with four fixed characters', () => {
  const all = [...STEP_PATTERNS, ...CAUSE_PATTERNS, ...ERROR_PATTERNS]
  expect(all.flatMap(({ regex }) => literalPrefixes(regex.source)).filter(({ length }) => length < 4)).toEqual([])
})

it.each(CAUSE_PATTERNS)('$cause, from $source: $example', (pattern) => {
  const { cause, example, minLines = 1 } = pattern
  expect(matchLine(example).cause.pattern).toBe(pattern)
  expect(looksLikeLog(example)).toBe(true)
  // Missing agents matter only to a scheduler.
  const after = cause === 'no-agents' ? ["Received SUBSCRIBE call for framework 'shop'"] : []
  const found = report([...Array.from({ length: minLines }, () => glog('main', example).replace('I', 'E')), ...after])
  expect([found.cause, found.evidence[0].line.line, found.unexplained]).toEqual([cause, 1, []])
  const { sentences } = buildLogCaption(say, found, logChapters(say, found)[0].cases[0])
  expect(sentences.join(' ')).toMatch(/^0\.log, line 1: “.+”.* Look next at /)
  expect(sentences.includes(say('guess'))).toBe(pattern.isGuess === true)
})

it.each([
  ['Failed to launch container: Failed to fork: out of pids', null],
  ['Failed to launch container: None of the enabled containerizers (mesos) could create a container', 'containerizers'],
  ["Failed to run 'docker pull shop': exited with status 1", null],
  ["Failed to run 'docker pull shop': exited with status 1; stderr='x509: signed by unknown authority'", 'certificate'],
  ["Failed to run 'docker pull shop': exited with status 1; stderr='no space left on device'", 'diskFull'],
  [
    "Failed to fetch 'https://example.com/certificate.tgz': Error downloading resource, received HTTP return code 404",
    'notFound',
  ],
  ["Failed to fetch 'https://example.com/unauthorized.tgz': Failed to chmod", null],
  ["Failed to create a containerizer: Failed to execute 'docker --version': exited with status 127", 'noDocker'],
  ['Failed to create a containerizer: Failed to create Linux launcher: Failed to mount cgroups hierarchy', 'cgroups'],
  ['Failed to create a containerizer: Unknown isolator', null],
  ['Failed to create a containerizer: Timed out getting docker version', null],
  ['Failed to perform recovery: Configuration change not permitted under `additive` policy', 'agentChanged'],
  ["Got error 'Framework disconnected'", 'linkBroken'],
  ['Error: Framework disconnected', 'linkBroken'],
  ['Refusing registration of agent at a@h (h): Not authorized to register agent', 'acls'],
  ["Task 't' is not authorized tolaunch task t", 'acls'],
  ["Failed to chown directory to 'shop': Operation not permitted", 'user'],
  ["Failed to launch container: Absolute host path '/data' does not exist", 'hostPath'],
  ["Failed to execute '/bin/shop': No such file or directory", 'noCommand'],
  ['Will never match for /shop. The runSpec is not configured to accept unreserved resources.', 'unreservedNeeded'],
  ['Parsing LIBPROCESS_IP=node-1 failed: Failed to parse the IP', null],
  ['Command exited with status 1', null],
  ['Command exited with status 127', 'noCommand'],
  ['Out of memory: Kill process 7 (node)', 'hostMemory'],
  ['Agent exited ... shutting down', 'agentLink'],
  ['Agent node-1 disconnected', 'agentDisconnected'],
  ["Executor 'e' of framework F1 exited with status 127", 'noExecutor'],
  ["Executor 'timeout-check' of framework F1 exited with status 2", null],
  ['Detected unhealthy task TimeoutService on host h', null],
])('gives for "%s" the advice %s', (line, advice) => expect(adviceFor(report(line).evidence[0])).toBe(advice))

it.each([
  ['Offer [O1]. Constraints for app [/shop] not satisfied.', 'agents'],
  ['Not all basic resources satisfied: cpu NOT SATISFIED (8.0 > 2.0)', 'agents'],
  ['[2016-10-01 10:00:00,000] INFO Constraints for run spec [/shop] not satisfied.', 'agents'],
  ['[2020-10-01 10:00:00,000] INFO Constraints for run spec [/shop] not satisfied.', 'queue'],
  ['[2016-10-01 10:00:00,000] INFO Detected unhealthy task t on host h', 'sandbox'],
  ['Agent exited ... shutting down', 'agent'],
])('points after "%s" to: %s', (line, next) => expect(nextLogFor(report(line).evidence[0])).toBe(next))

it.each([
  '2021-03-04 09:12:01,152:7(0x7f3a1c7f8700):ZOO_ERROR@getaddrs@613: getaddrinfo: No such file or directory',
  'W0304 09:12:01.152400    12 zookeeper.cpp:124] zookeeper_init failed: No such file or directory ; retrying in 1 second',
  'F0304 09:22:01.152400    12 zookeeper.cpp:132] Failed to create ZooKeeper, zookeeper_init: No such file or directory [2]',
])('blames the host name in the zk:// address for "%s"', (line) => {
  const [finding] = report(line).evidence
  expect(finding).toMatchObject({ cause: 'no-leader', isGuess: false })
  expect([adviceFor(finding), nextLogFor(finding)]).toEqual(['zookeeperName', 'zookeeperAddress'])
})

it('reads the exit of Marathon 1.5 after a change of the master', () => {
  const log = [
    'Disconnected (mesosphere.marathon.MarathonScheduler:1)',
    'Terminating due to leadership abdication or failure',
  ]
  expect(adviceFor(report(log).evidence[0])).toBe('masterChanged')
})
