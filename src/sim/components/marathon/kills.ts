/**
 * Kills in flight: a limited number at a time, each repeated until the task has ended. Mesos does the rest (SIGTERM,
 * then SIGKILL). Source: KillServiceActor.scala; docs/reference/marathon.md#killing.
 */
import { chartWith } from '../define.ts'
import { type MarathonApi, type MarathonBooks, endMachine, ownName } from './books.ts'
import type { InstanceRecord } from './store.ts'
import { openTaskIds } from './podState.ts'
import type { KillReason } from '#model/trace/causes.ts'
import { noteCause } from '../causes.ts'

/** One kill: it waits until fewer are in flight, then is sent repeatedly. */
export const killMachine = chartWith<typeof KILL_EFFECTS>().createMachine({
  id: 'kill',
  context: {},
  initial: 'queued',
  states: {
    queued: { on: { issue: { target: 'issued', actions: 'sendKill' } } },
    issued: { on: { killRetry: { actions: 'sendKill' } } },
    done: { type: 'final' },
  },
  on: { taskEnded: '.done' },
})

function machineOf(books: MarathonBooks, task: string): string {
  return `${books.id}/kill:${task}`
}

/** Records why the task of an instance is to end. The first reason counts. */
export function noteKillReason(api: MarathonApi, { task }: InstanceRecord, reason: KillReason): void {
  const { framework } = api.books
  for (const id of task ? openTaskIds(task) : []) noteCause(api, { note: 'kill', framework, task: id, reason })
}

/** Kills the task of an instance. A kill in flight is not repeated here. */
export function killTask(api: MarathonApi, { task }: InstanceRecord): void {
  for (const id of task ? openTaskIds(task) : []) killById(api, id)
}

/** Kills a task that belongs to no instance any more. */
export function killUnknown(api: MarathonApi, task: string): void {
  noteCause(api, { note: 'kill', framework: api.books.framework, task, reason: 'givenUp' })
  killById(api, task)
}

function killById(api: MarathonApi, task: string): void {
  const { books } = api
  if (books.kills.has(task)) return
  books.kills.set(task, false)
  api.spawn('marathon/kill', machineOf(books, task), null)
  issueKills(api)
}

function issueKills(api: MarathonApi): void {
  const { books } = api
  let room = books.spec.flags.killChunkSize
  for (const issued of books.kills.values()) if (issued) room -= 1
  for (const [task, issued] of books.kills) {
    if (room <= 0) return
    if (issued) continue
    books.kills.set(task, true)
    room -= 1
    api.step(machineOf(books, task), { type: 'issue' })
  }
}

/** Called when the task has ended or is unknown. */
export function noteEnded(api: MarathonApi, task: string): void {
  const { books } = api
  if (!books.kills.delete(task)) return
  endMachine(api, machineOf(books, task), 'taskEnded')
  issueKills(api)
}

export const KILL_EFFECTS = {
  sendKill: (api: MarathonApi) => {
    const { driver, spec } = api.books
    api.send(driver, 'killTask', { taskId: ownName(api.id) })
    api.arm('killRetry', spec.flags.killRetryTimeoutMs, { type: 'killRetry' })
  },
}
