/**
 * Reads each record of a trace once and dispatches it to the handler that sorts it into the Overview's chapters.
 * Handlers are found by the name of the message, state or timer, so most records are skipped without parsing their
 * bodies. A handler gets the record's index, `i`, and must not look at later records.
 */
import type { Scenario } from '#model/scenario/types.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { History } from '../../history/types.ts'
import { scanAction, scanAnswer, scanRequest, scanRequestArrival, scanInterceptedMessage } from './actions.ts'
import { CLUSTER_MESSAGES, CLUSTER_STATES, scanClusterState, scanLost, scanSetting } from './cluster.ts'
import type { TaskEventKind } from './eventKinds.ts'
import { Scan } from './scan.ts'
import { OfferScan } from './offers.ts'
import { ChapterProgress } from './progress.ts'
import { JobQueue, scanBackoff, scanHealth, scanLauncher } from './schedulers.ts'
import { StatusScan } from './statuses.ts'
import { scanNestedPull, scanPull, scanRunTask } from './tasks.ts'

type Handler = (i: number) => void
type Rule = readonly [names: readonly string[], handler: Handler]

/** Finds the handler for a name, cached by the name's index in the trace's string table. */
class HandlerTable {
  private readonly byName: ReadonlyMap<string, Handler>
  private readonly byStringIndex: (Handler | null)[] = []
  private readonly fallback: (name: string) => Handler | null

  constructor(rules: readonly Rule[], fallback: (name: string) => Handler | null = () => null) {
    this.byName = new Map(rules.flatMap(([names, handler]) => names.map((name) => [name, handler] as const)))
    this.fallback = fallback
  }

  at(trace: TraceStore, stringIndex: number): Handler | null {
    const known = this.byStringIndex[stringIndex]
    if (known !== undefined) return known
    const name = trace.text(stringIndex)
    return (this.byStringIndex[stringIndex] = this.byName.get(name) ?? this.fallback(name))
  }
}

function messageTable(scan: Scan, offers: OfferScan, statuses: StatusScan): HandlerTable {
  const toProcess = (kind: TaskEventKind) => (i: number) => statuses.addNote(i, scan.to(i), kind)
  const rules: readonly Rule[] = [
    ...Object.entries(CLUSTER_MESSAGES).map(([name, handler]): Rule => [[name], (i) => handler(scan, i)]),
    [['ResourceOffersMessage', 'OFFERS'], (i) => offers.onOffers(i)],
    [['DECLINE'], (i) => offers.onDecline(i)],
    [['ACCEPT'], (i) => offers.onAccept(i)],
    [['RescindResourceOfferMessage', 'RESCIND'], (i) => offers.onRescind(i)],
    [['RunTaskMessage', 'RunTaskGroupMessage', 'LAUNCH', 'LAUNCH_GROUP'], (i) => scanRunTask(scan, i)],
    [['StatusUpdateMessage', 'UPDATE', 'status_update_event'], (i) => statuses.onStatusMessage(i)],
    [['KILL', 'KillTaskMessage', 'SHUTDOWN', 'ShutdownExecutorMessage'], (i) => statuses.onKill(i)],
    [['health_status_changed_event', 'failed_health_check_event'], (i) => scanHealth(scan, i)],
    [['StartCmd'], toProcess('daemonStarts')],
    [['StopCmd'], toProcess('daemonStops')],
    [
      ['PUT /process/{id}/reload', 'PUT /process/{id}/restart'],
      (i) => statuses.addNote(i, scan.trace.member(i, 'id') ?? '', 'daemonAsked'),
    ],
    [['ReloadCmd'], toProcess('daemonReloads')],
    [['MESSAGE', 'FrameworkToExecutorMessage'], (i) => statuses.onCommand(i)],
    [['SIGKILL'], toProcess('sigkill')],
  ]
  const answer: Handler = (i) => {
    if (scan.to(i) === 'client') scanAnswer(scan, i)
  }
  const request: Handler = (i) => {
    if (scan.from(i) === 'client') scanRequest(scan, i)
  }
  // An HTTP answer is named by its status code.
  return new HandlerTable(rules, (name) => (/^\d{3}$/.test(name) ? answer : isRequest(name) ? request : null))
}

function isRequest(name: string): boolean {
  return /^(?:POST|PUT|PATCH|DELETE) /.test(name)
}

/** Handlers of `state` records by the new state. */
function stateTable(scan: Scan, offers: OfferScan, statuses: StatusScan): HandlerTable {
  const cluster: Handler = (i) => {
    const isExit = scan.name(i) === 'run' && scan.from(i).startsWith('process:')
    if (isExit) statuses.addNote(i, scan.from(i), 'processExits')
    else scanClusterState(scan, i)
  }
  return new HandlerTable([
    [CLUSTER_STATES, cluster],
    [['outstanding'], () => offers.onOfferCreated()],
    [['matching'], (i) => scanLauncher(scan, i)],
    [['staging.downloading'], (i) => statuses.addNote(i, scan.from(i).replace(/^.*\//, ''), 'download')],
    [['terminating.destroyed'], (i) => statuses.onExecutorDestroyed(i)],
    [['registering.pulling', 'registering.fetching'], (i) => scanPull(scan, i)],
    [['pulling', 'fetching'], (i) => scanNestedPull(scan, i)],
  ])
}

export class Scanner {
  readonly scan: Scan
  private readonly offers: OfferScan
  private readonly statuses: StatusScan
  private readonly jobs: JobQueue
  private readonly progress: ChapterProgress
  private readonly messages: HandlerTable
  private readonly arrivals: HandlerTable
  private readonly enteredStates: HandlerTable
  private readonly exitedStates: HandlerTable
  private readonly timers: HandlerTable
  private recordsRead = 0

  constructor(trace: TraceStore, scenario: Scenario, history: History) {
    const scan = new Scan(trace, scenario, history)
    this.scan = scan
    this.offers = new OfferScan(scan)
    this.statuses = new StatusScan(scan)
    this.jobs = new JobQueue(scan)
    this.progress = new ChapterProgress(scan)
    this.messages = messageTable(scan, this.offers, this.statuses)
    this.arrivals = new HandlerTable([[['updateWeights', 'updateQuota'], (i) => scanSetting(scan, i)]], (name) =>
      isRequest(name) ? (i) => scanRequestArrival(scan, i) : null,
    )
    this.enteredStates = stateTable(scan, this.offers, this.statuses)
    this.exitedStates = new HandlerTable([[['matching'], (i) => scanLauncher(scan, i)]])
    this.timers = new HandlerTable([[['backoff'], (i) => scanBackoff(scan, i)]])
  }

  grow(): void {
    const { scan, jobs, progress } = this
    const { trace, scenario } = scan
    if (this.recordsRead === trace.count) return
    progress.resume(this.recordsRead)
    if (this.recordsRead === 0) {
      const isImport = scenario.agents.some(({ agentId, tasks }) => agentId !== null || tasks.length > 0)
      scan.openChapter(0, { kind: isImport ? 'import' : 'start', origin: 'start', subject: null })
    }
    for (let i = this.recordsRead; i < trace.count; i += 1) {
      progress.beforeRecord(i)
      if ((trace.at[i] as number) >= jobs.nextMs) jobs.release(i)
      this.dispatch(trace, i)
      progress.afterRecord(i)
    }
    this.recordsRead = trace.count
  }

  private dispatch(trace: TraceStore, i: number): void {
    const type = trace.type[i]
    if (type === RECORD.sent) {
      this.messages.at(trace, trace.name[i] as number)?.(i)
      if (this.scan.messageFaults.length > 0) scanInterceptedMessage(this.scan, i)
    } else if (type === RECORD.delivered) this.arrivals.at(trace, trace.name[i] as number)?.(i)
    else if (type === RECORD.state) {
      this.exitedStates.at(trace, trace.link[i] as number)?.(i)
      this.enteredStates.at(trace, trace.to[i] as number)?.(i)
    } else if (type === RECORD.timer) this.timers.at(trace, trace.name[i] as number)?.(i)
    else if (type === RECORD.allocation) this.offers.onAllocation(i)
    else if (type === RECORD.action) scanAction(this.scan, i)
    else if (type === RECORD.lost) scanLost(this.scan, i)
  }
}
