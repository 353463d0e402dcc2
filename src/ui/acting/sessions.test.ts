/** `PRINT=1` prints the results for reading. */
import { problemsOfPause, trueService } from '#verification/truth/results.fixture.ts'
import { expect, it } from 'vitest'
import { randomSession } from './randomSession.fixture.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'

const SEEDS = seeds(2, { nightly: 4 })
const ACTIONS = 8

const textOf = ({ label, actionMs, at, lines, result }): string =>
  [`# ${label} (${actionMs} to ${at} ms)${result?.isTrouble ? ', in red' : ''}`, ...lines].join('\n')

/** The result with each app's downtime multiplied, or without an app that was only short. */
function corrupted({ affected, others, ...rest }) {
  const corrupt = (app) => (app?.downMs > 0 ? { ...app, downMs: 10 * app.downMs } : null)
  return {
    ...rest,
    affected: corrupt(affected),
    others: others.map((line) => ({ ...line, affected: corrupt(line.affected) })),
  }
}

// The first seed is in the quick tier, because no other test notices an omitted shortfall.
for (const seed of SEEDS)
  it(
    `each result of a session has one subject and the figures of the simulator: seed ${seed}`,
    { timeout: 300_000, tags: seed === SEEDS[0] ? [] : ['long'] },
    async () => {
      const session = await randomSession(seed, ACTIONS)
      const { pauses } = session
      if (process.env['PRINT']) process.stdout.write(`\n## Seed ${seed}\n${pauses.map(textOf).join('\n')}\n`)
      const service = trueService(session, pauses.at(-1).at)
      expect(
        pauses.flatMap((pause) =>
          [...pause.problems, ...problemsOfPause(service, pause)].map((problem) => `${problem}\n${textOf(pause)}`),
        ),
      ).toEqual([])
      for (const pause of pauses.filter(
        ({ result, actionMs, at }) =>
          result.affected && result.period.fromMs === actionMs && at > actionMs && result.phases.length > 0,
      ))
        expect(problemsOfPause(service, { ...pause, result: corrupted(pause.result) }), textOf(pause)).not.toEqual([])
    },
  )
