/** Chooses the texts of a message or timer. One name can serve several purposes, which its body or effect tells apart. */
import { memberAt } from '#base/json.ts'
import { timerEntry } from '#model/timerEntry.ts'
import { isTerminal } from '#model/taskState.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf } from '#facts/records/effects.ts'
import { isBcsExecutor } from '#facts/records/sourceNames.ts'
import { isQueued, isRetried } from '../diagram/statusUpdates.ts'
import { tasksOf } from '../diagram/work.ts'
import { historyOf } from '#facts/history/history.ts'
import { usesDockerExecutor } from '#facts/history/launches.ts'
import { roleChangesOf } from '#facts/history/suppression.ts'
import { type Facts, factsOf } from './facts.ts'
import { MESSAGE_EXPLANATIONS, type MessageExplanation } from './messageTable.ts'
import type { TextId } from './texts.ts'
import { TIMER_EXPLANATIONS } from './timerTable.ts'

type ByName = Readonly<Record<string, MessageExplanation | undefined>>

const { 'scheduler driver': METHODS, 'driver scheduler': CALLBACKS } = MESSAGE_EXPLANATIONS

/** The HTTP API's library has only `send` and `received`. These types mean the same as a function of the v0 driver. */
const LIBRARY_CALLS: Readonly<Record<string, ByName | undefined>> = {
  send: {
    ACCEPT: METHODS.acceptOffers,
    DECLINE: METHODS.declineOffer,
    REVIVE: METHODS.reviveOffers,
    SUPPRESS: METHODS.suppressOffers,
    KILL: METHODS.killTask,
    RECONCILE: METHODS.reconcileTasks,
    REQUEST: METHODS.requestResources,
    ACKNOWLEDGE: METHODS.acknowledgeStatusUpdate,
    MESSAGE: METHODS.sendFrameworkMessage,
  },
  received: {
    SUBSCRIBED: CALLBACKS.registered,
    OFFERS: CALLBACKS.resourceOffers,
    RESCIND: CALLBACKS.offerRescinded,
    UPDATE: CALLBACKS.statusUpdate,
    FAILURE: CALLBACKS.slaveLost,
    MESSAGE: CALLBACKS.frameworkMessage,
    ERROR: CALLBACKS.error,
    HEARTBEAT: MESSAGE_EXPLANATIONS['master driver'].HEARTBEAT,
  },
}

const OUT_OF_CONTACT: ReadonlySet<string> = new Set(['TASK_LOST', 'TASK_UNREACHABLE', 'TASK_UNKNOWN'])

const isOfBcs = ({ ends }: Facts): boolean => ends.some(({ component }) => isBcsExecutor(component))

function provisionsInstance({ run, arrival, cursor }: Facts): boolean {
  const changes = arrival === null ? [] : effectsOf(run, arrival, DEPTH.messages).states
  return changes.some((change) => change <= cursor && run.trace.newStateAt(change).endsWith('Provisioned'))
}

/** Why an executor reports this state. */
export function reportText(facts: Facts): TextId {
  const state = facts.text('state')
  if (isTerminal(state)) return 'sendEnd'
  if (isOfBcs(facts)) return 'sendPolled'
  if (state === 'TASK_RUNNING') return facts.all('healthy') ? 'sendHealth' : 'sendRunning'
  return state === 'TASK_STARTING' ? 'sendStarting' : 'sendUpdate'
}

/** False keeps the table's texts. */
const VARIANTS: { readonly [Id in TextId]?: (facts: Facts) => TextId | false } = {
  callAccept: ({ all }) => !all('taskId') && 'callOperate',
  accept: ({ all }) => !all('taskId') && 'acceptOperations',
  callReconcile: ({ all }) => !all('taskId') && 'callReconcileAll',
  reconcile: ({ all }) => !all('taskId') && 'reconcileAll',
  callUpdate: ({ run, record }) => {
    const { subscription, wanting, newlySuppressed } = roleChangesOf(run, record)
    if (newlySuppressed.length === 0) return wanting.length > 0 && 'callRevive'
    return [...subscription.values()].every(Boolean) && 'callSuppress'
  },
  update: ({ run, record }) => {
    const { wanting, revives, newlySuppressed } = roleChangesOf(run, record)
    if (newlySuppressed.length > 0) return wanting.length === 0 && 'suppress'
    return revives ? 'updateWants' : wanting.length > 0 ? 'updateAddsRole' : 'updateSame'
  },
  subscribe: ({ run, record }) => Boolean(memberAt(run.trace.body(record), ['frameworkInfo', 'id'])) && 'resubscribe',
  schedulerStream: ({ run, record }) => run.trace.nameAt(run.causeOf(record)) === 'UPDATE_FRAMEWORK' && 'updateApplied',
  offers: (facts) => provisionsInstance(facts) && 'offersMatched',
  onOffers: (facts) => provisionsInstance(facts) && 'onOffersMatched',
  onUpdate: ({ text }) =>
    OUT_OF_CONTACT.has(text('state')) ? 'onOutOfContact' : isTerminal(text('state')) && 'onEnded',
  agentLost: ({ text }) => text('executorId') !== '' && 'executorLost',
  onAgentLost: ({ text }) => text('executorId') !== '' && 'onExecutorLost',
  recoverOffered: ({ text }) => text('isAllocated') === 'true' && 'recoverUsed',
  updateToScheduler: ({ text }) => {
    if (text('source') !== 'SOURCE_MASTER') return false
    if (/^REASON_(?:SLAVE|AGENT)_REREGISTERED$/.test(text('reason'))) return 'updateOfReturn'
    return text('reason') === 'REASON_RECONCILIATION' ? 'updateReconciled' : 'updateOfMaster'
  },
  updateToMaster: ({ run, record, text }) => {
    if (isRetried(run, record)) return 'updateRetried'
    if (isResent(run, record)) return 'updateResent'
    if (![text('state'), ''].includes(text('latestState'))) return 'updateWithLatest'
    return isTerminal(text('state')) && 'endToMaster'
  },
  updateToAgent: ({ run, arrival }) => arrival !== null && isQueued(run, arrival) && 'updateQueued',
  // An executor on the HTTP API subscribes in the same way after it has lost its agent, but from a timer of its own.
  registerExecutor: (facts) =>
    isReconnection(facts.run, facts.record) ? 'reregisterExecutor' : isDockerLaunch(facts) && 'registerDockerExecutor',
  runTask: (facts) => isDockerLaunch(facts) && 'runDockerTask',
  launch: (facts) => isDockerLaunch(facts) && 'launchDocker',
  containerLaunch: (facts) => isDockerLaunch(facts) && 'dockerExecutorLaunch',
  containerUpdate: (facts) => isDockerLaunch(facts) && 'dockerUpdate',
  stopExecutorDriver: ({ run, record }) => run.trace.nameAt(run.causeOf(record)) === 'killTask' && 'abortExecutor',
  sendUpdate: reportText,
  onLaunchGroup: (facts) => isOfBcs(facts) && 'onLaunchProcesses',
  accepted: ({ text }) =>
    text('request') === 'GET /v2/info' ? 'infoAnswer' : text('request') === 'GET /v2/events' && 'eventsAnswer',
  daemonAnswer: ({ text }) => (text('result') === 'false' ? 'daemonRefusal' : text('status') !== '' && 'daemonStatus'),
  checksum: ({ text }) => text('of') === 'package' && 'package',
  commandExit: ({ text }) => {
    if (text('of') === 'StartCmd') return text('exitCode') === '0' ? 'startExit' : 'startFailed'
    return ['process', 'SIGKILL'].includes(text('of')) && text('gone') === 'true' && 'processGone'
  },
  pingDue: ({ run, record }) =>
    effectsOf(run, record, DEPTH.wire).sent.some((sent) => run.trace.nameAt(sent) === 'markUnreachable') && 'lastPing',
  zkSession: ({ ends: [owner] }) =>
    owner?.role === 'agent' ? 'agentLosesLeader' : owner?.role === 'driver' && 'driverLosesLeader',
  reap: ({ ends }) => ends[0]?.role === 'agent' && 'reapExecutor',
  processEnds: ({ run, record }) => {
    const name = run.trace.nameAt(record)
    return name === 'run shutdown' ? 'processStops' : name !== 'run' && 'processWarm'
  },
}

/** Whether a record belongs to the launch of a task by the Docker executor. */
function isDockerLaunch({ run, record, text }: Facts): boolean {
  const machine = run.from(record)
  const isOfExecutor = machine.kind.startsWith('exec')
  const task = (isOfExecutor ? tasksOf(run, machine, record) : historyOf(run).tasksWithId(text('taskId'), record)).at(
    -1,
  )
  return task !== undefined && usesDockerExecutor(run, task)
}

function isReconnection(run: Facts['run'], sent: number): boolean {
  const cause = run.causeOf(sent)
  return run.trace.typeOf(cause) === 'timer' && run.from(cause).role === 'execdriver'
}

/** Whether the agent has sent this update before, and its update manager releases it again because it was resumed. */
function isResent(run: Facts['run'], sent: number): boolean {
  const { trace } = run
  let origin = run.causeOf(sent)
  while (origin >= 0 && trace.nameAt(origin) === 'forward') origin = run.causeOf(origin)
  if (origin < 0 || trace.nameAt(origin) !== 'resume') return false
  const uuidOf = (record: number): string => factsOf(run, record, record).text('uuid')
  const uuid = uuidOf(sent)
  for (let i = sent - 1; i >= 0; i -= 1) {
    const isAlike = trace.name[i] === trace.name[sent] && trace.from[i] === trace.from[sent] && run.isSent(i)
    if (isAlike && trace.to[i] === trace.to[sent] && uuidOf(i) === uuid) return true
  }
  return false
}

function tableEntry({ run, record, text }: Facts): MessageExplanation | undefined {
  const name = run.trace.nameAt(record)
  const { role } = run.from(record)
  if (!run.isSent(record)) {
    const id = timerEntry(TIMER_EXPLANATIONS, role, name)
    return id && [id]
  }
  const channels: Readonly<Record<string, ByName | undefined>> = MESSAGE_EXPLANATIONS
  return LIBRARY_CALLS[name]?.[text('type')] ?? channels[`${role} ${run.to(record).role}`]?.[name]
}

/** Null only for a message or timer that is in no catalogue. */
export function chooseTexts(facts: Facts): { readonly id: TextId; readonly keys: readonly string[] } | null {
  const entry = tableEntry(facts)
  if (!entry) return null
  const [id, ...keys] = entry
  return { id: VARIANTS[id]?.(facts) || id, keys: keys.filter((key) => key !== undefined) }
}
