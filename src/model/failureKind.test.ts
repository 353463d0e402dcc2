import { expect, it } from 'vitest'
import { failureKind } from './failureKind.ts'

it.each([
  ['pull', "Failed to launch container: Failed to run 'docker pull web:1': exited with status 1"],
  ['pull', "Failed to launch container: Unexpected HTTP response '404 Not Found' when trying to get the manifest"],
  ['fetch', "Failed to launch container: Failed to fetch all URIs for container 'c': exited with status 1"],
  ['start', 'Failed to launch container: Failed to fork executor: Failed to clone'],
  ['register', 'Executor did not register within 1mins'],
  ['register', 'Failed to launch container: discarded; Container destroyed while pulling image'],
  ['register', "Failed to launch container: Failed to fetch all URIs for container 'c': terminated with signal Killed"],
  ['register', 'Failed to launch container: Container is being destroyed during isolating'],
  ['memory', 'Memory limit exceeded: Requested: 288MB Maximum Used: 288MB'],
  ['memory', 'Container exited with status 137'],
  ['exit', 'Command exited with status 127'],
  ['health', 'Task was killed since health check failed. Reason: 503'],
  ['other', 'Executor terminated'],
])('failureKind is %s for "%s"', (kind, message) => {
  expect(failureKind({ state: 'TASK_FAILED', message })).toBe(kind)
})

it('failureKind goes by the state where the message says nothing', () => {
  expect(failureKind({ state: 'TASK_GONE' })).toBe('lost')
  expect(failureKind({ state: 'TASK_GONE_BY_OPERATOR', message: 'Command terminated with signal 15' })).toBe('lost')
  expect(failureKind({ state: 'TASK_KILLED', healthy: false, message: 'Command terminated with signal 15' })).toBe(
    'health',
  )
  expect(failureKind({ state: 'TASK_FINISHED', message: 'Command exited with status 0' })).toBe('finished')
})
