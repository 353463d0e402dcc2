/** This run's names for the placeholders of an explanation, and for the ids that Mesos assigns. */
import { asText, memberAt } from '#base/json.ts'
import type { Params, Words } from '#content/locales/words.ts'
import { agentOf, baseComponentOf } from '#model/roles.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { appNamesIn } from '#model/trace/messageParts.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { isPartOfAgent, type TraceParticipant } from '#facts/records/participants.ts'
import { frameworkName, shortTaskId, stateText } from '#narration/text/names.ts'
import { findOffer } from '#facts/trace/offers.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import type { Facts } from './facts.ts'
import { acknowledgedState } from '../diagram/statusUpdates.ts'
import { workFinishedBy, workMs } from '../diagram/work.ts'

const knownIds = memoizePerTrace(() => ({
  names: new Map<string, string>(),
  /** By agent name: the newest id read so far. */
  newestIds: new Map<string, string>(),
  /** By agent id: when its agent first registered under a newer one. */
  replacedAtMs: new Map<string, number>(),
  nextRecord: 0,
}))

/** Reads the calls that add frameworks and agents to the allocator, for as long as `isNeeded` holds. */
function readIds(trace: TraceStore, isNeeded: (known: ReturnType<typeof knownIds>) => boolean) {
  const known = knownIds(trace)
  for (; known.nextRecord < trace.count && isNeeded(known); known.nextRecord += 1) {
    const call = trace.type[known.nextRecord] === RECORD.sent && trace.nameAt(known.nextRecord)
    if (call !== 'addSlave' && call !== 'addFramework') continue
    const body = trace.body(known.nextRecord)
    const textAt = (...path: string[]): string => asText(memberAt(body, path)) ?? ''
    const [id, agent] = [textAt('slaveInfo', 'id'), textAt('agent')]
    if (call === 'addFramework') known.names.set(textAt('frameworkId'), frameworkName(textAt('frameworkInfo', 'name')))
    else if (!known.names.has(id)) {
      const formerId = known.newestIds.get(agent)
      if (formerId) known.replacedAtMs.set(formerId, trace.at[known.nextRecord] as number)
      known.newestIds.set(agent, id)
      known.names.set(id, agent)
    }
  }
  return known
}

/** The name of a framework or agent. */
export function nameOfId(trace: TraceStore, id: string): string | undefined {
  return id === '' ? undefined : readIds(trace, ({ names }) => !names.has(id)).names.get(id)
}

/** Whether a message about an agent, such as “agent lost”, names an id that the agent has replaced by then. */
function namesFormerId({ run, record, ends, text }: Facts): boolean {
  const id = text('slaveId') || text('agentId')
  const isAboutAgent = !text('taskId') && !text('resources') && !ends.some(hostOf)
  if (id === '' || !isAboutAgent) return false
  const atMs = run.timeOf(record)
  const { replacedAtMs } = readIds(run.trace, ({ nextRecord }) => run.timeOf(nextRecord) <= atMs)
  return (replacedAtMs.get(id) ?? Infinity) <= atMs
}

/** The program that a component is part of, as it is called within a sentence. */
export function programName(words: Words, { program, role, framework }: TraceParticipant): string {
  const { t } = words.with('stepCaption')
  if (framework !== null) return frameworkName(framework)
  if (role === 'agent' || role === 'updates') return program
  if (role === 'task' || role === 'process') return t('some.task')
  return t(`some.${program as 'client' | 'master' | 'executor' | 'daemon' | 'registry'}`)
}

function schedulerName({ run, ends, text }: Facts): string | undefined {
  const [framework] = ends.flatMap((end) => end.framework ?? (end.kind === 'framework' ? end.key : []))
  return framework ? frameworkName(baseComponentOf(framework)) : nameOfId(run.trace, text('frameworkId'))
}

function hostOf(end: TraceParticipant): string | null {
  if (isPartOfAgent(end)) return end.program
  return end.role === 'observer' ? end.component.slice('observer:'.length) : agentOf(end.component)
}

function agentNames({ run: { trace }, ends, all, text }: Facts): readonly unknown[] {
  const hosts = ends.flatMap((end) => hostOf(end) ?? [])
  const named = hosts.length > 0 ? hosts : (all('agent') ?? all('hostname'))
  if (named) return named
  const offer = findOffer(trace, text('offerId') || text('offerIds'))
  if (offer) return [offer.agent]
  return (all('slaveId') ?? all('agentId') ?? []).flatMap((id) => nameOfId(trace, String(id)) ?? [])
}

function taskIds({ ends, all }: Facts): readonly unknown[] {
  const process = ends.find(({ role }) => role === 'task' || role === 'process')
  if (process) return [process.component.slice(process.role.length + 1)]
  return all(ends.some(({ role }) => role === 'daemon') ? 'id' : 'taskId') ?? []
}

function appName({ run, record, ends }: Facts): string | undefined {
  if (!run.isSent(record) || !ends.some(({ role }) => role === 'client')) return undefined
  const [name] = appNamesIn(run.trace, record)
  if (name === undefined) return undefined
  const lacksSlash = run.trace.nameAt(record).includes('/v2/') && !name.startsWith('/')
  return maskCredentials(lacksSlash ? `/${name}` : name)
}

/** The time for which a timer was set, or that of the whole pull that it waited for. */
export function timerSpanMs({ run, record }: Facts): number {
  if (run.trace.timerEventOf(record) === 'armed') return (run.trace.due[record] as number) - run.timeOf(record)
  if (workFinishedBy(run, record)) return workMs(run, record)
  const { trace } = run
  if (trace.timerEventOf(record) === 'fired') return run.timeOf(record) - (trace.at[run.causeOf(record)] ?? 0)
  // A cancellation does not point to the record that set the timer.
  let armed = record - 1
  const isSameTimer = (i: number): boolean =>
    trace.type[i] === RECORD.timer && trace.name[i] === trace.name[record] && trace.from[i] === trace.from[record]
  while (armed > 0 && !isSameTimer(armed)) armed -= 1
  return (trace.due[armed] as number) - run.timeOf(armed)
}

/** A message may name something that does not exist, such as an unknown offer. It is then called by its kind. */
export function placeholdersOf(words: Words, facts: Facts): Params {
  const { t } = words.with('stepCaption')
  const { run, record, text } = facts
  const isFormerId = namesFormerId(facts)
  const agents = [...new Set(agentNames(facts))].map((name) =>
    isFormerId ? t('formerId', { agent: String(name) }) : String(name),
  )
  const tasks = taskIds(facts).map(String)
  return {
    scheduler: schedulerName(facts) ?? t('some.scheduler'),
    agent: agents.length > 1 ? t('several.agents', { count: agents.length }) : (agents[0] ?? t('some.agent')),
    task: tasks.length > 1 ? t('several.tasks', { count: tasks.length }) : shortTaskId(tasks[0] ?? t('some.task')),
    app: appName(facts) ?? t('some.app'),
    state: text('state') || text('taskStatus'),
    acknowledged: text('state') || (text('uuid') && acknowledgedState(run, record)) || t('some.update'),
    latestState: text('latestState'),
    status: stateText(words, text('status')),
    call: text('type'),
    span: run.isSent(record) ? '' : words.duration(timerSpanMs(facts)),
  }
}
