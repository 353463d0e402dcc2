import { describe, expect, it } from 'vitest'
import { type Row, walked } from '../tables.fixture.ts'
import { taskgroupMachine, transactionMachine } from './machines.ts'
import { appStatus, type GroupStatus, bcsStatusOf, worstStatus } from './status.ts'

/** docs/reference/bcs.md#scheduler-states. */
describe("a taskgroup's status", () => {
  it.each<{ tasks: readonly GroupStatus[]; is: GroupStatus }>([
    { tasks: ['running', 'fail', 'killing'], is: 'fail' },
    { tasks: ['running', 'killing', 'error'], is: 'killing' },
    { tasks: ['error', 'finish', 'lost'], is: 'error' },
    { tasks: ['finish', 'finish'], is: 'finish' },
    { tasks: ['finish', 'running'], is: 'running' },
    { tasks: ['killed', 'killed'], is: 'killed' },
    { tasks: ['lost', 'staging', 'running'], is: 'lost' },
    { tasks: ['starting', 'staging', 'running'], is: 'starting' },
    { tasks: ['staging', 'running'], is: 'running' },
    { tasks: ['staging', 'staging'], is: 'staging' },
    { tasks: ['running', 'starting', 'restarting'], is: 'starting' },
    { tasks: ['restarting', 'running'], is: 'restarting' },
    { tasks: ['running', 'running'], is: 'running' },
    { tasks: ['finish', 'killed'], is: 'finish' },
  ])('of $tasks is $is', ({ tasks, is }) => {
    expect(worstStatus(tasks)).toBe(is)
  })

  it.each([
    ['TASK_FAILED', 'fail'],
    ['TASK_GONE', 'fail'],
    ['TASK_LOST', 'lost'],
    ['TASK_UNREACHABLE', 'lost'],
    ['TASK_GONE_BY_OPERATOR', 'lost'],
    ['TASK_KILLING', 'killing'],
    ['TASK_FINISHED', 'finish'],
    ['TASK_UNKNOWN', null],
  ])('%s is %s', (state, is) => {
    expect(bcsStatusOf(state)).toBe(is)
  })

  it.each<Row>([
    { from: 'staging', event: { type: 'starting' }, to: 'starting', effects: ['storeGroupStatus'] },
    { from: 'running', event: { type: 'fail' }, to: 'fail', effects: ['storeGroupStatus', 'rescheduleFailed'] },
    { from: 'running', event: { type: 'lost' }, to: 'lost', effects: ['storeGroupStatus', 'rescheduleLost'] },
    { from: 'killing', event: { type: 'finish' }, to: 'finish', effects: ['storeGroupStatus', 'rescheduleFinished'] },
    { from: 'lost', event: { type: 'running' }, to: 'running', effects: ['storeGroupStatus'] },
  ])('moves from $from to $to', (row) => {
    expect(walked(taskgroupMachine, row)).toEqual(row)
  })
})

describe("an application's status", () => {
  const none = { stopping: false, launching: false, rescheduling: false, gaveUp: false, groups: [] }

  it.each<{ facts: Partial<Parameters<typeof appStatus>[0]>; is: string }>([
    { facts: { launching: true }, is: 'staging' },
    { facts: { launching: true, groups: ['running'] }, is: 'deploying' },
    { facts: { groups: ['running', 'starting'] }, is: 'deploying' },
    { facts: { groups: ['running', 'running'] }, is: 'running' },
    { facts: { groups: ['running', 'fail'] }, is: 'abnormal' },
    { facts: { groups: ['running'], rescheduling: true }, is: 'abnormal' },
    { facts: { groups: ['finish', 'finish'] }, is: 'finish' },
    { facts: { groups: ['finish', 'running'] }, is: 'abnormal' },
    { facts: { groups: ['error'] }, is: 'error' },
    { facts: { gaveUp: true }, is: 'error' },
    { facts: { groups: ['running'], stopping: true }, is: 'operating' },
  ])('$facts: $is', ({ facts, is }) => {
    expect(appStatus({ ...none, ...facts })).toBe(is)
  })
})

describe('a transaction', () => {
  it.each<Row>([
    { from: 'init', event: { type: 'transactionLook' }, to: 'operating', effects: ['attempt'] },
    { from: 'operating', event: { type: 'looked' }, to: 'operating', effects: ['scheduleNextAttempt'] },
    { from: 'operating', event: { type: 'transactionLook' }, to: 'operating', effects: ['attempt'] },
    { from: 'operating', event: { type: 'looked', done: true }, to: 'finish', effects: ['finishTransaction'] },
    { from: 'operating', event: { type: 'looked', givesUp: true }, to: 'timeout', effects: ['giveUp'] },
    { from: 'init', event: { type: 'lifetime' }, to: 'timeout', effects: ['giveUp'] },
    { from: 'init', event: { type: 'cancelled' }, to: 'finish', effects: ['finishTransaction'] },
    { from: 'finish', event: { type: 'transactionLook' }, to: 'finish', effects: [] },
  ])('$from, $event: $to', (row) => {
    expect(walked(transactionMachine, row)).toEqual(row)
  })
})
