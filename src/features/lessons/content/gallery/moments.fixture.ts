/** By incident: a record that shows the problem in its run, and one that shows the cure in the cured run. */
import type { RecordQuery } from '#views/search/findRecord.fixture.ts'

export const MOMENTS: Readonly<Record<string, { readonly problem: RecordQuery; readonly cure: RecordQuery }>> = {
  'hoarded-offers': {
    problem: { where: { type: 'sent', name: 'ResourceOffersMessage', to: 'driver:hoarder' }, nth: -1 },
    cure: { where: { type: 'sent', name: 'RescindResourceOfferMessage' } },
  },
  'blocked-callback': {
    problem: { where: { type: 'sent', name: 'DECLINE', from: 'driver:build' } },
    cure: { where: { type: 'task', task: 'job', state: 'TASK_RUNNING', seenBy: 'scheduler' } },
  },
  'endless-no': {
    problem: { where: { type: 'sent', name: 'ResourceOffersMessage', to: 'driver:chronos' }, nth: 2 },
    cure: { where: { type: 'sent', name: 'DECLINE' }, nth: -1 },
  },
  'many-idle-one-hungry': {
    problem: { where: { type: 'allocation' }, afterMs: 30_000 },
    cure: { where: { type: 'task', task: 'b', state: 'TASK_RUNNING', seenBy: 'scheduler' } },
  },
  'half-the-cluster-free': {
    problem: { where: { type: 'sent', name: 'DECLINE', from: 'driver:marathon' }, afterMs: 12_000 },
    cure: { where: { type: 'sent', name: 'ACCEPT', from: 'driver:marathon' }, afterMs: 12_000 },
  },
  'impossible-spread': {
    problem: { where: { type: 'sent', name: 'DECLINE', from: 'driver:marathon' }, nth: -1 },
    cure: { where: { type: 'sent', name: 'ACCEPT', from: 'driver:marathon' }, afterMs: 30_000 },
  },
  'port-10000': {
    problem: { where: { type: 'sent', name: 'DECLINE', from: 'driver:marathon' }, afterMs: 2000 },
    cure: { where: { type: 'sent', name: 'ACCEPT', from: 'driver:marathon' } },
  },
  'wrong-role': {
    problem: { where: { type: 'sent', name: 'DECLINE', from: 'driver:marathon' }, afterMs: 2000 },
    cure: { where: { type: 'sent', name: 'ACCEPT', from: 'driver:marathon' } },
  },
  'second-seat': {
    problem: { where: { type: 'action', do: 'restartApp' } },
    cure: { where: { type: 'sent', name: 'ACCEPT', from: 'driver:marathon' }, afterMs: 15_000 },
  },
  'quota-is-a-limit': {
    problem: { where: { type: 'sent', name: 'DECLINE', from: 'driver:marathon' }, afterMs: 12_000 },
    cure: { where: { type: 'task', state: 'TASK_RUNNING', seenBy: 'scheduler' }, nth: 4 },
  },
  'public-agents': {
    problem: { where: { type: 'sent', name: 'DECLINE', from: 'driver:marathon' }, afterMs: 5000 },
    cure: { where: { type: 'task', state: 'TASK_RUNNING', seenBy: 'scheduler' } },
  },
  'dead-node': {
    problem: { where: { type: 'sent', name: 'KILL', from: 'driver:marathon' } },
    cure: { where: { type: 'task', state: 'TASK_RUNNING', seenBy: 'scheduler' }, afterMs: 20_000 },
  },
  'never-ready': {
    problem: { where: { type: 'lost', name: 'GET {path}' } },
    cure: { where: { type: 'sent', name: 'deployment_success' }, afterMs: 25_000 },
  },
  'one-minute-pull': {
    problem: { where: { type: 'task', state: 'TASK_FAILED', seenBy: 'agent' } },
    cure: { where: { type: 'task', state: 'TASK_RUNNING', seenBy: 'scheduler' } },
  },
  'zero-seconds': {
    problem: { where: { type: 'sent', name: 'ShutdownFrameworkMessage' } },
    cure: { where: { type: 'sent', name: 'FrameworkRegisteredMessage' }, afterMs: 15_000 },
  },
  'two-of-the-same': {
    problem: { where: { type: 'task', task: 'j1', state: 'TASK_LOST' } },
    cure: { where: { type: 'task', task: 'j1', state: 'TASK_KILLED', seenBy: 'scheduler' } },
  },
  'sick-watchman': {
    problem: { where: { type: 'sent', name: 'KILL', from: 'driver:marathon' } },
    cure: { where: { type: 'action', do: 'healLink' } },
  },
  'early-revive': {
    problem: { where: { type: 'delivered', name: 'DECLINE' } },
    cure: { where: { type: 'task', task: 't', state: 'TASK_RUNNING', seenBy: 'scheduler' } },
  },
  'long-backoff': {
    problem: { where: { type: 'task', state: 'TASK_FAILED', seenBy: 'scheduler' }, nth: 4 },
    cure: { where: { type: 'sent', name: 'ACCEPT' }, afterMs: 100_000 },
  },
}
