/**
 * The agent's status-update manager keeps one stream (a queue of updates) per task, and resends the oldest update until
 * it is acknowledged. These are the actions of `updatesMachines.ts`. Source: task_status_update_manager.cpp.
 */
import { assert, must } from '#base/assert.ts'
import { isTerminal } from '#model/taskState.ts'
import { updatesSeries } from '#model/trace/series.ts'
import type { Definition, Effects } from '../../kernel/definition.ts'
import { on, type Received } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import {
  RETRY_MAX_MS,
  RETRY_MIN_MS,
  type StreamEntry,
  streamFiles,
  type StreamInput,
  streamKey,
  type UpdatesApi,
  type UpdatesInput,
  type StreamFile,
} from './updatesData.ts'
import { streamMachine, updatesMachine } from './updatesMachines.ts'

/** If two frameworks use the same task id on an agent, the later stream's id ends with its framework's name. */
function streamMachineId(api: UpdatesApi, taskId: string, framework: string): string {
  const id = `updates:${api.data.agent}/task:${taskId}`
  return api.hasMachine(id) ? `${id}~${framework}` : id
}

function openStream(api: UpdatesApi, { frameworkId, framework, taskId }: StreamFile, checkpoint: boolean): StreamEntry {
  const key = streamKey(frameworkId, taskId)
  const stream: StreamEntry = {
    key,
    machine: streamMachineId(api, taskId, framework),
    frameworkId,
    taskId,
    checkpoint,
    pending: [],
    received: new Set(),
    inFlight: new Set(), // Only for checking the invariant that one update is sent at a time.
    retryMs: RETRY_MIN_MS,
  }
  api.data.streams.set(key, stream)
  return stream
}

function spawnStream(api: UpdatesApi, stream: StreamEntry): void {
  const input: StreamInput = { key: stream.key, hasPending: stream.pending.length > 0 }
  api.spawn('updates/task', stream.machine, input)
}

function isPaused(api: UpdatesApi): boolean {
  return api.stateOf(`updates:${api.data.agent}`) === 'paused'
}

function recordPendingCount(api: UpdatesApi, stream: StreamEntry): void {
  api.recordPoint(updatesSeries(api.data.agent, stream.taskId), stream.pending.length)
}

/** Restores the streams from their records after a restart of the agent. */
function restoreStreams(api: UpdatesApi): void {
  for (const file of Object.values(streamFiles(api.disk))) {
    const stream = openStream(api, file, /* checkpoint */ true)
    for (const record of file.records) {
      if (record.type === 'UPDATE') {
        stream.pending.push(record.update)
        stream.received.add(must(record.update.uuid, 'a stored update has a uuid'))
      } else stream.pending.shift() // An ACK record removes the oldest update.
    }
    spawnStream(api, stream)
    recordPendingCount(api, stream)
  }
}

function store(api: UpdatesApi, event: Received<'updates', 'update'>): void {
  const { update, framework, checkpoint, pid } = event.body
  const { frameworkId, status, uuid } = update
  assert(uuid !== undefined, 'an update that is stored has a uuid')
  let stream = api.data.streams.get(streamKey(frameworkId, status.taskId))
  if (!stream) {
    const file = { frameworkId, framework, taskId: status.taskId, records: [] }
    stream = openStream(api, file, checkpoint)
    if (checkpoint) streamFiles(api.disk)[stream.key] = file
    spawnStream(api, stream)
  }
  const known = stream.received.has(uuid)
  api.sendEvent(stream.machine, { type: 'update', update, known, paused: isPaused(api) })
  api.send(api.data.agent, 'updated', { update, pid })
}

function acknowledge(api: UpdatesApi, event: Received<'updates', 'acknowledgement'>): void {
  const { frameworkId, taskId, uuid } = event.body
  const stream = api.data.streams.get(streamKey(frameworkId, taskId))
  const oldest = stream?.pending[0]
  if (!stream || oldest?.uuid !== uuid) return
  const terminal = isTerminal(oldest.status.state)
  const more = stream.pending.length > 1
  api.sendEvent(stream.machine, { type: 'acknowledgement', uuid, matches: true, terminal, more, paused: isPaused(api) })
  api.send(api.data.agent, 'acknowledged', { frameworkId, taskId, open: !terminal })
}

function sendToAllStreams(type: string) {
  return (api: UpdatesApi): void => {
    for (const { machine } of api.data.streams.values()) api.sendEvent(machine, { type })
  }
}

/** Closes the streams of a framework that is removed from the agent. Unacknowledged updates are lost. */
function closeStreams(api: UpdatesApi, event: Received<'updates', 'cleanup'>): void {
  for (const stream of api.data.streams.values()) {
    if (stream.frameworkId === event.body.frameworkId) api.sendEvent(stream.machine, { type: 'cleanup' })
  }
}

export const UPDATES_EFFECTS = {
  restoreStreams,
  store: on('update', store),
  acknowledge: on('acknowledgement', acknowledge),
  pauseStreams: sendToAllStreams('pause'),
  resumeStreams: sendToAllStreams('resume'),
  closeStreams: on('cleanup', closeStreams),
} satisfies Effects<UpdatesApi>

export const UPDATES: Definition = defineComponent<UpdatesApi>({
  kind: 'updates',
  machine: updatesMachine,
  data: (input) => ({ agent: (input as UpdatesInput).agent, streams: new Map() }),
  effects: UPDATES_EFFECTS,
})

/** The stream whose state machine runs the current action. */
function currentStream(api: UpdatesApi): StreamEntry {
  const { key } = api.context as { key: string }
  return must(api.data.streams.get(key), `${api.id} is in its manager's data`)
}

/** Has the agent forward the oldest update to the master, and schedules a retry after `retryMs`. */
function sendOldestAndRetry(api: UpdatesApi, retryMs: number): void {
  const stream = currentStream(api)
  const update = must(stream.pending[0], 'a pending stream has a head')
  stream.retryMs = retryMs
  if (update.uuid !== undefined) stream.inFlight.add(update.uuid)
  api.send(api.data.agent, 'forward', { update })
  api.startTimer('statusUpdateRetry', retryMs)
}

export const STREAM_EFFECTS = {
  appendUpdate: (api, event) => {
    const stream = currentStream(api)
    const { update } = event as unknown as { update: StreamEntry['pending'][number] }
    stream.pending.push(update)
    stream.received.add(must(update.uuid, 'a stored update has a uuid'))
    if (stream.checkpoint) streamFiles(api.disk)[stream.key]?.records.push({ type: 'UPDATE', update })
    recordPendingCount(api, stream)
  },
  sendOldest: (api) => sendOldestAndRetry(api, RETRY_MIN_MS),
  resendOldest: (api) => sendOldestAndRetry(api, Math.min(currentStream(api).retryMs * 2, RETRY_MAX_MS)),
  stopRetry: (api) => api.cancelTimer('statusUpdateRetry'),
  removeOldest: (api, event) => {
    const stream = currentStream(api)
    const uuid = event['uuid'] as string
    stream.pending.shift()
    stream.inFlight.delete(uuid)
    if (stream.checkpoint) streamFiles(api.disk)[stream.key]?.records.push({ type: 'ACK', uuid })
    recordPendingCount(api, stream)
  },
  /** Closes a stream after its final update. Queued updates are deleted too, because they will not be acknowledged. */
  close: (api) => {
    const stream = currentStream(api)
    api.data.streams.delete(stream.key)
    delete streamFiles(api.disk)[stream.key]
    if (stream.pending.length > 0) api.recordPoint(updatesSeries(api.data.agent, stream.taskId), 0)
    api.removeMachine(api.id)
  },
} satisfies Effects<UpdatesApi>

export const UPDATE_STREAM: Definition = defineComponent<UpdatesApi>({
  kind: 'updates/task',
  machine: streamMachine,
  effects: STREAM_EFFECTS,
})
