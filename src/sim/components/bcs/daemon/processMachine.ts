/**
 * The states of a user's process in BCS' per-host daemon: fetch its package, start it, check it periodically, stop it.
 * The actions are in `packages.ts` and `running.ts`; `store` writes the process's status to the daemon's disk.
 * Source: docs/reference/bcs.md#process-states, #packages.
 */
import { setupMachine } from '../../define.ts'
import type { PROCESS_EFFECTS } from './daemon.ts'

// Events whose names are misleading, but cannot change because saved traces contain them.
export const START_SCRIPT_ENDED = 'startCmd'
export const STOP_SCRIPT_ENDED = 'stopCmdExit'
/** The stop script has ended or was skipped, so the daemon now waits for the process to end. */
export const AWAIT_PROCESS_END = 'stopCmd'
export const POLL_TICK = 'stopLook'
export const PROCESS_GONE = 'stopPoll'

const process = setupMachine<typeof PROCESS_EFFECTS, { readonly id: string }>().extend({
  guards: {
    isCached: ({ event }) => event['cached'] === true,
    needsRegistry: ({ event }) => event['needsRegistry'] === true,
    // The periodic `check` says whether the process is within its `startGracePeriod`, and whether it was found running.
    isInGrace: ({ event }) => event['inGrace'] === true,
    isFound: ({ event }) => event['found'] === true,
    isGone: ({ event }) => event['gone'] === true,
    succeeded: ({ event }) => event['exitCode'] === 0,
    // BCS' Go code panics on a stop timeout of 0.
    timerPanics: ({ event }) => event['panics'] === true,
  },
  delays: { unpack: ({ event }) => event['unpackMs'] as number },
})

const stopped = { target: '#daemonProcess.stopped', actions: 'noteStopped' } as const

export const processMachine = process.createMachine({
  id: 'daemonProcess',
  context: ({ input }) => input,
  initial: 'known',
  on: {
    stop: { actions: 'refuseStop' },
    processExit: { actions: 'storeExitCode' },
  },
  states: {
    // A new process gets `create`. After a restart, the daemon sends `was STATUS` with the status on its disk.
    known: {
      on: {
        create: 'staging',
        'was staging': 'staging.lost',
        'was starting': 'starting',
        'was running': 'running',
        'was stopping': 'stopping.hung',
        'was stopped': 'stopped',
      },
    },
    staging: {
      initial: 'locking',
      entry: 'store',
      on: {
        failed: { target: 'stopped', actions: 'noteFailed' },
        stop: {}, // Ignored here, instead of refused.
      },
      states: {
        // Processes with the same package take turns to fetch it: each waits for the package's lock.
        locking: {
          entry: 'takePackageLock',
          on: { locked: [{ guard: 'needsRegistry', target: 'metadata' }, { target: 'executing' }] },
        },
        // Asks the registry for the package's MD5, to find out whether the cached copy can be used.
        metadata: {
          entry: 'requestMetadata',
          on: { md5: [{ guard: 'isCached', target: 'executing' }, { target: 'downloading' }] },
        },
        downloading: { entry: 'requestPackage', on: { package: 'unpacking' } },
        unpacking: { after: { unpack: { target: 'executing', actions: 'notePackage' } } },
        executing: {
          entry: ['releasePackageLock', 'runStartScript'],
          on: {
            [START_SCRIPT_ENDED]: [
              { guard: 'succeeded', target: '#daemonProcess.starting', actions: 'noteStarted' },
              { target: '#daemonProcess.stopped', actions: 'noteFailed' },
            ],
          },
        },
        // The daemon that prepared the process has ended, so its start script is never handled.
        lost: {},
      },
    },
    starting: {
      entry: ['store', 'startGraceTimer'],
      exit: 'cancelGraceTimer',
      on: {
        check: [
          { guard: 'isInGrace' }, // Too early to judge.
          { guard: 'isFound', target: 'running', actions: 'noteRunning' },
          { target: 'stopped', actions: 'noteFailed' },
        ],
      },
    },
    running: {
      entry: 'store',
      on: {
        check: [{ guard: 'isFound' }, { target: 'stopped', actions: 'noteFailed' }],
        stop: 'stopping',
        reload: { actions: 'runReloadScript' },
        reloaded: { actions: 'answerReload' },
      },
    },
    stopping: {
      initial: 'command',
      entry: 'store',
      states: {
        command: {
          entry: 'runStopScript',
          on: {
            [STOP_SCRIPT_ENDED]: { actions: 'awaitProcessEnd' }, // This action sends AWAIT_PROCESS_END.
            [AWAIT_PROCESS_END]: [{ guard: 'timerPanics', target: 'hung' }, { target: 'polling' }],
          },
        },
        polling: {
          entry: 'startPolling',
          exit: 'stopPolling',
          on: {
            [POLL_TICK]: { actions: 'poll' },
            [PROCESS_GONE]: stopped,
            stopTimeout: 'killing',
          },
        },
        killing: {
          entry: 'kill',
          on: {
            killed: [
              { guard: 'isGone', ...stopped },
              { target: '#daemonProcess.running', actions: 'reportFailedStop' },
            ],
          },
        },
        // The daemon panicked or was restarted during the stop, which therefore never completes.
        hung: {},
      },
    },
    stopped: {
      entry: 'store',
      on: {
        stop: { actions: 'answerAlreadyStopped' },
        create: 'staging',
        delete: 'deleted',
      },
    },
    deleted: { type: 'final', entry: 'removeProcess' },
  },
})
