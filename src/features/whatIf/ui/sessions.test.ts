// @module-tag long
/** Opens every setting at the end of a seeded session. `PRINT=1` prints the events. */
import { readFileSync } from 'node:fs'
import { makeRng } from '#base/rng.ts'
import { isRollback } from '#facts/history/changes.ts'
import { stepsUntil } from '#facts/history/steps.ts'
import { pick } from '#verification/fuzz/cluster.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { outcomeAt } from '#features/whatIf/narration/outcome.ts'
import { questionOf } from '#features/whatIf/narration/plan.ts'
import { isTeam, workloadsOf } from '#features/whatIf/facts/subjects.ts'
import { watchRow } from '#features/whatIf/store/watch.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { WORDS, watching } from '#store/playback/watching.fixture.ts'
import { MAX_SPEED } from '#store/session/intents.ts'
import { randomSession } from '#ui/acting/randomSession.fixture.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { expect, it } from 'vitest'
import { viewModelAt } from './viewModel.ts'
import { branchNameOf, eventText } from './wording.ts'

const ACTIONS = 8

function savedSession(name: string) {
  const { document, atMs } = JSON.parse(readFileSync(new URL(`__cases__/${name}.json`, import.meta.url), 'utf8'))
  return { document, pauses: [{ at: atMs, actionMs: document.actions.at(-1).atMs, label: name }] }
}

/** The seed also picks the row that is watched. */
const SESSIONS = [
  ...seeds(1, { nightly: 3 }).map((seed) => [`seed ${seed}`, seed, () => randomSession(seed, ACTIONS)]),
  ['a timer replaces instances long after the last action', 51, () => savedSession('late-replacement')],
]

/** The value with which the master or the scheduler ran at the plan's event. */
function trueValue({ setting, target, event: { end }, fromMs, hasEvent }) {
  const { master, frameworks } = end.scenario
  const { flags, tasks, ...batch } = frameworks.find(({ id }) => id === target.framework)
  const definitionAt = (ordinal) => appAt(end.trace, target.framework, target.workload.id, ordinal)?.point.app
  const [newest, previous] = stepsUntil(workloadsOf(end, target)[0].versions, end.ordinal).toReversed()
  const app = isTeam(target.workload) ? tasks.at(-1) : definitionAt(end.ordinal)
  const deployed = hasEvent && isRollback(newest) && previous.atMs >= fromMs ? definitionAt(newest.ordinal - 1) : app
  return {
    missedPings: master.maxAgentPingTimeouts,
    offerTimeout: master.offerTimeoutMs,
    failoverTimeout: (flags ?? batch).failoverTimeoutMs,
    launchTimeout: target.isStaging ? flags?.taskLaunchTimeoutMs : flags?.taskLaunchConfirmTimeoutMs,
    declineFor: flags?.declineOfferDurationMs ?? batch.refuseMs,
    perHost: app.constraints?.some(([, operator]) => operator === 'UNIQUE') ? 1 : null,
    minimumHealthCapacity: deployed.upgradeStrategy?.minimumHealthCapacity,
    maximumOverCapacity: deployed.upgradeStrategy?.maximumOverCapacity,
    gracePeriod: deployed.healthChecks?.[0]?.gracePeriodSeconds,
    backoffFactor: deployed.backoffFactor,
    cpus: app.cpus,
    mem: app.mem,
    weight: end.scenario.roles[target.role]?.weight ?? 1,
  }[setting]
}

it.each(SESSIONS)(
  'each setting has the true value, and a row equals its branch: %s',
  { timeout: 300_000 },
  async (_name, seed, makeSession) => {
    const { document, pauses } = await makeSession()
    const { app, work, watch, branch } = await watching()
    expect(openScenarioInput(app.opener, document)).toBe(true)
    work()
    app.playback.seekTime(pauses.at(-1).at)
    work()
    const open = (setting) => {
      const session = app.store.getState()
      const { value, error } = viewModelAt(session, session.cursor, { setting })
      expect(error, setting).toBeUndefined()
      return value
    }
    const { withEvent, withoutEvent } = open('').settings
    const plans = [...withEvent, ...withoutEvent].map((setting) => open(setting).plan)
    const withEvents = plans.filter(({ hasEvent }) => hasEvent)
    if (process.env['PRINT']) {
      const actions = pauses.map(({ actionMs, label }) => `${actionMs} ${label}`).join('; ')
      const events = withEvents.map(
        ({ setting, target, event }) =>
          `${setting} ${target.workload.id}: ${eventText(WORDS, event)}, ${event.opening.atMs} to ${event.end.at}`,
      )
      process.stdout.write(`\n## Seed ${seed}: ${actions}\n${events.join('\n')}\n`)
    }
    expect(withEvents.map(({ setting }) => setting)).toEqual(withEvent)
    for (const plan of plans) {
      const { setting, target, place } = plan
      expect(place.value, setting).toBe(trueValue(plan))
      // The definition that a row changes has that value too.
      const inDocument = { ...target, version: target.version && { action: target.version.action } }
      expect(SETTINGS[setting].place(plan.document, inDocument).value, setting).toBe(place.value)
    }

    const rng = makeRng(seed, 'row')
    const plan = pick(rng, withEvents)
    const value = pick(
      rng,
      plan.values.filter((one) => one !== plan.place.value),
    )
    const { answer } = await app.workers.ask(questionOf(plan, value))
    app.intents.setSpeed(MAX_SPEED)
    void watchRow(app, plan, value, branchNameOf(WORDS.with('whatIf'), plan, value))
    await watch()
    const { trace, scenario, document: watched } = branch()
    const outcome = outcomeAt({ trace, scenario, at: plan.toMs, ordinal: trace.ordinalAt(plan.toMs) }, watched, plan)
    expect(answer, `${plan.setting} ${value}`).toMatchObject({ state: 'done', outcome })
  },
)
