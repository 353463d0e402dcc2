/** Events of the master, agents and frameworks. Each goes to the chapter of the newest action on its subject. */
import { pushTo } from '#base/collections.ts'
import { fieldOf, listOf } from '#base/json.ts'
import { hasEnded } from '../facts.ts'
import { linkKey } from './actions.ts'
import { type ClusterEventKind, isKind } from './eventKinds.ts'
import type { Ledger } from './ledger.ts'
import { baseComponentOf } from '#model/roles.ts'
import type { ChapterLog } from './types.ts'

/** Agents and frameworks that start within this time belong to the start of the cluster. */
const START_MS = 2500
/** Later ones share a chapter if they join within this time. */
const TOGETHER_MS = 1000

/** Whether the cluster is still starting: nothing else has happened yet. */
export function isStarting(ledger: Ledger, i: number): boolean {
  return ledger.ms(i) <= START_MS || ledger.chapters.every(({ origin }) => origin === 'start' || origin === 'idle')
}

function note(ledger: Ledger, chapter: ChapterLog | null, i: number, kind: ClusterEventKind, subject: string): void {
  if (!chapter) return
  const messages = ledger.trace.typeOf(i) === 'sent' ? [i] : []
  const isBackground = chapter.origin === 'start' && ledger.lastAction !== null && kind === 'suppress'
  ledger.add(chapter, { at: i, kind, messages, subject }, isBackground)
  ledger.lastNoted = chapter
  if (messages.length > 0) ledger.noted.set(i, chapter)
}

function startOf(ledger: Ledger): ChapterLog {
  return ledger.chapters[0] as ChapterLog
}

function own(ledger: Ledger, i: number, origin: 'join' | 'leave', key: string): ChapterLog {
  const last = ledger.watchers.get(origin)
  const isShared = origin === 'join' && last !== undefined && ledger.ms(i) - ledger.ms(last.first) <= TOGETHER_MS
  const subject = key.slice(key.indexOf(':') + 1)
  const chapter = isShared ? last : ledger.open(i, { kind: origin === 'join' ? 'other' : 'fault', origin, subject })
  ledger.watchers.set(origin, chapter).set(key, chapter)
  return chapter
}

/** The chapter of a registration. */
export function joined(ledger: Ledger, i: number, key: string): ChapterLog {
  const id = key.slice(key.indexOf(':') + 1)
  const spec = key.startsWith('agent:') ? ledger.agents.get(id) : ledger.frameworks.get(id)
  const watcher = ledger.watcher(key, 'master')
  // An earlier restart of the master is not why a new component registers.
  if (watcher && ledger.ms(watcher.first) >= (spec?.startAtMs ?? 0)) return watcher
  if (ledger.ms(i) <= START_MS) return watcher ?? startOf(ledger)
  const isEarly = spec !== undefined && spec.startAtMs <= START_MS
  return isEarly && (isStarting(ledger, i) || startOf(ledger).kind === 'import')
    ? startOf(ledger)
    : own(ledger, i, 'join', key)
}

/** The chapter that got an event at this very moment. */
export function justNoted(ledger: Ledger, i: number): ChapterLog | null {
  const chapter = ledger.lastNoted
  return chapter && ledger.idleMs(chapter, i) === 0 ? chapter : null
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
export const CLUSTER_STATES = [...Object.keys(AGENT_STATES), ...Object.keys(FRAMEWORK_STATES), 'leading']

function scanAgentState(ledger: Ledger, i: number, agent: string, before: string): void {
  const kind = AGENT_STATES[ledger.to(i)]
  if (kind === undefined || before === 'registering' || before === 'unknown') return
  const key = `agent:${agent}`
  const fault = ledger.watcher(key, 'master')
  if (!isKind(kind, 'agentBack', 'agentDeactivated', 'agentDraining', 'agentDrained'))
    return note(ledger, fault ?? own(ledger, i, 'leave', key), i, kind, agent)
  // An agent that returns is in the state that its operator had left it in.
  if (!before.startsWith('registered.connected')) {
    if (fault) ledger.watchers.set('returned', fault)
    return note(ledger, fault, i, 'agentBack', agent)
  }
  note(ledger, ledger.watcher(`operator:${agent}`) ?? fault, i, kind === 'agentBack' ? 'agentActive' : kind, agent)
}

function scanFrameworkState(ledger: Ledger, i: number, framework: string, before: string): void {
  const kind = FRAMEWORK_STATES[ledger.to(i)]
  const key = `framework:${framework}`
  if (kind === 'frameworkBack')
    return note(ledger, before === 'absent' ? null : ledger.watcher(key, 'master'), i, kind, framework)
  if (kind === undefined) return
  const watcher = ledger.watcher(key, 'master')
  const isCause = watcher !== null && (watcher.kind !== 'other' || watcher.action?.do === 'call')
  note(ledger, isCause ? watcher : own(ledger, i, 'leave', key), i, kind, framework)
}

export function scanClusterState(ledger: Ledger, i: number): void {
  const machine = ledger.from(i)
  if (!machine.startsWith('master')) return
  if (machine === 'master') return note(ledger, ledger.watcher('master'), i, 'masterLeads', 'master')
  const [, kind, name] = /^master\/(agent|framework):([^~]+)/.exec(machine) ?? []
  if (name === undefined) return
  const before = ledger.trace.text(ledger.trace.link[i] as number)
  if (kind === 'agent') scanAgentState(ledger, i, name, before)
  else scanFrameworkState(ledger, i, ledger.idOf(name), before)
}

type Handler = (ledger: Ledger, i: number) => void

function fromAgent(kind: ClusterEventKind): Handler {
  return (ledger, i) => note(ledger, joined(ledger, i, `agent:${ledger.from(i)}`), i, kind, ledger.from(i))
}

function toAgent(kind: ClusterEventKind, key: 'agent' | 'operator'): Handler {
  return (ledger, i) => note(ledger, ledger.watcher(`${key}:${ledger.to(i)}`), i, kind, ledger.to(i))
}

/** A message that follows at once from the newest event, such as the news of a lost agent. */
function atOnce(kind: ClusterEventKind): Handler {
  return (ledger, i) => note(ledger, justNoted(ledger, i), i, kind, baseComponentOf(ledger.to(i)))
}

/** A call that schedulers also make by themselves; it is shown if an action asked for it, or during the start. */
function call(kind: ClusterEventKind, actions: RegExp, isInStart = false): Handler {
  return (ledger, i) => {
    const framework = baseComponentOf(ledger.from(i))
    const watcher = ledger.causeOf(i)
    const chapter = actions.test(watcher?.action?.do ?? '') ? watcher : null
    note(ledger, chapter ?? (isInStart && isStarting(ledger, i) ? startOf(ledger) : null), i, kind, framework)
  }
}

function inverseAnswer(kind: ClusterEventKind): Handler {
  return (ledger, i) => note(ledger, ledger.causeOf(i), i, kind, baseComponentOf(ledger.from(i)))
}

const inverseOffer: Handler = (ledger, i) => {
  const chapter = ledger.chapters.findLast(({ action }) => action?.do === 'scheduleMaintenance')
  note(ledger, chapter ?? null, i, 'inverseOffer', baseComponentOf(ledger.to(i)))
}

const subscribe: Handler = (ledger, i) => {
  if (ledger.to(i) !== 'master') return
  const framework = baseComponentOf(ledger.from(i))
  if (ledger.frameworks.get(framework)?.kind === 'external')
    ledger.namesById.set(framework, String(fieldOf(fieldOf(ledger.trace.body(i), 'frameworkInfo'), 'name')))
  note(ledger, joined(ledger, i, `framework:${framework}`), i, 'subscribe', framework)
}

const teardown: Handler = (ledger, i) => {
  const framework = baseComponentOf(ledger.from(i))
  const key = `framework:${framework}`
  const watcher = ledger.causeOf(i)
  const isCause = watcher?.action?.do === 'teardown' || watcher?.action?.do === 'call'
  note(ledger, isCause ? watcher : own(ledger, i, 'leave', key), i, 'teardown', framework)
}

const frameworkError: Handler = (ledger, i) => {
  const framework = baseComponentOf(ledger.to(i))
  if (ledger.from(i) === 'master')
    note(ledger, joined(ledger, i, `framework:${framework}`), i, 'frameworkError', framework)
}

const revive = call('revive', /^(?:revive|call)$/)
const suppress = call('suppress', /^(?:suppress|call)$/, true)

/** Handlers of `sent` records by the name of the message. */
export const CLUSTER_MESSAGES: Readonly<Record<string, Handler>> = {
  'GET /v2/info': (ledger, i) =>
    note(ledger, isStarting(ledger, i) ? startOf(ledger) : null, i, 'find', baseComponentOf(ledger.to(i))),
  RegisterSlaveMessage: fromAgent('register'),
  ReregisterSlaveMessage: fromAgent('reregister'),
  UnregisterSlaveMessage: (ledger, i) => {
    pushTo(ledger.unregistered, ledger.from(i), i)
    fromAgent('unregister')(ledger, i)
  },
  ShutdownMessage: toAgent('shutdown', 'agent'),
  DrainSlaveMessage: toAgent('drain', 'operator'),
  ApplyOperationMessage: (ledger, i) => {
    if (/^(?:un)?reserve$/.test(ledger.watcher(`operator:${ledger.to(i)}`)?.action?.do ?? ''))
      toAgent('operation', 'operator')(ledger, i)
  },
  LostSlaveMessage: atOnce('agentLost'),
  FAILURE: (ledger, i) => {
    if (ledger.trace.member(i, 'executorId') === undefined) atOnce('agentLost')(ledger, i)
  },
  SUBSCRIBE: subscribe,
  TEARDOWN: teardown,
  FrameworkErrorMessage: frameworkError,
  ERROR: frameworkError,
  RECONCILE: call('reconcile', /^(?:reconcile|restart|heal|call)/),
  REVIVE: (ledger, i) => {
    pushTo(ledger.revives, baseComponentOf(ledger.from(i)), i)
    revive(ledger, i)
  },
  REQUEST: call('request', /^call$/, true),
  SUPPRESS: suppress,
  UPDATE_FRAMEWORK: (ledger, i) => {
    if (listOf(ledger.trace.body(i), 'suppressedRoles').length === 0)
      pushTo(ledger.revives, baseComponentOf(ledger.from(i)), i)
    else if (isStarting(ledger, i)) suppress(ledger, i)
  },
  InverseOffersMessage: inverseOffer,
  INVERSE_OFFERS: inverseOffer,
  ACCEPT_INVERSE_OFFERS: inverseAnswer('inverseAccept'),
  DECLINE_INVERSE_OFFERS: inverseAnswer('inverseDecline'),
}

/** A weight or a quota has reached the allocator. */
export function scanSetting(ledger: Ledger, i: number): void {
  const chapter = ledger.causeOf(i)
  if (chapter && chapter === ledger.watcher('allocator')) ledger.add(chapter, { at: i, kind: 'applied' })
}

function probeKind({ trace }: Ledger, sent: number): ClusterEventKind {
  return String(fieldOf(trace.body(sent), 'check')).includes('/readiness:') ? 'readinessProbe' : 'probe'
}

/** A message that a cut link swallows, or a ping that finds no agent. */
export function scanLost(ledger: Ledger, i: number): void {
  const sent = ledger.trace.link[i] as number
  const [from, to] = [ledger.from(i), ledger.to(i)]
  const isPing = from.startsWith('observer:') || to.startsWith('observer:')
  const agent = (from.startsWith('observer:') ? from : to).slice('observer:'.length)
  // Health checks go to a task, whose id names no agent.
  const host = to.startsWith('task:')
    ? ledger.tasks.get(to.slice('task:'.length))?.findLast((task) => !hasEnded(task, i))?.agent
    : to
  const chapter = isPing ? ledger.watcher(`agent:${agent}`) : ledger.watcher(linkKey(ledger, [from, host ?? to]))
  // Registrations have rows of their own.
  if (chapter?.kind !== 'fault' || /^(?:Reregister|Register)Slave|^SUBSCRIBE$/.test(ledger.name(i))) return
  const kind = isPing ? 'ping' : host === to ? 'lost' : probeKind(ledger, sent)
  ledger.add(chapter, {
    at: i,
    kind,
    messages: [sent],
    subject: isPing ? agent : host === to ? ledger.name(i) : (host ?? ''),
  })
}
