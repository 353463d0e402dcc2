/** Checks that the views beside a result agree with it: in their app, and in the time of a launch. */
import { chainAt } from '#views/charts/chain.ts'
import { stepAt } from '#facts/history/steps.ts'
import { momentAt } from '#views/moment/moment.ts'
import { Phrases } from '#narration/text/phrases.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { DEFAULT_VIEW, type ViewOptions } from '#facts/settings/view.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { sum } from 'd3'

const VIEWS: readonly ViewOptions[] = [
  { ...DEFAULT_VIEW, figure: 'overview' },
  { ...DEFAULT_VIEW, figure: 'sequence', depth: 1, followsOne: true },
]

function problemsIn(now: TraceMoment, view: ViewOptions): readonly string[] {
  const moment = momentAt(now, view, WORDS)
  const { result, chapter } = moment
  if (!result || !chapter) return []
  const app = result.owner?.app ?? null
  const { owner, task } = chainAt(moment, view)
  const named: readonly string[] = result.headline.match(/\/[a-z]+/g) ?? []
  const hasEnded = task !== undefined && stepAt(task.steps, now.ordinal)?.state === 'ended'
  const total = new Phrases(WORDS).duration(sum(result.phases, ({ ms }) => ms))
  const launchTime =
    result.affected || result.phases.length === 0
      ? null
      : /^(?:running|healthy|ready) after (.*)/.exec(result.chapter.result)
  const problems = [
    launchTime && launchTime[1] !== total && `the bar adds up to ${total}, not ${launchTime[1]}`,
    app !== null && named.length > 0 && !named.includes(app) && `the subject is ${app}`,
    chapter.owner?.app && chapter.owner.app !== app && `the open chapter is about ${chapter.owner.app}`,
    result.subject?.tasks.length && (owner?.app ?? null) !== app && `the state machines are about ${owner?.app}`,
    !result.subject && owner && !/task|instance|\w\.\w/.test(result.after) && `the state machines show ${owner.app}`,
    /^Version .* is running/.test(result.headline) && hasEnded && 'the state machines show a task that has ended',
  ]
  return problems.flatMap((problem) => (problem ? `${view.figure}, “${result.headline}”: ${problem}` : []))
}

export const subjectProblems = (now: TraceMoment): readonly string[] => VIEWS.flatMap((view) => problemsIn(now, view))
