/**
 * Marks a challenge's sample solution in the title of its scenario. The mark therefore stays through further edits,
 * Undo, links and files, and goes when the learner starts again. A learner can remove it: it is no protection.
 */
import { sameJson } from '#base/json.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { type Bilingual, lessonText } from '#model/lesson/text.ts'
import { type Branch, currentBranch, type Session } from '#store/session/session.ts'

/** Do not reword these texts: links, files and the branches that are saved in browsers contain them. */
const MARK: Bilingual = { en: '(sample solution)', zh: '（参考解法）' }
export const SAMPLE_BRANCH_NAME = { is: 'sentence', en: 'Sample solution', zh: '参考解法' } as const

export function sampleTitle({ title }: Lesson): Bilingual {
  return { en: `${lessonText(title, 'en')} ${MARK.en}`, zh: `${lessonText(title, 'zh')}${MARK.zh}` }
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
