/**
 * Writes texts about a rolling upgrade for the Overview, which tells a run in chapters (episodes):
 *
 *     at the request   "mem 128 → 256"
 *     afterwards       "Version 3 is a copy of version 1."
 *
 * The request is the user's API call that creates the new version. The texts describe the app (`workload`) at `cursor`,
 * the index (ordinal) of the current trace record. A text is empty if there is nothing to say.
 */

import { type ChangedField, changedFields } from '#facts/history/changes.ts'
import { stepsUntil } from '#facts/history/steps.ts'
import type { Version } from '#facts/history/types.ts'

import type { OverviewContext } from '../context.ts'
import { countsAt, versionAt, versionCreatedBy } from '../facts.ts'
import type { OptionalTexts } from '../../text/phrases.ts'

import { containerLossText, omittedKeysText, unchangedUpdateText } from './updateEffects.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** The wanted instances before and after the update that made a version; null if it left them alone. */
export function rescalingOf(
  { chapter: { workload } }: OverviewContext,
  { ordinal }: Version,
): readonly [from: number, to: number] | null {
  const [from, to] = [ordinal - 1, ordinal].map((at) => (workload ? countsAt(workload, at)?.wanted : undefined))
  return from === undefined || to === undefined || from === to ? null : [from, to]
}

/** Includes `instances`, which is no part of a version. */
export function updatedFields(context: OverviewContext, version: Version): readonly ChangedField[] {
  const values = rescalingOf(context, version)
  return [...(values ? [{ name: 'instances', values }] : []), ...changedFields(version)]
}

/** `mem 128 → 256, MODE changed`. Only numeric fields come with `values`, because other values may be secrets. */
export function changesText(context: OverviewContext, version: Version): string {
  const { phrases } = context
  const fields = updatedFields(context, version)
  const amounts = fields.flatMap(({ name, values }) => (values ? `${name} ${values.join(' → ')}` : []))
  const others = fields.flatMap(({ name, values }) => (values ? [] : name))
  const othersText = others.length > 0 ? [phrases.t('changed', { fields: phrases.truncatedList(others) })] : []
  return phrases.truncatedList([...amounts, ...othersText])
}

/** Whether a chapter, such as the recovery from a drain, has taken over an upgrade and brought it to its end. */
export function finishesEarlierUpgrade({ chapter: { root }, workload, cursor, state }: WorkloadContext): boolean {
  const version = versionAt(workload, cursor)
  if (state !== 'running' || !version || /created|restart/.test(version.cause)) return false
  const counts = stepsUntil(workload.history?.counts ?? [], root.firstOrdinal)
  const since = counts.filter(({ ordinal }) => ordinal >= version.ordinal)
  // A deployment can outlast the chapter of its upgrade, while the last old instances stop.
  const isUnfinished = since.every(({ running, wanted, old }) => running < wanted || old > 0)
  return version.ordinal < root.firstOrdinal && since.at(-1)?.deploying === true && isUnfinished
}

/**
 * The 2 in "Version 2 of /web": the version that the chapter's request created, or else the newest while older ones
 * still run. Null if there is neither, and after a restart, whose new version has the same definition as the old one.
 */
export function mentionedVersion(context: WorkloadContext): number | null {
  const { chapter, workload, cursor, counts } = context
  const isUpgrade = counts.old > 0 || finishesEarlierUpgrade(context)
  const version = versionCreatedBy(chapter, cursor) ?? (isUpgrade ? versionAt(workload, cursor) : undefined)
  return version && version.cause !== 'restart' ? version.number : null
}

/** After an update: what it has left unchanged or removed, and which version a rollback restored. */
export function upgradeSentences(context: WorkloadContext): OptionalTexts {
  const { phrases, chapter, cursor } = context
  const { number = 0, restores } = versionCreatedBy(chapter, cursor) ?? {}
  return [
    !omittedKeysText(context) && unchangedUpdateText(context),
    containerLossText(context),
    restores !== undefined && phrases.t('tell.restores', { number, restores }),
  ]
}
