/** Makes a challenge from an incident. Released scenarios must not change, so the challenge runs a modified copy. */
import type { Lesson, Moment, Subject } from '#model/lesson/document.ts'
import type { Goal, GoalRule } from '#model/lesson/goal.ts'
import type { Bilingual } from '#model/lesson/text.ts'
import type { PatchOperation } from '#model/patch.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import type { Incident } from '../incident.ts'
import { INCIDENTS } from '../index.ts'

export interface IncidentLesson extends Lesson {
  readonly id: string
  readonly title: Bilingual
  readonly sources: readonly string[]
}

export interface ChallengeSource {
  readonly incidentId: string
  /** Names the symptom, never the cause. */
  readonly title: Bilingual
  /** What the run shows at `moment`, and the task. */
  readonly text: Bilingual
  readonly moment: Moment
  readonly subject: Subject
  /** Replaces keys of the incident's document. */
  readonly editScenario?: (document: ScenarioDocument) => Partial<ScenarioDocument>
  /** The root cause and the solution are the incident's. */
  readonly goal: Omit<Goal, 'cause' | 'solution'>
  /** What the sample solution costs, or leaves unsolved. */
  readonly tradeOff: Bilingual
  /** Replaces the incident's cure if that breaks a rule. */
  readonly solutionPatch?: readonly PatchOperation[]
}

export function incidentOf(id: string): Incident {
  const found = INCIDENTS.find((incident) => incident.id === id)
  if (!found) throw new Error(`there is no incident ${id}`)
  return found
}

/** The run has no end and its apps never exit, however long the learner takes. */
function endless({ untilMs: _untilMs, actions = [], ...document }: ScenarioDocument): ScenarioDocument {
  const withEndlessCommand = (action: Action): Action =>
    action.do === 'submitApp' ? { ...action, app: { ...action.app, cmd: 'sleep infinity' } } : action
  return { ...document, actions: actions.map(withEndlessCommand) }
}

export function challenge(difficulty: NonNullable<Lesson['difficulty']>, source: ChallengeSource): IncidentLesson {
  const { incidentId, title, text, moment, subject, editScenario, goal, tradeOff } = source
  const { document, rootCause, cure, cureText, sources } = incidentOf(incidentId)
  const solutionText = { en: `${cureText.en}\nTrade-off: ${tradeOff.en}`, zh: `${cureText.zh}\n代价：${tradeOff.zh}` }
  const rules: readonly GoalRule[] = [...(goal.rules ?? []), { kind: 'realisticValues' }]
  const incidentHelp = { cause: rootCause, solution: { text: solutionText, change: source.solutionPatch ?? cure } }
  return {
    version: 1,
    kind: 'lesson',
    id: incidentId,
    title,
    difficulty,
    sources,
    scenario: endless({ ...document, ...editScenario?.(document), title }),
    view: { figure: 'overview' },
    parts: [{ moment, subject, text, goal: { ...incidentHelp, ...goal, rules } }],
  }
}

export const NO_NEW_AGENTS: GoalRule = { kind: 'noNewAgents' }

export function keepSize(app: string): GoalRule {
  return { kind: 'keepSetting', app, setting: 'size' }
}
