/**
 * Reads each record of a trace once, and passes it to the handlers that sort it into the Overview's chapters: episodes
 * such as "Scale /web to 5". They collect their results in a `Scan`. Handlers are found by the name of the message,
 * state or timer, so most records are skipped without parsing their bodies. A handler gets the record's index,
 * `ordinal`. It must not look ahead, because the trace may still be growing.
 */
import type { Scenario } from '#model/scenario/types.ts'
import { RECORD } from '#model/trace/records.ts'
import { failedChecksSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { hasHistoryCheckpoint } from '#facts/history/history.ts'
import { CHECKPOINT_RECORDS, ReaderCheckpoints } from '#facts/trace/readerCheckpoints.ts'
import type { History } from '#facts/history/types.ts'
import { scanAction } from './actions.ts'
import { createChapter } from './chapters.ts'
import { CLUSTER_MESSAGES, type Handler, scanRoleChangeArrival } from './clusterMessages.ts'
import { MASTER_VIEW_STATES, scanAbdication, scanMasterLeads, scanMasterView } from './clusterStates.ts'
import { scanExecutorDestroyed, scanFrameworkMessage, scanKill } from './commands.ts'
import type { TaskEventKind } from './eventKinds.ts'
import { scanContainerPull, scanExecutorPull, scanRunTask } from './launches.ts'
import { scanLostMessage, scanMessageFault } from './lostMessages.ts'
import { OfferScan } from './offerScan.ts'
import {
  scanDaemonCommand,
  scanHandOver,
  scanPoll,
  scanPollAnswer,
  scanDownload,
  scanProcessEvent,
  scanProcessExit,
} from './processEvents.ts'
import type { OnProgress } from '#base/progress.ts'
import { ChapterProgress } from './progress.ts'
import { scanHttpAnswer, scanRequest, scanRequestArrival } from './requestScan.ts'
import { Scan } from './scan.ts'
import {
  beginJob,
  type Job,
  jobsOf,
  scanBackoffTimer,
  scanFailedCheck,
  scanHealthEvent,
  scanLauncher,
} from './schedulers.ts'
import { scanStatusMessage } from './statuses.ts'
import { CHANGING_REQUEST } from '#facts/records/cargo.ts'

type Rule = readonly [names: readonly string[] | RegExp, handler: Handler]

const PROGRESS_RECORDS = 256

/** An HTTP answer is named by its status code. */
const HTTP_ANSWER = /^\d{3}$/

/** Calls the handlers for a record's name. `column` has each record's name as an index into the string table. */
type Dispatch = (scan: Scan, column: Int32Array, ordinal: number) => void

export class Scanner {
  readonly scan: Scan
  private readonly offerScan: OfferScan
  /** The batch jobs that are not due yet, earliest first. */
  private readonly jobs: Job[]
  /** Ends the chapters that have reached their outcome. */
  private readonly progress: ChapterProgress
  private dispatch: ReturnType<typeof newDispatchers>
  private readonly checkpoints = new ReaderCheckpoints(this, isConstant)
  private failedChecksRead = 0
  recordsRead = 0

  constructor(trace: TraceStore, scenario: Scenario, history: History) {
    this.scan = new Scan(trace, scenario, history)
    this.offerScan = new OfferScan(this.scan)
    this.jobs = jobsOf(scenario)
    this.progress = new ChapterProgress(this.scan)
    this.dispatch = newDispatchers(this.offerScan)
  }

  /** Goes back to a record before an edit, to read on from there. False if the scan must start anew. */
  resume(trace: TraceStore, keptCount: number): boolean {
    if (!this.checkpoints.restore(trace, keptCount)) return false
    this.dispatch = newDispatchers(this.offerScan) // The edit has cut the string table too.
    this.progress.forgetSnapshotsAhead()
    return true
  }

  /** Reads the records that the trace has gained since the last call. */
  grow(onProgress?: OnProgress): void {
    const { scan, jobs, progress } = this
    const { trace, scenario } = scan
    if (this.recordsRead === trace.count) return
    progress.onTraceGrown(this.recordsRead)
    if (this.recordsRead === 0) {
      // In a scenario made from a real cluster's state, the agents start with their ids and tasks.
      const isImportedCluster = scenario.agents.some(({ agentId, tasks }) => agentId !== null || tasks.length > 0)
      createChapter(scan, 0, { kind: isImportedCluster ? 'import' : 'start', origin: 'start', subject: null })
    }
    const failedChecks = trace.series.get(failedChecksSeries())
    for (let ordinal = this.recordsRead; ordinal < trace.count; ordinal += 1) {
      // The scan refers to the history's tasks, so it can only go back to where the history can.
      if (ordinal % CHECKPOINT_RECORDS === 0 && hasHistoryCheckpoint(trace, ordinal)) {
        this.recordsRead = ordinal
        this.checkpoints.takeIfDue(ordinal)
      }
      if (ordinal % PROGRESS_RECORDS === 0) onProgress?.(ordinal, trace.count)
      progress.beforeRecord(ordinal)
      while (jobs[0] && jobs[0].dueMs <= scan.timeOf(ordinal)) beginJob(scan, jobs.shift() as Job, ordinal)
      this.readRecord(ordinal)
      for (
        ;
        failedChecks && (failedChecks.ordinals[this.failedChecksRead] ?? Infinity) <= ordinal;
        this.failedChecksRead += 1
      )
        scanFailedCheck(scan, ordinal, failedChecks, this.failedChecksRead)
      progress.afterRecord(ordinal)
    }
    this.recordsRead = trace.count
  }

  private readRecord(ordinal: number): void {
    const { scan } = this
    // The columns `link` and `to` have these meanings only in a `state` record.
    const { type: types, name: names, link: oldStates, to: newStates } = scan.trace
    switch (types[ordinal]) {
      case RECORD.sent:
        this.dispatch.sent(scan, names, ordinal)
        return scanMessageFault(scan, ordinal)
      case RECORD.delivered:
        return this.dispatch.arrival(scan, names, ordinal)
      case RECORD.lost:
        return scanLostMessage(scan, ordinal)
      case RECORD.state:
        this.dispatch.exitedState(scan, oldStates, ordinal)
        return this.dispatch.enteredState(scan, newStates, ordinal)
      case RECORD.timer:
        return this.dispatch.timer(scan, names, ordinal)
      case RECORD.allocation:
        return this.offerScan.onAllocation(ordinal)
      case RECORD.action:
        return scanAction(scan, ordinal)
    }
  }
}

/** What the scan never changes: a chapter's event, a task or an offer, a workload's history, the history, the scenario. */
function isConstant(object: object): boolean {
  return (
    'isSkippedByNext' in object ||
    'resources' in object ||
    'versions' in object ||
    'tasksOn' in object ||
    'seed' in object
  )
}

function newDispatchers(offerScan: OfferScan) {
  return {
    sent: dispatcherFor(sentMessageRules(offerScan)),
    arrival: dispatcherFor([
      [CHANGING_REQUEST, scanRequestArrival],
      [['updateWeights', 'updateQuota'], scanRoleChangeArrival],
    ]),
    enteredState: dispatcherFor(enteredStateRules(offerScan)),
    exitedState: dispatcherFor([[['matching'], scanLauncher]]), // Marathon's launcher
    timer: dispatcherFor([[['backoff'], scanBackoffTimer]]),
  }
}

function dispatcherFor(rules: readonly Rule[]): Dispatch {
  const rulesFor = (name: string) =>
    rules.filter(([names]) => (names instanceof RegExp ? names.test(name) : names.includes(name)))
  /** By the name's index in the trace's string table. */
  const handlersByName: (readonly Handler[])[] = []
  return (scan, column, ordinal) => {
    const nameIndex = column[ordinal] as number
    const handlers = (handlersByName[nameIndex] ??= rulesFor(scan.trace.text(nameIndex)).map(([, handler]) => handler))
    for (const handler of handlers) handler(scan, ordinal)
  }
}

function sentMessageRules(offerScan: OfferScan): readonly Rule[] {
  return [
    ...Object.entries(CLUSTER_MESSAGES).map(([name, handler]): Rule => [[name], handler]),
    [CHANGING_REQUEST, scanRequest],
    [HTTP_ANSWER, scanHttpAnswer],
    [['ResourceOffersMessage', 'OFFERS'], (_, ordinal) => offerScan.onOffers(ordinal)],
    [['DECLINE'], (_, ordinal) => offerScan.onDecline(ordinal)],
    [['ACCEPT'], (_, ordinal) => offerScan.onAccept(ordinal)],
    [['RescindResourceOfferMessage', 'RESCIND'], (_, ordinal) => offerScan.onRescind(ordinal)],
    [['RunTaskMessage', 'RunTaskGroupMessage', 'LAUNCH', 'LAUNCH_GROUP'], scanRunTask],
    [['StatusUpdateMessage', 'UPDATE', 'status_update_event'], scanStatusMessage],
    [['KILL', 'KillTaskMessage', 'SHUTDOWN', 'ShutdownExecutorMessage'], scanKill],
    [['SIGKILL'], handlerForProcessMessage('sigkill')],
    [['health_status_changed_event', 'failed_health_check_event'], scanHealthEvent],
    // Commands of the BCS framework go from its scheduler to the executor, to a daemon on the agent, to the process.
    [['MESSAGE', 'FrameworkToExecutorMessage'], scanFrameworkMessage],
    [['PUT /process/{id}/reload', 'PUT /process/{id}/restart'], scanDaemonCommand],
    [['POST /process'], scanHandOver],
    [['GET /process/{id}/status'], scanPoll],
    [['200'], scanPollAnswer],
    [['StartCmd'], handlerForProcessMessage('daemonStarts')],
    [['StopCmd'], handlerForProcessMessage('daemonStops')],
    [['ReloadCmd'], handlerForProcessMessage('daemonReloads')],
  ]
}

function handlerForProcessMessage(kind: TaskEventKind): Handler {
  return (scan, ordinal) => scanProcessEvent(scan, ordinal, scan.receiverOf(ordinal), kind)
}

/** By the state that one of the simulator's state machines enters. The comments name that machine. */
function enteredStateRules(offerScan: OfferScan): readonly Rule[] {
  return [
    [['leading'], scanMasterLeads], // the master
    [MASTER_VIEW_STATES, scanMasterView], // an agent or a framework in the master
    [['outstanding'], () => offerScan.onOfferCreated()], // an offer in the master
    [['abdicating'], scanAbdication], // Marathon
    [['matching'], scanLauncher], // Marathon's launcher for an app
    [['registering.pulling', 'registering.fetching'], scanExecutorPull], // an executor in its agent
    [['terminating.destroyed'], scanExecutorDestroyed], // an executor in its agent
    [['pulling', 'fetching'], scanContainerPull], // a container of a pod
    [['staging.downloading'], scanDownload], // a process in the BCS daemon
    [['gone'], scanProcessExit], // a BCS process
  ]
}
