/**
 * Opens a sample solution, and marks it in the title of its scenario. The mark therefore stays through further edits,
 * Undo, links and files, and goes when the learner starts again. A learner can remove it: it is no protection.
 */
import { sameJson } from '#base/json.ts'
import { findPartPositions, type PartPosition } from '#features/lessons/views/lessonProgress.ts'
import { isScripted, type Lesson } from '#model/lesson/document.ts'
import { type Bilingual, lessonText } from '#model/lesson/text.ts'
import { documentLang } from '#content/locales/languages.ts'
import type { GoalSolution } from '#model/lesson/goal.ts'
import { applyPatch } from '#model/patch.ts'
import { identicalUntilMs, withAction } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { openBranch } from '#store/session/openBranch.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '#store/app.ts'
import { type Branch, currentBranch, type Session } from '#store/session/session.ts'

/** Do not reword these texts: links, files and the branches that are saved in browsers contain them. */
const MARK: Bilingual = { en: '(sample solution)', zh: '（参考解法）' }
const SAMPLE_BRANCH_NAME = { is: 'sentence', en: 'Sample solution', zh: '参考解法' } as const

export function sampleTitle({ title }: Lesson): Bilingual {
  return { en: `${lessonText(title, 'en')} ${MARK.en}`, zh: `${lessonText(title, 'zh')}${MARK.zh}` }
}

/** The scenario with a solution's change; null if the change does not apply or makes the scenario invalid. */
export function solvedScenario(scenario: ScenarioDocument, { change }: GoalSolution): ScenarioDocument | null {
  const patched = applyPatch(scenario, change)
  return patched.ok && parseScenario(patched.value).ok ? (patched.value as ScenarioDocument) : null
}

/**
 * The solved scenario of the goal in part `goalPart`, with the tasks before it done: a solution that was written by hand
 * may contain only its own fix. `positions` are those of a run that has reached the goal.
 */
export function solvedRun(
  lesson: Lesson,
  goalPart: number,
  positions: readonly PartPosition[],
): ScenarioDocument | null {
  const solution = lesson.parts[goalPart]?.goal?.solution
  let solved = solution ? solvedScenario(lesson.scenario, solution) : null
  const goalMs = positions[goalPart]?.stop?.at ?? Infinity
  for (const [part, { task }] of lesson.parts.slice(0, goalPart).entries()) {
    const stop = positions[part]?.stop
    if (!solved || !task || !stop) continue
    // The goal's moment may follow the task's, so the solution may do the task later than this run did.
    const isCopyOfTask = (action: Action): boolean => sameJson(action, { ...task.solution, atMs: action.atMs })
    const doesTask = (action: Action): boolean =>
      action.do === task.solution.do &&
      action.atMs > stop.at &&
      !isScripted(lesson, action) &&
      (action.atMs <= goalMs || isCopyOfTask(action))
    if (!solved.actions?.some(doesTask)) solved = withAction(solved, { ...task.solution, atMs: stop.at + 1 } as Action)
  }
  return solved
}

/** The same, for the open run. */
export function solvedRunOf({ store }: App, lesson: Lesson, goalPart: number): ScenarioDocument | null {
  return solvedRun(lesson, goalPart, findPartPositions(lesson, currentBranch(store.getState()).trace))
}

/** Opens the sample solution as a new branch. Returns false if the solution does not apply to the scenario. */
export function openSampleSolution(app: App, lesson: Lesson, solution: GoalSolution): boolean {
  const { scenario } = lesson
  const goalPart = lesson.parts.findIndex(({ goal }) => goal?.solution === solution)
  const solved = solvedRunOf(app, lesson, goalPart)
  if (!solved) return false
  const { lang, cursor } = app.store.getState()
  const changeAtMs = identicalUntilMs(scenario, solved)
  // If the cursor is past the solution's first change, it goes back to 1 ms before, so that the learner sees it.
  const atMs = Math.max(0, Math.min(changeAtMs, cursor.at) - 1)
  const name = { text: SAMPLE_BRANCH_NAME[documentLang(lang)], lang, from: SAMPLE_BRANCH_NAME }
  return openBranch(app, { ...solved, title: sampleTitle(lesson) }, name, { atMs })
}

/** Branches that were stored before 1.2 are marked only by their generated name. */
function descendsFromSampleBranch({ branches, current, branchIds }: Session): boolean {
  let branch: Branch | undefined = branches[current]
  // Ids of closed branches are reused, so the chain of parents can be a cycle. Hence the limit on its depth.
  for (let depth = 0; branch && depth < branchIds.length; depth += 1) {
    if (sameJson(branch.made?.from, SAMPLE_BRANCH_NAME)) return true
    branch = branch.parent === null ? undefined : branches[branch.parent]
  }
  return false
}

/** Whether the current branch is the lesson's sample solution, or was made from it. */
export function isSampleSolution(session: Session, { scenario }: Lesson): boolean {
  const { title } = currentBranch(session).document
  // An author may have written the lesson on another challenge's sample solution.
  const isMarked = lessonText(title, 'en').endsWith(MARK.en) && !sameJson(title, scenario.title)
  return isMarked || descendsFromSampleBranch(session)
}

/** Returns from the sample solution to the run from which it was opened, or else to the newest other one. */
export function leaveSampleSolution({ store, intents }: App, lesson: Lesson): void {
  const session = store.getState()
  if (!isSampleSolution(session, lesson)) return
  const ownIds = session.branchIds.filter((id) => !isSampleSolution({ ...session, current: id }, lesson))
  const ownId = ownIds.find((id) => id === currentBranch(session).parent) ?? ownIds.at(-1)
  if (ownId !== undefined) intents.switchBranch(ownId)
}
