/**
 * Gives each app one line with at most one duration. An app with older trouble stands under the heading of that, and
 * its line marks what the result's own action has added:
 *
 *     Since a-1 lost power
 *     /web   now only 5 of 6 serving; after the request to drain b-1, fewer instances served for 5.6 s
 */
import { groups, least, sort } from 'd3'
import { causeKey, soleCause } from '#facts/history/causes.ts'
import { workloadOwner } from '#facts/history/steps.ts'
import { type Workload } from '#facts/history/types.ts'
import type { Phrases } from '../text/phrases.ts'
import { ownerKey } from '#facts/trace/owners.ts'
import { causeLabel, deedText } from './change.ts'
import type { Context } from './context.ts'
import { type Blame, type LineGroup, type ResultLine } from './types.ts'

export const lineOf = (
  phrases: Phrases,
  workload: Workload,
  text: string,
  isTrouble: boolean,
  { isInherited, cause }: Blame = {},
): ResultLine => ({
  name: phrases.nameOf(workload),
  owner: workloadOwner(workload),
  text,
  affected: null,
  isTrouble,
  isInherited,
  cause,
})

export const keyOf = ({ owner }: ResultLine): string => ownerKey(owner)

function markedAsOwn({ scan, now, phrases, period }: Context, { text, isOvercome }: ResultLine): string {
  if (phrases.words.hidesCauses) return text
  if (isOvercome || period.fault) return phrases.t(isOvercome ? 'own.ended' : 'own.fault', { effect: text })
  const [action, ...more] = period.change.actions
  if (!action || more.length > 0) return phrases.t('own.later', { effect: text })
  return phrases.t('own.action', { event: deedText(scan, phrases, action, now.ordinal), effect: text })
}

/** A line has one heading. Inherited trouble that lasts gets it, so the past damage of another action gets its own line. */
function splitByCause(parts: readonly ResultLine[]): readonly (readonly ResultLine[])[] {
  const lasting = parts.find(({ isInherited, isTrouble }) => isInherited && isTrouble)
  if (!lasting) return [parts]
  const older = parts.filter(({ isTrouble, cause }) => !isTrouble && cause && cause.atMs !== lasting.cause?.atMs)
  return [parts.filter((part) => !older.includes(part)), ...older.map((part) => [part])]
}

/** Like losses of two causes are added up. The sum has no single cause to stand under. */
function jointTextOf({ phrases, period }: Context, parts: readonly ResultLine[]): string | undefined {
  const [inherited, own] = parts
  const effect = parts.length === 2 && inherited?.affected ? own?.jointText : undefined
  if (!effect || phrases.words.hidesCauses) return effect
  return phrases.t(period.fault ? 'own.partly.fault' : 'own.partly.action', { effect })
}

function joinedText(context: Context, parts: readonly ResultLine[]): string {
  const worst = least(parts.toReversed(), ({ untimed }) => untimed?.rank)
  const hasPast = parts.some(({ isTrouble }) => !isTrouble)
  const texts = parts.map((part) => {
    const text = part === worst ? part.text : (part.untimed?.text ?? part.text)
    if (parts[0]?.isInherited && !part.isInherited) return markedAsOwn(context, { ...part, text })
    // The text of an outage has its own tense.
    return hasPast && part.isTrouble && !part.affected?.downMs ? context.phrases.t('when.now', { effect: text }) : text
  })
  return texts.join(context.phrases.t('semicolon'))
}

/** Keeps the order in which the apps first occur. */
export function onePerApp(context: Context, lines: readonly ResultLine[]): readonly ResultLine[] {
  const partsOfLines = groups(lines, keyOf).flatMap(([, ofApp]) => splitByCause(ofApp))
  return partsOfLines.map((alike) => {
    const parts = sort(alike, ({ isInherited }) => !isInherited)
    const first = parts[0] as ResultLine
    if (alike.length === 1) return first
    const joint = jointTextOf(context, parts)
    const causes = parts.filter(({ isInherited }) => isInherited).map(({ cause }) => (cause ? [cause] : []))
    return {
      ...first,
      parts,
      text: joint ?? joinedText(context, parts),
      affected: alike.find(({ affected }) => affected)?.affected ?? null,
      isTrouble: parts.some(({ isTrouble }) => isTrouble),
      cause: joint ? undefined : soleCause(causes),
    }
  })
}

function headingOf(context: Context, lines: readonly ResultLine[]): string {
  const { isInherited, cause } = lines[0] as ResultLine
  if (!isInherited) return ''
  const lasts = lines.flatMap((line) => line.parts ?? line).some((part) => part.isInherited && part.isTrouble)
  return (cause && causeLabel(context, cause, lasts ? 'since' : 'after')) || context.phrases.t('when.meanwhile')
}

/** The result's own lines come first. An exercise has no headings, because it hides what was done. */
export function groupedByCause(context: Context, lines: readonly ResultLine[]): readonly LineGroup[] {
  if (context.phrases.words.hidesCauses) return lines.length > 0 ? [{ heading: '', lines }] : []
  const ownFirst = sort(lines, ({ isInherited }) => Boolean(isInherited))
  return groups(ownFirst, ({ isInherited, cause }) => (cause ? causeKey(cause) : Boolean(isInherited))).map(
    ([, some]) => ({ heading: headingOf(context, some), lines: some }),
  )
}
