/**
 * `sweep`: searches seeds whose runs match a predicate, and prints one JSON line per hit, then a summary that can be
 * added to those of other shards.
 */
import { runToCompletion } from '#base/steps.ts'
import { onlyPositional, type Args } from '#cli/args.ts'
import { printNote, CliError } from '#cli/cliError.ts'
import type { Command } from '#cli/command.ts'
import { deflate } from '#cli/deflate.ts'
import { print, type CliContext } from '#cli/io.ts'
import { Progress } from '#cli/progress.ts'
import { loadScenarioToRun, parseScenarioOrFail, type LoadedScenario } from '#cli/scenario.ts'
import { documentToShare, LINK_REDACTION } from '#cli/secrets.ts'
import { printWarnings } from '#cli/warnings.ts'
import { redactForSharing, redactPosition } from '#content/scenarios/redaction.ts'
import { makePredicate, type Predicate } from '#features/sweep/analysis/predicate.ts'
import { positionOfHit, shardOf, shrinkHit, runTrial, type Hit, type Shard } from '#features/sweep/analysis/sweep.ts'
import { TypoFinder } from '#features/sweep/analysis/unknownNames.ts'
import { readParameters, variantOf, type Parameter } from '#features/sweep/model/parameters.ts'
import { encodeLink } from '#model/link/encode.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withDefaultEnd } from '#model/scenario/edit.ts'

function seedsOf(args: Args): Shard {
  const range = /^(\d{1,10})\.\.(\d{1,10})$/.exec(args.options.get('seeds') ?? '')
  if (!range) throw new CliError('--seeds: A..B is needed, two whole numbers')
  const [from, to] = [Number(range[1]), Number(range[2])]
  if (from > to || to > 0xffffffff) throw new CliError(`--seeds: ${from}..${to} is not a range of uint32 seeds`)
  const shard = /^(\d+)\/(\d+)$/.exec(args.options.get('shard') ?? '1/1')
  const [index, count] = [Number(shard?.[1]), Number(shard?.[2])]
  if (!shard || index < 1 || index > count) throw new CliError('--shard: I/N is needed, I from 1 to N')
  return shardOf(from, to, index, count)
}

function predicateOf(args: Args): Predicate {
  const text = args.options.get('find')
  if (text === undefined) throw new CliError('--find: a predicate is needed')
  const parsed = makePredicate(text)
  if (!parsed.ok) throw new CliError(`--find: at ${parsed.error.at + 1}: ${parsed.error.message}`)
  return parsed.value
}

function parametersOf(args: Args, document: ScenarioDocument): readonly Parameter[] {
  const read = readParameters(args.options.get('vary') ?? '', document)
  if (!read.ok) throw new CliError(`--vary: at ${read.error.at + 1}: ${read.error.message}`)
  return read.value
}

async function reportHit({ base }: LoadedScenario, hit: Hit, { flags }: Args): Promise<void> {
  const { seed, at, ordinal: record } = hit
  const { document } = flags.has('no-redact') ? hit : redactForSharing(hit.document)
  const position = redactPosition(positionOfHit(hit), hit.document, document)
  const link = await encodeLink({ document, base, position }, deflate)
  await print(`${JSON.stringify({ seed, at, link: link.ok ? link.value : '', record })}\n`)
}

async function sweep(args: Args, context: CliContext): Promise<number> {
  const given = await loadScenarioToRun(onlyPositional(args, 'SCENARIO', context), context)
  const document = withDefaultEnd(given.document)
  printWarnings(document, parseScenarioOrFail(document))
  documentToShare(document, args) // Reports the replaced values once. The search itself uses the original ones.
  const { size, seeds } = seedsOf(args)
  const find = args.options.get('find') ?? ''
  const typoCheck = new TypoFinder(find)
  const predicate = typoCheck.watching(predicateOf(args))
  const parameters = parametersOf(args, document)
  const hitGroups = new Set<string>() // Similar runs have the same `groupKey`.
  let hits = 0
  let impossible = 0
  let tried = 0
  const progress = new Progress()
  for (const seed of seeds) {
    progress.show(() => `${tried} of ${size} runs, ${hits} hits`)
    tried += 1
    const outcome = runToCompletion(runTrial(variantOf(document, seed, parameters), predicate))
    if (outcome === 'impossible') impossible += 1 // The varied values make the scenario invalid.
    if (typeof outcome !== 'object') continue // The run does not match.
    hits += 1
    const isDuplicate = hitGroups.has(outcome.groupKey)
    hitGroups.add(outcome.groupKey)
    if (isDuplicate && args.flags.has('distinct')) continue
    progress.clear()
    const hit = args.flags.has('shrink') ? runToCompletion(shrinkHit(outcome, predicate, find)) : outcome
    await reportHit(given, hit, args)
  }
  progress.clear()
  for (const word of typoCheck.unknownNames()) printNote(`note: --find: no run has ${word}`)
  const summary = { runs: tried, hits, distinct: hitGroups.size, ...(impossible > 0 ? { impossible } : {}) }
  await print(`${JSON.stringify(summary)}\n`)
  return 0
}

export const SWEEP: Command = {
  purpose: 'runs a scenario with many seeds and lists the runs that match a condition',
  values: 'SCENARIO',
  options: {
    seeds: { value: 'A..B', about: 'seeds from A to B, both included; required' },
    find: { value: 'PREDICATE', about: 'the condition; required' },
    vary: { value: 'NAME=A..B,…', about: 'further values to vary' },
    shard: { value: 'I/N', about: 'only every N-th seed, the I-th of them' },
    distinct: { about: 'list similar runs only once' },
    shrink: { about: 'reduce each matching scenario to its necessary parts' },
    ...LINK_REDACTION,
  },
  examples: [
    [
      "sweep docker-app --seeds 1..100 --find 'waits(/web) > 6s'",
      'one JSON line per matching run, with its link; then the counts',
    ],
  ],
  run: sweep,
}
