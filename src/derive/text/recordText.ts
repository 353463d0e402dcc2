/** Text of a record after its time, as in the printed trace. */
import type { AllocationRecord } from '#model/trace/records.ts'
import type { RecordColumns } from '#model/trace/readable.ts'
import { abbreviateResourceIds } from './shortResources.ts'

/** Column widths for the selected records. */
export interface Widths {
  readonly ordinal: number
  readonly at: number
  readonly from: number
  readonly to: number
}

/** Printed in place of a missing state. */
export const NONE = '·'

export function recordLine(
  trace: RecordColumns,
  i: number,
  widths: Widths,
  stepText: (step: number) => string,
): string {
  const from = trace.fromAt(i)
  const to = trace.toAt(i)
  const name = trace.nameAt(i)
  const due = trace.due[i] as number
  switch (trace.typeOf(i)) {
    case 'sent': {
      const step = trace.stepOf(i)
      return `${routeText(from, '->', to, widths)}  ${name}${step === 0 ? '' : `  ${stepText(step)}`}${Number.isNaN(due) ? '  lost' : ''}`
    }
    case 'delivered':
      return `${routeText(from, '>>', to, widths)}  ${name}`
    case 'lost':
      return `${routeText(from, '-x', to, widths)}  ${name}  ${bodyOf<{ why: string }>(trace, i).why}`
    case 'state':
      return `${from}: ${trace.text(trace.link[i] as number) || NONE} -> ${to || NONE}  on ${name}`
    case 'allocation':
      return allocationText(trace.bodyText(i))
    case 'exited':
      return `${from}: ${to} exited`
    case 'timer':
      return `${from}: timer ${name} ${trace.timerEventOf(i)}${Number.isNaN(due) ? '' : `, due ${due} ms`}`
    case 'task': {
      const { seenBy, reason } = bodyOf<{ seenBy: string; reason: string | null }>(trace, i)
      const agent = trace.text(trace.link[i] as number)
      return `${from} ${to}: ${name} seen by ${seenBy}, on ${agent}${reason === null ? '' : `, ${reason}`}`
    }
    case 'action':
      return `action ${actionText(bodyOf<object>(trace, i))}`
    case 'broken':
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
/** A grant in the JSON of an allocation record, if no text in it is escaped. */
const GRANT =
  /\{"framework":"([^"\\]*)","role":"([^"\\]*)","agent":"([^"\\]*)","resources":"([^"\\]*)","stage":[12]\},?/y

/** Parses the grants from the text: parsing ten thousand of them as objects takes five times as long. */
function allocationText(json: string): string {
  const first = json.indexOf(GRANTS_PREFIX) + GRANTS_PREFIX.length
  const grantTexts: string[] = []
  const addGrant = grantWriter(grantTexts)
  let end = first
  GRANT.lastIndex = first
  for (let match = GRANT.exec(json); match; match = GRANT.exec(json)) {
    addGrant(match[1] as string, match[2] as string, match[3] as string, match[4] as string)
    end = GRANT.lastIndex
  }
  const rest = JSON.parse(json.slice(0, first) + json.slice(end)) as AllocationRecord
  for (const { framework, role, agent, resources } of rest.grants) addGrant(framework, role, agent, resources)
  const reasons = new Map<string, number>()
  for (const { reason } of rest.refusals) reasons.set(reason, (reasons.get(reason) ?? 0) + 1)
  if (rest.refusalsOmitted > 0) reasons.set('omitted', rest.refusalsOmitted)
  const refused = [...reasons].map(([reason, count]) => `${reason} × ${count}`)
  const what = [...(grantTexts.length > 0 ? grantTexts : ['nothing granted']), ...refused].join(', ')
  return `allocation ${rest.run}, ${rest.trigger}: ${what}`
}

/** Caches the text of resources: equal agents are granted equal amounts. */
function grantWriter(
  grantTexts: string[],
): (framework: string, role: string, agent: string, resources: string) => void {
  let lastResources = ''
  let abbreviated = ''
  return (framework, role, agent, resources) => {
    if (resources !== lastResources) {
      lastResources = resources
      abbreviated = abbreviateResourceIds(resources)
    }
    grantTexts.push(`${framework}[${role}] ${agent} ${abbreviated}`)
  }
}

function actionText(body: object): string {
  const { do: name, ...rest } = body as { readonly do: string }
  const keys = Object.entries(rest).map(
    ([key, value]) => `${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
  )
  return [name, ...keys].join(' ')
}
