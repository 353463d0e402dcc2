/** The settings and subjects that the view's lists offer. */
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Subject } from '#features/whatIf/model/trial.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { SETTING_IDS, type SettingId } from '#model/settings/ids.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import { documentUntil } from './events.ts'
import { subjectsAt } from '#features/whatIf/facts/subjects.ts'
import { concerns, type Trigger, triggersOf } from './triggers.ts'
import { ineffectiveActions, versionHistory } from './versions.ts'

/** Searching the document once for each of thousands of imported apps would take seconds. */
const MAX_CHECKED_SUBJECTS = 200

/** Returns a test for whether a subject has a setting. */
function settingTest(now: TraceMoment, whole: ScenarioDocument) {
  const document = documentUntil(now, whole)
  const refused = ineffectiveActions(now.trace, document)
  return (id: SettingId, subject: Subject, triggers: readonly Trigger[]): boolean => {
    if (!SETTINGS[id].isOptional) return SETTINGS[id].place(document, { ...subject, refused }) !== null
    const target = { ...subject, refused, ...versionHistory(now, document, subject) }
    return triggers.some((one) => concerns(one, subject)) || SETTINGS[id].place(document, target) !== null
  }
}

/** The settings that some subject has. Those in `known` have an event. */
export function settingsAt(
  now: TraceMoment,
  document: ScenarioDocument,
  known: readonly (SettingId | null)[],
): Readonly<Record<'withEvent' | 'withoutEvent', readonly SettingId[]>> {
  const has = settingTest(now, document)
  const [all, present] = [subjectsAt(now, { includeGone: true }), subjectsAt(now).slice(-MAX_CHECKED_SUBJECTS)]
  const withEvent = SETTING_IDS.filter((id) => {
    if (known.includes(id)) return true
    const triggers = triggersOf(now, id)
    return all.some((subject) => triggers.some((one) => concerns(one, subject)) && has(id, subject, triggers))
  })
  // A weight means nothing without a second role, and with one it has an event.
  const others = SETTING_IDS.filter((id) => !withEvent.includes(id) && !SETTINGS[id].dividesCluster)
  return { withEvent, withoutEvent: others.filter((id) => present.some((subject) => has(id, subject, []))) }
}

/** The names of the subjects that have a setting. */
export function subjectNamesAt(now: TraceMoment, document: ScenarioDocument, setting: SettingId): readonly string[] {
  const [has, triggers, all] = [settingTest(now, document), triggersOf(now, setting), subjectsAt(now)]
  const subjects = all.length > MAX_CHECKED_SUBJECTS ? all : all.filter((subject) => has(setting, subject, triggers))
  return subjects.map(({ name }) => name)
}
