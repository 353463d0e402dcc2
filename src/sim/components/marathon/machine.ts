/**
 * The leading Marathon: registers through its driver, answers requests, and turns offers into launches and status
 * updates into conditions. Source: MarathonSchedulerService.scala, MarathonScheduler.scala;
 * docs/reference/marathon.md#rest-interface, #launch-path.
 */
import { setupMachine } from '../define.ts'
import { EXIT_STATES } from '../schedulerLife.ts'
import type { EffectName } from './marathon.ts'
import { REQUEST_TRANSITIONS } from './routes.ts'

/** Responses of tasks to health and readiness checks: an HTTP status, or the result of a TCP connect. */
const PROBE_RESULTS = {
  200: { actions: 'routeProbeResult' },
  503: { actions: 'routeProbeResult' },
  connected: { actions: 'routeProbeResult' },
  refused: { actions: 'routeProbeResult' },
} as const

export const marathonMachine = setupMachine<Record<EffectName, unknown>>().createMachine({
  id: 'marathon',
  initial: 'leading',
  entry: 'start',
  states: {
    leading: {
      initial: 'starting',
      states: {
        starting: {
          on: {
            registered: { target: 'registered', actions: 'registered' },
            reregistered: { target: 'registered', actions: 'reregistered' },
          },
        },
        registered: {
          on: {
            resourceOffers: { actions: 'resourceOffers' },
            disconnected: { target: '#marathon.abdicating', actions: 'disconnected' },
          },
        },
      },
      on: {
        ...REQUEST_TRANSITIONS,
        statusUpdate: { actions: 'statusUpdate' },
        frameworkMessage: { actions: 'frameworkMessage' },
        answerOffer: { actions: 'storeManualAnswer' }, // The user decides on an agent's next offer.
        ...PROBE_RESULTS,
        exited: { actions: 'streamEnded' }, // A client of the event stream has ended.
        // Timers. `settle` does an event's follow-up work: scale checks, revives and writes to the trace.
        snapshot: { actions: 'snapshotLoaded' }, // Marathon has loaded its instances after its start.
        reviveInterval: { actions: 'settle' },
        reviveRepeat: { actions: 'reviveRepeat' },
        launchTokenRefresh: { actions: 'refreshTokens' },
        delayCleanup: { actions: 'cleanDelays' },
        reconciliation: { actions: 'reconcile' },
        reconcile: { actions: 'reconcile' }, // No timer: the user asks for it.
        scaleApps: { actions: 'scaleApps' },
        overdueTasks: { actions: 'killOverdue' },
        taskLostExpunge: { actions: 'expungeLost' },
        settle: { actions: 'settle' },
        stopAt: { target: 'leaving', actions: 'teardown' }, // The scenario ends this framework at a set time.
        error: 'leaving',
      },
    },
    // The leading master has changed. Marathon never reconnects: it gives up its own leadership and exits.
    abdicating: { entry: 'exitSoon', on: { processExit: { actions: 'exitForRestart' } } },
    leaving: EXIT_STATES.leaving,
  },
})
