/** When a framework's roles were suppressed and revived, and what an UPDATE_FRAMEWORK changes about that. */
import { asTexts, fieldOf, memberAt } from '#base/json.ts'
import { RECORD } from '#model/trace/records.ts'
import { reviveSeries, suppressedSeries } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { pointAt, seriesIndex } from '../trace/seriesIndex.ts'
import { type Run } from './faults.ts'

/** For each role of a framework, whether it is suppressed. */
type Subscription = ReadonlyMap<string, boolean>

export function subscriptionIn(trace: TraceStore, sent: number): Subscription {
  const body = trace.body(sent)
  const suppressed = asTexts(fieldOf(body, 'suppressedRoles'))
  return new Map(asTexts(memberAt(body, ['frameworkInfo', 'roles'])).map((role) => [role, suppressed.includes(role)]))
}

/** The last record up to `ordinal` at which the allocator was told that a role is suppressed, or is not; else -1. */
export function lastSuppressionRecord(
  { trace, ordinal }: Pick<TraceMoment, 'trace' | 'ordinal'>,
  { framework, role }: { readonly framework: string; readonly role: string },
  state: 'suppressed' | 'revived',
): number {
  const series = trace.series.get(suppressedSeries(framework, role))
  const index = series ? trace.pointIndexAt(series, ordinal) : -1
  if (!series || index < 0) return -1
  return series.ordinals[series.values.lastIndexOf(state === 'suppressed' ? 1 : 0, index)] ?? -1
}

/**
 * When Marathon sent a request for offers that has not reached the allocator. Its forecast is then already about the
 * request after that one. It writes a forecast when it sends a request, and the allocator a point when it gets one.
 */
export function unhandledReviveMs(
  { trace, ordinal }: TraceMoment,
  framework: string,
  role: string,
): number | undefined {
  const forecast = pointAt(trace, reviveSeries(framework, role), ordinal)
  if (!forecast) return undefined
  const handled = pointAt(trace, suppressedSeries(framework, role), ordinal)
  const atMs = trace.at[forecast.ordinal]
  for (let i = forecast.ordinal; i > (handled?.ordinal ?? -1) && trace.at[i] === atMs; i -= 1) {
    if (trace.type[i] !== RECORD.sent || trace.fromAt(i) !== framework) continue
    // An update that suppresses the role leaves no revive planned.
    const endsSuppression = trace.nameAt(i) === 'updateFramework' && handled?.value === 1 && forecast.value !== 0
    if (endsSuppression || trace.nameAt(i) === 'reviveOffers') return atMs
  }
  return undefined
}

/** Whether a framework has subscribed to more than one role up to a record. */
export function hasSeveralRoles(trace: TraceStore, framework: string, ordinal: number): boolean {
  const prefix = suppressedSeries(framework, '')
  const all = seriesIndex(trace).withTopic('suppressed')
  return all.filter(({ name, ordinals }) => name.startsWith(prefix) && (ordinals[0] as number) <= ordinal).length > 1
}

/** The last point of a role that `addFramework` or `updateFramework` has written. They write all current roles. */
function lastListing(trace: TraceStore, series: Series, ordinal: number): number {
  for (let index = trace.pointIndexAt(series, ordinal); index >= 0; index -= 1) {
    const record = series.ordinals[index] as number
    const call = trace.type[record] === RECORD.delivered ? record : (trace.cause[record] as number)
    if (trace.nameAt(call).endsWith('Framework')) return record
  }
  return -1
}

/** What the master will know of `roles` when the update `sent` arrives. */
function subscriptionBefore({ trace, scenario }: Run, framework: string, roles: readonly string[], sent: number) {
  // The previous update may still be in flight.
  const earliestMs = (trace.at[sent] as number) - scenario.network.latencyMs[1]
  for (let i = sent - 1; i >= 0 && (trace.at[i] as number) >= earliestMs; i -= 1) {
    const isAlike = trace.name[i] === trace.name[sent] && trace.from[i] === trace.from[sent]
    if (isAlike && trace.type[i] === RECORD.sent && !Number.isNaN(trace.due[i])) return subscriptionIn(trace, i)
  }
  const known = roles.flatMap((role) => {
    const series = trace.series.get(suppressedSeries(framework, role))
    return series ? { role, series, listing: lastListing(trace, series, sent) } : []
  })
  const newest = Math.max(0, ...known.map(({ listing }) => listing))
  const current = known.filter(({ listing }) => listing === newest)
  return new Map(current.map(({ role, series }) => [role, series.values[trace.pointIndexAt(series, sent)] === 1]))
}

export interface RoleChanges {
  readonly subscription: Subscription
  /** Roles that begin to get offers, because they are new or no longer suppressed. */
  readonly wanting: readonly string[]
  /** Whether one of them was suppressed. Only such a role loses its filters. */
  readonly revives: boolean
  readonly newlySuppressed: readonly string[]
}

/** An update lists all roles, and Mesos acts on the difference. Source: hierarchical.cpp, updateFramework. */
export function roleChangesOf(run: Run, sent: number): RoleChanges {
  const framework = String(memberAt(run.trace.body(sent), ['frameworkInfo', 'name']))
  const subscription = subscriptionIn(run.trace, sent)
  const roles = [...subscription.keys()]
  const before = subscriptionBefore(run, framework, roles, sent)
  const changed = roles.filter((role) => subscription.get(role) !== before.get(role))
  const wanting = changed.filter((role) => !subscription.get(role))
  const newlySuppressed = changed.filter((role) => subscription.get(role))
  return { subscription, wanting, revives: wanting.some((role) => before.has(role)), newlySuppressed }
}
