/** `explain`: prints why an app or a framework waits at a moment, and changes that would help. */
import { wordsFor } from '#content/locales/allLanguages.ts'
import { runToCompletion } from '#base/steps.ts'
import { LANGS } from '#content/locales/words.ts'
import { explanationLines } from '#narration/chapters/explanation.ts'
import type { Subject } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withDefaultEnd } from '#model/scenario/edit.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { RunWarnings } from '#model/warnings/run.ts'
import { simulate } from '#sim/simulate.ts'
import { budgetOf, FULL_BUDGET } from '#analysis/why/budget.ts'
import { appSubject, explainWithFixes, publicAnswer, isKnown, unknownSubject } from '#analysis/why/explainWithFixes.ts'
import { explainInLargeCluster } from '#analysis/why/forks.ts'
import { choiceOption, onlyPositional, secondsOption, type Args } from '../args.ts'
import type { Command } from '../command.ts'
import { searchWithProgress } from '../findFixes.ts'
import { plainLines } from '../overviewText.ts'
import { CliError } from '../cliError.ts'
import { type LoadedScenario, loadScenarioToRun, parseScenarioOrFail } from '../scenario.ts'
import { printWarnings } from '../warnings.ts'
import { print, type CliContext } from '../io.ts'

function subjectOf(args: Args, document: ScenarioDocument): Subject {
  const app = args.options.get('app')
  const framework = args.options.get('framework')
  if (app !== undefined && framework !== undefined) throw new CliError('--app, --framework: one of them, not both')
  if (framework !== undefined) return { framework }
  if (app === undefined) throw new CliError('--app or --framework: the id of an app or of a framework is needed')
  return appSubject(app, document)
}

function requestedTimeMs(args: Args, end: number): number {
  const at = secondsOption(args, 'at') ?? end
  if (at > end) throw new CliError(`--at: the run ends at ${end / 1000} s`)
  return at
}

async function computeExplanation(args: Args, given: LoadedScenario, subject: Subject) {
  const document = withDefaultEnd(given.document)
  const scenario = parseScenarioOrFail(document)
  const warnAndCheckSubject = (trace: TraceStore): void => {
    printWarnings(document, scenario, new RunWarnings(document).addRecords(trace, 0, trace.count).found)
    if (!isKnown(subject, document, trace))
      throw new CliError(`--${'app' in subject ? 'app' : 'framework'}: ${unknownSubject(subject, document, trace)}`)
  }
  const budget = args.flags.has('thorough') ? FULL_BUDGET : budgetOf(scenario)
  // A large cluster is simulated only up to the requested time, and fixes are tried on copies of that paused run.
  if (budget.fromMoment) {
    const paused = runToCompletion(
      explainInLargeCluster(scenario, subject, requestedTimeMs(args, scenario.untilMs ?? 0)),
    )
    warnAndCheckSubject(paused.moment.trace)
    return searchWithProgress(document, paused, given.writtenText)
  }
  const { trace } = simulate(scenario)
  warnAndCheckSubject(trace) // A warning says why a run ends earlier than its scenario.
  const at = requestedTimeMs(args, trace.at[trace.count - 1] ?? 0)
  return explainWithFixes(
    document,
    { trace, scenario, ordinal: trace.ordinalAt(at), at },
    subject,
    budget,
    given.writtenText,
  )
}

async function explain(args: Args, context: CliContext): Promise<number> {
  const given = await loadScenarioToRun(onlyPositional(args, 'SCENARIO', context), context)
  const format = choiceOption(args, 'format', ['json', 'text'], 'json')
  const words = wordsFor(choiceOption(args, 'lang', LANGS, 'en'), 'chapters')
  const subject = subjectOf(args, given.document)
  const answer = await computeExplanation(args, given, subject)
  if (format === 'json') await print(`${JSON.stringify(publicAnswer(answer), null, 2)}\n`)
  else await print(plainLines(explanationLines(words, parseScenarioOrFail(given.document), subject, answer)))
  return 0
}

export const EXPLAIN: Command = {
  purpose: 'explains why an app or a framework waits or fails, and which changes would help',
  values: 'SCENARIO',
  options: {
    app: { value: '/id', about: 'the app or pod, or the name of a BCS process' },
    framework: { value: 'ID', about: 'the framework; either this or --app is required' },
    at: { value: 'S', about: 'the moment, in seconds of virtual time; default: the end of the run' },
    format: { value: 'json|text', about: 'default: json; text: sentences' },
    lang: { value: LANGS.join('|'), about: 'the language of the sentences' },
    thorough: { about: 'search a large cluster as thoroughly as a small one; can take minutes and gigabytes' },
  },
  examples: [
    ['explain docker-app --app /web --at 8 --format text', 'the cause and what helps, as sentences'],
    ['explain docker-app --app /web --at 8', 'JSON: the cause, the refusals behind it, fixes'],
  ],
  run: explain,
}
