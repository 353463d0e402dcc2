/**
 * Prints a trace record without its index and time: `master -> agent-1  RunTaskMessage  step 7`. All types of records
 * share the trace's columns `from`, `to`, `name` and `link`, whose meaning depends on the type. `i` is the record's
 * index in these columns.
 */
import type { RecordColumns } from '#model/trace/readable.ts'
import type { AllocationRecord } from '#model/trace/records.ts'

/** Widths, in characters, of the printed columns: the record's index, time, sender and receiver. */
export interface Widths {
  readonly ordinal: number
  readonly at: number
  readonly from: number
  readonly to: number
}

/** Printed in place of a missing state. */
export const NONE = '·'

type LaunchStepText = (step: number) => string

export function recordLine(trace: RecordColumns, i: number, widths: Widths, launchStepText: LaunchStepText): string {
  const from = trace.fromAt(i)
  const to = trace.toAt(i)
  const name = trace.nameAt(i)
  const due = trace.due[i] as number // When a message arrives or a timer fires; NaN if it does not.
  switch (trace.typeOf(i)) {
    case 'sent': {
      const step = trace.stepOf(i) // The messages of a task's launch are numbered; others have 0.
      const stepSuffix = step === 0 ? '' : `  ${launchStepText(step)}`
      return `${routeText(from, '->', to, widths)}  ${name}${stepSuffix}${Number.isNaN(due) ? '  lost' : ''}`
    }
    case 'delivered':
      return `${routeText(from, '>>', to, widths)}  ${name}`
    case 'lost':
      return `${routeText(from, '-x', to, widths)}  ${name}  ${bodyOf<{ why: string }>(trace, i).why}`
    case 'state': {
      const [machine, oldState, newState, event] = [from, trace.oldStateAt(i), to, name]
      return `${machine}: ${oldState || NONE} -> ${newState || NONE}  on ${event}`
    }
    case 'allocation':
      return allocationText(trace.bodyText(i))
    case 'exited': // `from` notices that its connection to `to` has broken.
      return `${from}: ${to} exited`
    case 'timer':
      return `${from}: timer ${name} ${trace.timerEventOf(i)}${Number.isNaN(due) ? '' : `, due ${due} ms`}`
    case 'task': {
      const { seenBy, reason } = bodyOf<{ seenBy: string; reason: string | null }>(trace, i)
      const [framework, task, state] = [from, to, name]
      const agent = trace.text(trace.link[i] as number) // Here, `link` is an index into the trace's string table.
      return `${framework} ${task}: ${state} seen by ${seenBy}, on ${agent}${reason === null ? '' : `, ${reason}`}`
    }
    case 'action':
      return `action ${actionText(bodyOf<object>(trace, i))}`
    case 'broken': // An invariant of the simulation is violated.
      return `broken ${name}: ${bodyOf<{ detail: string }>(trace, i).detail}`
    case 'halted':
      return `halted: ${name}`
  }
}

function bodyOf<T>(trace: RecordColumns, i: number): T {
  return JSON.parse(trace.bodyText(i)) as T
}

function routeText(from: string, arrow: string, to: string, widths: Widths): string {
  return `${from.padEnd(widths.from)} ${arrow} ${to.padEnd(widths.to)}`
}

const GRANTS_PREFIX = '"grants":['
/**
 * Matches one grant, the resources of an agent that the allocator gave to a framework, in an allocation record's JSON.
 * It matches only at `lastIndex`, and only if the grant has no escaped character.
 */
const GRANT =
  /\{"framework":"([^"\\]*)","role":"([^"\\]*)","agent":"([^"\\]*)","resources":"([^"\\]*)","stage":[12]\},?/y

const UUID = /([0-9a-f]{8})-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g
const RESERVATION_LABELS = /\{marathon_framework_id:[^,}]*,marathon_task_id:([^}]*)\}/g

/** A cache of one entry, because equal agents are granted equal amounts, one after the other. */
let lastResources = { full: '', abbreviated: '' }

/** Prints a grant. Ids in its resources are shortened: `disk(prod){db.instance-5c728edb}[db#data#7f26e1c4:data]:10`. */
function grantText(framework: string, role: string, agent: string, resources: string): string {
  if (resources !== lastResources.full)
    lastResources = { full: resources, abbreviated: resources.replace(RESERVATION_LABELS, '{$1}').replace(UUID, '$1') }
  return `${framework}[${role}] ${agent} ${lastResources.abbreviated}`
}

/**
 * Prints the grants of an allocation record straight from its JSON, which for ten thousand grants is five times as fast
 * as parsing them. Stops at the first grant that `GRANT` does not match, and returns the JSON without the printed ones.
 */
function splitOffGrants(json: string): { readonly grantTexts: string[]; readonly remainingJson: string } {
  const start = json.indexOf(GRANTS_PREFIX) + GRANTS_PREFIX.length
  const grantTexts: string[] = []
  let end = start
  GRANT.lastIndex = start
  for (let match = GRANT.exec(json); match; match = GRANT.exec(json)) {
    grantTexts.push(grantText(match[1] as string, match[2] as string, match[3] as string, match[4] as string))
    end = GRANT.lastIndex
  }
  return { grantTexts, remainingJson: json.slice(0, start) + json.slice(end) }
}

/** Prints a run of the allocator: its grants, then how often it skipped an agent (a refusal) for each reason. */
function allocationText(json: string): string {
  const { grantTexts, remainingJson } = splitOffGrants(json)
  const allocation = JSON.parse(remainingJson) as AllocationRecord
  // Grants remain only if one of them has an escaped character.
  for (const { framework, role, agent, resources } of allocation.grants)
    grantTexts.push(grantText(framework, role, agent, resources))
  const countByReason = new Map<string, number>()
  for (const { reason } of allocation.refusals) countByReason.set(reason, (countByReason.get(reason) ?? 0) + 1)
  // The record lists a limited number of refusals, and only counts the others.
  if (allocation.refusalsOmitted > 0) countByReason.set('omitted', allocation.refusalsOmitted)
  const refused = [...countByReason].map(([reason, count]) => `${reason} × ${count}`)
  const what = [...(grantTexts.length > 0 ? grantTexts : ['nothing granted']), ...refused].join(', ')
  return `allocation ${allocation.run}, ${allocation.trigger}: ${what}`
}

function actionText(body: object): string {
  const { do: name, ...rest } = body as { readonly do: string }
  const fields = Object.entries(rest).map(
    ([key, value]) => `${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
  )
  return [name, ...fields].join(' ')
}
