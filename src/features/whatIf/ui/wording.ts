/** Values, times and notes as the view writes them. */
import { type FeatureWords, MINUTES_FROM_MS, type Words } from '#content/locales/words.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { Phrases } from '#narration/text/phrases.ts'
import { afterText } from '#narration/result/change.ts'
import { sizeText } from '#narration/text/amounts.ts'
import type { Note } from '#features/whatIf/narration/circumstances.ts'
import type { RunEvent } from '#features/whatIf/narration/events.ts'
import type { Plan } from '#features/whatIf/narration/plan.ts'
import { TRAITS } from '#model/actions/traits.ts'
import type { SettingId } from '#model/settings/ids.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import type { Place, SettingValue } from '#model/settings/types.ts'
import type { BranchName } from '#store/session/branchName.ts'
import { actionLabel } from '#ui/acting/actionLabel.ts'
import { branchNameFromFeatureText } from '#ui/acting/branchName.ts'
import { frameworkName } from '#ui/widgets/names.ts'

export type WhatIfWords = FeatureWords<'whatIf'>

export const MINUTE_MS = 60_000
const DAY_MS = 24 * 60 * MINUTE_MS

/** A measured time. */
export function timeText({ t, number, duration }: WhatIfWords, ms: number): string {
  if (ms >= MINUTES_FROM_MS || (ms > 0 && ms < 100)) return duration(ms)
  return t('unit.s', { n: number(ms / 1000, ms < 10_000 ? 1 : 0) })
}

/** A time that someone has chosen, exactly: a long one in the largest unit that divides it. */
export function roundTimeText({ t }: WhatIfWords, ms: number): string {
  if (ms < MINUTES_FROM_MS || ms % MINUTE_MS !== 0) return t('unit.s', { n: ms / 1000 })
  return ms % DAY_MS === 0 ? t('days', { count: ms / DAY_MS }) : t('unit.min', { n: ms / MINUTE_MS })
}

export function valueText(words: WhatIfWords, setting: SettingId, value: SettingValue): string {
  if (value === null) return words.t('none')
  switch (SETTINGS[setting].unit) {
    case 'ms':
      return roundTimeText(words, value)
    case 'seconds':
      return words.t('unit.s', { n: value })
    case 'share':
      return words.t('percent', { n: 100 * value })
    case 'mem':
      return sizeText(words, value)
    case 'count':
    case 'factor':
    case 'cpus':
      return words.number(value)
  }
}

/** Outside the table, a bare number needs its noun: "5 pings". */
export function namedValueText(words: WhatIfWords, setting: SettingId, value: SettingValue): string {
  const plain = valueText(words, setting, value)
  return value === null ? plain : words.maybe(`named.${setting}`, { count: value }, plain)
}

/** "After agent-1 lost power": the event that the period begins with. */
export function eventText(words: Words, { opening, end }: RunEvent): string {
  const scan = scanOf(end.trace, end.scenario)
  // Seen from after its rollback, an update would be named as that rollback.
  const next = scan.history.actions.find(
    ({ action, atMs }) => atMs > opening.atMs && TRAITS[action.do].kind === 'change',
  )
  const after = afterText(scan, new Phrases(words), opening, Math.min(end.ordinal, next?.ordinal ?? Infinity), '')
  return after || words.with('whatIf').t('fromStart')
}

/** What the setting does, and what it costs. */
export function aboutText(words: WhatIfWords, { setting, target, facts }: Plan): string {
  const { name, workload, framework, role, isStaging } = target
  const interval = roundTimeText(words, facts.master.agentPingTimeoutMs)
  const revive = roundTimeText(words, facts.reviveIntervalMs)
  const maxDelay = roundTimeText(words, facts.maxBackoffMs)
  const params = { name, framework: frameworkName(framework), role, interval, revive, maxDelay }
  const variants = [workload.kind === 'process' && 'process', isStaging && 'staging', facts.isResident && 'resident']
  const texts = variants.map((variant) => variant && words.maybe(`about.${setting}.${variant}`, params, ''))
  return texts.find(Boolean) || words.maybe(`about.${setting}`, params, '')
}

/** The real program's flag or key, with the value in that program's unit. */
export function flagText({ t }: WhatIfWords, { key, syntax }: Place, value: SettingValue): string {
  if (!syntax) return key
  return value === null ? t('flagNotSet', { flag: key }) : syntax(key, value)
}

export function noteText(words: WhatIfWords, { document }: Plan, note: Note): string {
  const { t } = words
  switch (note.kind) {
    case 'hit':
      return note.count === 0 ? t('note.heldNone', note) : t('note.held', note)
    case 'lacked':
      return t('note.lacked', note)
    case 'earlier': {
      const text =
        note.ms === 0
          ? t(`note.notEarlier.${note.measure}`)
          : t(`note.earlier.${note.measure}`, { time: timeText(words, note.ms) })
      return note.ownMs === 0 ? text : t('note.insteadOf', { note: text, time: timeText(words, note.ownMs) })
    }
    case 'worse':
      return t('note.worse', { count: note.apps.length, name: note.apps[0] ?? '' })
    case 'starved':
      return t('note.starved', { team: note.team, rival: frameworkName(note.rival) })
    case 'idle': {
      const action = document.actions?.[note.action]
      return t('note.idle', { action: action ? actionLabel(words, action) : '' })
    }
  }
}

/** What `watchedRowOf` reads from the name of a branch. */
export const rowParts = ({ setting, target, fromMs, lastChangeMs, toMs }: Plan) => ({
  lastChangeMs,
  setting,
  app: target.name,
  fromMs,
  toMs,
})

export function branchNameOf(words: WhatIfWords, plan: Plan, value: SettingValue): BranchName {
  const shown = value === null ? { key: 'none' } : valueText(words, plan.setting, value)
  const parts = { ...rowParts(plan), column: { key: `column.${plan.setting}` }, value: shown }
  return branchNameFromFeatureText(words, 'whatIf', 'branch', parts)
}
