/** Effects of the status-update manager and of its streams. Source: task_status_update_manager.cpp. */
import { assert, must } from '#base/assert.ts'
import { isTerminal } from '#model/taskState.ts'
import { updatesSeries } from '#model/trace/series.ts'
import type { Definition, Effects, SimEvent } from '../../kernel/definition.ts'
import { on, type Received } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import {
  RETRY_MAX_MS,
  RETRY_MIN_MS,
  type StreamBook,
  streamFiles,
  type StreamInput,
  streamKey,
  type UpdatesApi,
  type UpdatesInput,
  type StreamFile,
} from './updatesBooks.ts'
import { streamMachine, updatesMachine } from './updatesMachines.ts'

/**
 * Id of a stream's machine. If two frameworks use the same task id on an agent, the later stream's id contains its
 * framework.
 */
function machineId(api: UpdatesApi, taskId: string, framework: string): string {
  const id = `updates:${api.books.agent}/task:${taskId}`
  return api.has(id) ? `${id}~${framework}` : id
}

function openStream(api: UpdatesApi, { frameworkId, framework, taskId }: StreamFile, checkpoint: boolean): StreamBook {
  const key = streamKey(frameworkId, taskId)
  const book: StreamBook = {
    key,
    machine: machineId(api, taskId, framework),
    frameworkId,
    taskId,
    checkpoint,
    pending: [],
    received: new Set(),
    inFlight: new Set(),
    retryMs: RETRY_MIN_MS,
  }
  api.books.streams.set(key, book)
  return book
}

function restoreStream(api: UpdatesApi, book: StreamBook): void {
  const input: StreamInput = { key: book.key, pending: book.pending.length > 0 }
  api.spawn('updates/task', book.machine, input)
}

function isPaused(api: UpdatesApi): boolean {
  return api.stateOf(`updates:${api.books.agent}`) === 'paused'
}

function point(api: UpdatesApi, book: StreamBook): void {
  api.point(updatesSeries(api.books.agent, book.taskId), book.pending.length)
}

/** Restores the streams from their records after a restart of the agent. */
function replay(api: UpdatesApi): void {
  for (const file of Object.values(streamFiles(api.disk))) {
    const book = openStream(api, file, true)
    for (const record of file.records) {
      if (record.type === 'UPDATE') {
        book.pending.push(record.update)
        book.received.add(must(record.update.uuid, 'a stored update has a uuid'))
      } else book.pending.shift()
    }
    restoreStream(api, book)
    point(api, book)
  }
}

function store(api: UpdatesApi, event: Received<'updates', 'update'>): void {
  const { update, framework, checkpoint, pid } = event.body
  const { frameworkId, status, uuid } = update
  assert(uuid !== undefined, 'an update that is stored has a uuid')
  let book = api.books.streams.get(streamKey(frameworkId, status.taskId))
  if (!book) {
    const file = { frameworkId, framework, taskId: status.taskId, records: [] }
    book = openStream(api, file, checkpoint)
    if (checkpoint) streamFiles(api.disk)[book.key] = file
    restoreStream(api, book)
  }
  const known = book.received.has(uuid)
  api.step(book.machine, { type: 'update', update, known, paused: isPaused(api) })
  api.send(api.books.agent, 'updated', { update, pid })
}

function acknowledge(api: UpdatesApi, event: Received<'updates', 'acknowledgement'>): void {
  const { frameworkId, taskId, uuid } = event.body
  const book = api.books.streams.get(streamKey(frameworkId, taskId))
  const head = book?.pending[0]
  if (!book || head?.uuid !== uuid) return
  const terminal = isTerminal(head.status.state)
  const more = book.pending.length > 1
  api.step(book.machine, { type: 'acknowledgement', uuid, matches: true, terminal, more, paused: isPaused(api) })
  api.send(api.books.agent, 'acknowledged', { frameworkId, taskId, open: !terminal })
}

function toAll(type: string) {
  return (api: UpdatesApi): void => {
    for (const { machine } of api.books.streams.values()) api.step(machine, { type })
  }
}

/** Closes the streams of a framework that is removed from the agent. Unacknowledged updates are lost. */
function closeStreams(api: UpdatesApi, event: Received<'updates', 'cleanup'>): void {
  const { frameworkId } = event.body
  for (const book of api.books.streams.values()) {
    if (book.frameworkId === frameworkId) api.step(book.machine, { type: 'cleanup' })
  }
}

export const UPDATES_EFFECTS = {
  replay,
  store: on('update', store),
  acknowledge: on('acknowledgement', acknowledge),
  pauseStreams: toAll('pause'),
  resumeStreams: toAll('resume'),
  closeStreams: on('cleanup', closeStreams),
} satisfies Effects<UpdatesApi>

export const UPDATES: Definition = defineComponent<UpdatesApi>({
  kind: 'updates',
  machine: updatesMachine,
  books: (input) => ({ agent: (input as UpdatesInput).agent, streams: new Map() }),
  effects: UPDATES_EFFECTS,
})

function bookOf(api: UpdatesApi): StreamBook {
  const { key } = api.context as { key: string }
  return must(api.books.streams.get(key), `${api.id} is in its manager's books`)
}

function append(api: UpdatesApi, event: SimEvent): void {
  const book = bookOf(api)
  const { update } = event as unknown as { update: StreamBook['pending'][number] }
  book.pending.push(update)
  book.received.add(must(update.uuid, 'a stored update has a uuid'))
  if (book.checkpoint) streamFiles(api.disk)[book.key]?.records.push({ type: 'UPDATE', update })
  point(api, book)
}

/** Sends the oldest update. Its retry interval begins with the shortest, and doubles. */
function send(api: UpdatesApi, retryMs: number): void {
  const book = bookOf(api)
  const update = must(book.pending[0], 'a pending stream has a head')
  book.retryMs = retryMs
  if (update.uuid !== undefined) book.inFlight.add(update.uuid)
  api.send(api.books.agent, 'forward', { update })
  api.arm('statusUpdateRetry', retryMs, { type: 'statusUpdateRetry' })
}

function pop(api: UpdatesApi, event: SimEvent): void {
  const book = bookOf(api)
  const uuid = event['uuid'] as string
  book.pending.shift()
  book.inFlight.delete(uuid)
  if (book.checkpoint) streamFiles(api.disk)[book.key]?.records.push({ type: 'ACK', uuid })
  point(api, book)
}

/** Closes a stream after its final update. Queued updates are deleted too, because they will not be acknowledged. */
function close(api: UpdatesApi): void {
  const book = bookOf(api)
  const { pending } = book
  api.books.streams.delete(book.key)
  delete streamFiles(api.disk)[book.key]
  if (pending.length > 0) api.point(updatesSeries(api.books.agent, book.taskId), 0)
  api.remove(api.id)
}

export const STREAM_EFFECTS = {
  append,
  forward: (api) => send(api, RETRY_MIN_MS),
  forwardAgain: (api) => send(api, Math.min(bookOf(api).retryMs * 2, RETRY_MAX_MS)),
  stopRetry: (api) => api.cancel('statusUpdateRetry'),
  pop,
  close,
} satisfies Effects<UpdatesApi>

export const UPDATES_TASK: Definition = defineComponent<UpdatesApi>({
  kind: 'updates/task',
  machine: streamMachine,
  effects: STREAM_EFFECTS,
})
