/**
 * Sorts the trace records about the master, agents and frameworks into the Overview's chapters. An event goes to the
 * chapter of the newest action on its subject: "agent-1 is unreachable" goes to "Crash agent-1". Without such an action
 * it goes to the first chapter, or opens its own. `i` is the index of the trace record being read.
 */
import { pushTo } from '#base/collections.ts'
import { fieldOf, listOf } from '#base/json.ts'
import { stepAt } from '../../history/steps.ts'
import { hasEnded } from '../facts.ts'
import { linkKey } from './actions.ts'
import { type ClusterEventKind, isKind } from './eventKinds.ts'
import type { Scan } from './scan.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { baseComponentOf } from '#model/roles.ts'
import type { ChapterLog } from './types.ts'

/** Agents and frameworks that start within this time belong to the start of the cluster. */
const START_MS = 2500
/** Later ones share a chapter if they join within this time. */
const TOGETHER_MS = 1000

/** Whether the cluster is still starting: nothing else has happened yet. */
export function isClusterStarting(scan: Scan, i: number): boolean {
  return scan.timeOf(i) <= START_MS || scan.chapters.every(({ origin }) => origin === 'start' || origin === 'idle')
}

function addClusterEvent(
  scan: Scan,
  chapter: ChapterLog | null,
  i: number,
  kind: ClusterEventKind,
  subject: string,
): void {
  if (!chapter) return
  const messages = scan.trace.typeOf(i) === 'sent' ? [i] : []
  const isBackground = chapter.origin === 'start' && scan.lastAction !== null && kind === 'suppress'
  scan.addEvent(chapter, { at: i, kind, messages, subject }, isBackground)
  scan.lastActiveChapter = chapter
  if (messages.length > 0) scan.clusterMessages.set(i, chapter)
}

function firstChapter(scan: Scan): ChapterLog {
  return scan.chapters[0] as ChapterLog
}

function openJoinOrLeave(scan: Scan, i: number, origin: 'join' | 'leave', key: string): ChapterLog {
  const last = scan.chapterAbout.get(origin)
  const isShared = origin === 'join' && last !== undefined && scan.timeOf(i) - scan.timeOf(last.first) <= TOGETHER_MS
  const subject = key.slice(key.indexOf(':') + 1)
  const chapter = isShared
    ? last
    : scan.openChapter(i, { kind: origin === 'join' ? 'other' : 'fault', origin, subject })
  scan.chapterAbout.set(origin, chapter).set(key, chapter)
  return chapter
}

/** The chapter of a registration. */
export function chapterForRegistration(scan: Scan, i: number, key: string): ChapterLog {
  const id = key.slice(key.indexOf(':') + 1)
  const spec = key.startsWith('agent:') ? scan.agents.get(id) : scan.frameworks.get(id)
  const candidate = scan.newestChapterAbout(key, 'master')
  // An earlier restart of the master is not why a new component registers.
  if (candidate && scan.timeOf(candidate.first) >= (spec?.startAtMs ?? 0)) return candidate
  if (scan.timeOf(i) <= START_MS) return candidate ?? firstChapter(scan)
  const startsWithCluster = spec !== undefined && spec.startAtMs <= START_MS
  return startsWithCluster && (isClusterStarting(scan, i) || firstChapter(scan).kind === 'import')
    ? firstChapter(scan)
    : openJoinOrLeave(scan, i, 'join', key)
}

/** The chapter that got an event at this very moment. */
export function chapterActiveNow(scan: Scan, i: number): ChapterLog | null {
  const chapter = scan.lastActiveChapter
  return chapter && scan.idleMs(chapter, i) === 0 ? chapter : null
}

const AGENT_STATES: Readonly<Record<string, ClusterEventKind>> = {
  'registered.disconnected': 'agentDisconnected',
  'registered.connected.active': 'agentBack',
  'registered.connected.deactivated': 'agentDeactivated',
  'registered.connected.draining': 'agentDraining',
  'registered.connected.drained': 'agentDrained',
  unreachable: 'agentUnreachable',
  gone: 'agentGone',
  removed: 'agentRemoved',
}
const FRAMEWORK_STATES: Readonly<Record<string, ClusterEventKind>> = {
  disconnected: 'frameworkDisconnected',
  'connected.active': 'frameworkBack',
  completed: 'frameworkRemoved',
}
export const CLUSTER_STATES = [...Object.keys(AGENT_STATES), ...Object.keys(FRAMEWORK_STATES), 'leading', 'abdicating']

function scanAgentState(scan: Scan, i: number, agent: string, before: string): void {
  const kind = AGENT_STATES[scan.to(i)]
  if (kind === undefined || before === 'registering' || before === 'unknown') return
  const key = `agent:${agent}`
  const fault = scan.newestChapterAbout(key, 'master')
  if (!isKind(kind, 'agentBack', 'agentDeactivated', 'agentDraining', 'agentDrained'))
    return addClusterEvent(scan, fault ?? openJoinOrLeave(scan, i, 'leave', key), i, kind, agent)
  // An agent that returns is in the state that its operator had left it in.
  if (!before.startsWith('registered.connected')) {
    if (fault) scan.chapterAbout.set('returned', fault)
    return addClusterEvent(scan, fault, i, 'agentBack', agent)
  }
  addClusterEvent(
    scan,
    scan.newestChapterAbout(`operator:${agent}`) ?? fault,
    i,
    kind === 'agentBack' ? 'agentActive' : kind,
    agent,
  )
}

function scanFrameworkState(scan: Scan, i: number, framework: string, before: string): void {
  const kind = FRAMEWORK_STATES[scan.to(i)]
  const key = `framework:${framework}`
  if (kind === 'frameworkBack')
    return addClusterEvent(
      scan,
      before === 'absent' ? null : scan.newestChapterAbout(key, 'master'),
      i,
      kind,
      framework,
    )
  if (kind === undefined) return
  const candidate = scan.newestChapterAbout(key, 'master')
  const isCause = candidate !== null && (candidate.kind !== 'other' || candidate.action?.do === 'call')
  addClusterEvent(scan, isCause ? candidate : openJoinOrLeave(scan, i, 'leave', key), i, kind, framework)
}

export function scanClusterState(scan: Scan, i: number): void {
  const machine = scan.from(i)
  if (scan.to(i) === 'abdicating')
    return addClusterEvent(scan, scan.newestChapterAbout('master'), i, 'abdicates', baseComponentOf(machine))
  if (!machine.startsWith('master')) return
  if (machine === 'master') return addClusterEvent(scan, scan.newestChapterAbout('master'), i, 'masterLeads', 'master')
  const [, kind, name] = /^master\/(agent|framework):([^~]+)/.exec(machine) ?? []
  if (name === undefined) return
  const before = scan.trace.text(scan.trace.link[i] as number)
  if (kind === 'agent') scanAgentState(scan, i, name, before)
  else scanFrameworkState(scan, i, scan.history.frameworkWithName(name), before)
}

type Handler = (scan: Scan, i: number) => void

function fromAgent(kind: ClusterEventKind): Handler {
  return (scan, i) =>
    addClusterEvent(scan, chapterForRegistration(scan, i, `agent:${scan.from(i)}`), i, kind, scan.from(i))
}

function toAgent(kind: ClusterEventKind, key: 'agent' | 'operator'): Handler {
  return (scan, i) => addClusterEvent(scan, scan.newestChapterAbout(`${key}:${scan.to(i)}`), i, kind, scan.to(i))
}

/** A message that follows at once from the newest event, such as the news of a lost agent. */
function immediateFollowUp(kind: ClusterEventKind): Handler {
  return (scan, i) => addClusterEvent(scan, chapterActiveNow(scan, i), i, kind, baseComponentOf(scan.to(i)))
}

/** A call that schedulers also make by themselves; it is shown if an action asked for it, or during the start. */
function schedulerCall(kind: ClusterEventKind, isShownDuringStart = false): Handler {
  return (scan, i) => {
    const framework = baseComponentOf(scan.from(i))
    const candidate = scan.causingChapter(i)
    const name = candidate?.action?.do
    const isAfterRepair = kind === 'reconcile' && name !== undefined && TRAITS[name].kind === 'recovery'
    const chapter = (name === kind && kind !== 'request') || name === 'call' || isAfterRepair ? candidate : null
    addClusterEvent(
      scan,
      chapter ?? (isShownDuringStart && isClusterStarting(scan, i) ? firstChapter(scan) : null),
      i,
      kind,
      framework,
    )
  }
}

function inverseAnswer(kind: ClusterEventKind): Handler {
  return (scan, i) => addClusterEvent(scan, scan.causingChapter(i), i, kind, baseComponentOf(scan.from(i)))
}

const inverseOffer: Handler = (scan, i) => {
  const chapter = scan.chapters.findLast(({ action }) => action?.do === 'scheduleMaintenance')
  addClusterEvent(scan, chapter ?? null, i, 'inverseOffer', baseComponentOf(scan.to(i)))
}

const subscribe: Handler = (scan, i) => {
  if (scan.to(i) !== 'master') return
  const framework = baseComponentOf(scan.from(i))

  addClusterEvent(scan, chapterForRegistration(scan, i, `framework:${framework}`), i, 'subscribe', framework)
}

const teardown: Handler = (scan, i) => {
  const framework = baseComponentOf(scan.from(i))
  const key = `framework:${framework}`
  const candidate = scan.causingChapter(i)
  const isCause = candidate?.action?.do === 'teardown' || candidate?.action?.do === 'call'
  addClusterEvent(scan, isCause ? candidate : openJoinOrLeave(scan, i, 'leave', key), i, 'teardown', framework)
}

const frameworkError: Handler = (scan, i) => {
  const framework = baseComponentOf(scan.to(i))
  if (scan.from(i) === 'master')
    addClusterEvent(scan, chapterForRegistration(scan, i, `framework:${framework}`), i, 'frameworkError', framework)
}

const revive = schedulerCall('revive')
const suppress = schedulerCall('suppress', true)

/** Handlers of `sent` records by the name of the message. */
export const CLUSTER_MESSAGES: Readonly<Record<string, Handler>> = {
  'GET /v2/info': (scan, i) =>
    addClusterEvent(
      scan,
      isClusterStarting(scan, i) ? firstChapter(scan) : null,
      i,
      'find',
      baseComponentOf(scan.to(i)),
    ),
  RegisterSlaveMessage: fromAgent('register'),
  ReregisterSlaveMessage: fromAgent('reregister'),
  UnregisterSlaveMessage: (scan, i) => {
    pushTo(scan.unregistered, scan.from(i), i)
    fromAgent('unregister')(scan, i)
  },
  ShutdownMessage: toAgent('shutdown', 'agent'),
  DrainSlaveMessage: toAgent('drain', 'operator'),
  ApplyOperationMessage: (scan, i) => {
    const order = scan.newestChapterAbout(`operator:${scan.to(i)}`)?.action?.do
    if (order === 'reserve' || order === 'unreserve') toAgent('operation', 'operator')(scan, i)
  },
  LostSlaveMessage: immediateFollowUp('agentLost'),
  FAILURE: (scan, i) => {
    if (scan.trace.member(i, 'executorId') === undefined) immediateFollowUp('agentLost')(scan, i)
  },
  SUBSCRIBE: subscribe,
  TEARDOWN: teardown,
  FrameworkErrorMessage: frameworkError,
  ERROR: frameworkError,
  RECONCILE: schedulerCall('reconcile'),
  REVIVE: (scan, i) => {
    pushTo(scan.revives, baseComponentOf(scan.from(i)), i)
    revive(scan, i)
  },
  REQUEST: schedulerCall('request', true),
  SUPPRESS: suppress,
  UPDATE_FRAMEWORK: (scan, i) => {
    if (listOf(scan.trace.body(i), 'suppressedRoles').length === 0)
      pushTo(scan.revives, baseComponentOf(scan.from(i)), i)
    else if (isClusterStarting(scan, i)) suppress(scan, i)
  },
  InverseOffersMessage: inverseOffer,
  INVERSE_OFFERS: inverseOffer,
  ACCEPT_INVERSE_OFFERS: inverseAnswer('inverseAccept'),
  DECLINE_INVERSE_OFFERS: inverseAnswer('inverseDecline'),
}

/** A weight or a quota has reached the allocator. */
export function scanSetting(scan: Scan, i: number): void {
  const chapter = scan.causingChapter(i)
  if (chapter && chapter === scan.newestChapterAbout('allocator')) scan.addEvent(chapter, { at: i, kind: 'applied' })
}

function probeKind({ trace }: Scan, sent: number): ClusterEventKind {
  return String(fieldOf(trace.body(sent), 'check')).includes('/readiness:') ? 'readinessProbe' : 'probe'
}

/** A message that a cut link swallows, or a ping that finds no agent. */
export function scanLost(scan: Scan, i: number): void {
  const sent = scan.trace.link[i] as number
  const [from, to] = [scan.from(i), scan.to(i)]
  const isPing = from.startsWith('observer:') || to.startsWith('observer:')
  const agent = (from.startsWith('observer:') ? from : to).slice('observer:'.length)
  // Health checks go to a task, whose id names no agent.
  const host = to.startsWith('task:')
    ? scan.history.tasksWithId(to.slice('task:'.length), i).findLast((task) => !hasEnded(task, i))?.agent
    : to
  const chapter = isPing
    ? scan.newestChapterAbout(`agent:${agent}`)
    : scan.newestChapterAbout(linkKey(scan, [from, host ?? to]))
  // The master sends one more ping in the instant in which it gives up, and does not count that one.
  if (isPing && stepAt(scan.history.component(agent)?.steps ?? [], i)?.states.includes('unreachable')) return
  // Registrations have rows of their own.
  if (chapter?.kind !== 'fault' || /^(?:Reregister|Register)Slave|^SUBSCRIBE$/.test(scan.name(i))) return
  const kind = isPing ? 'ping' : host === to ? 'lost' : probeKind(scan, sent)
  scan.addEvent(chapter, {
    at: i,
    kind,
    messages: [sent],
    subject: isPing ? agent : host === to ? scan.name(i) : (host ?? ''),
  })
}
