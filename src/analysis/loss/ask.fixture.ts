/** Asks about the messages of the launch at 10 s, as the page does. */
import { wordsFor } from '#content/locales/allLanguages.ts'
import { launchChapterOf } from '#narration/chapters/launches.ts'
import { answerText } from '#views/loss/answerText.ts'
import { lossMapOf } from '#views/loss/map.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { must } from '#base/assert.ts'
import { canBeLost, lossOf } from '#facts/recovery/messages.ts'
import { actionsWithLoss } from '#model/loss.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { whatIfLost } from './whatIfLost.ts'

export function launchIn(document: ScenarioDocument, instance = 0) {
  const { trace, scenario } = overviewOfRun(document)
  const [scan, run] = [scanOf(trace, scenario), runIndex(trace, scenario)]
  const chapter = scan.chapters.find(({ action, firstOrdinal }) => action && scan.timeOf(firstOrdinal) === 10_000)
  const map = must(lossMapOf(scan, chapter?.id ?? '', instance), 'the scenario has a launch at 10 s')
  const messages = [...Array(trace.count).keys()].filter(
    (i) => canBeLost(run, i) && launchChapterOf(scan, i) === chapter,
  )
  /** `StatusUpdateMessage agent TASK_RUNNING`: the name, the receiver's role, and any state. */
  const nameOf = (sent: number) =>
    `${trace.nameAt(sent)} ${run.to(sent).role} ${trace.bodyString(sent, 'state') ?? ''}`.trim()
  const ask = (message: number | string) => {
    const sent = typeof message === 'number' ? message : messages.find((i) => nameOf(i).startsWith(message))
    const loss = lossOf(trace, must(sent, `the launch has ${message}`))
    const answer = must([...whatIfLost(scenario, map.launch, [loss])].at(-1)?.answers[0], 'each loss has an answer')
    const branch = {
      ...document,
      actions: actionsWithLoss(document.actions ?? [], loss),
      untilMs: answer.resultAtMs + 1000,
    }
    return { ...answer, ...answerText(wordsFor('en', 'loss'), map.launch, answer), loss, branch }
  }
  return { trace, map, messages, nameOf, ask }
}
