/**
 * Descriptions of the actions for menus, editors, the JSON Schema and random clusters. Their keys are in
 * `actions.ts`; this larger table is loaded on demand.
 */
import { LAUNCH_STEPS } from '../launchFailures.ts'
import type { ActionName } from './actions.ts'
import { REQUESTS, anApp, aProcess, aTask, found, on, sampleProcess } from './draws.ts'
import { NETWORK_DESCRIPTIONS } from './networkDescriptions.ts'
import type { ActionDescription } from './description.ts'

export const DESCRIPTIONS: { readonly [A in ActionName]: ActionDescription } = {
  submitApp: {
    about: 'POST /v2/apps.',
    group: 'work',
    sample: (_, n) => ({ app: { id: `/app-${n}`, cmd: 'sleep 60', cpus: 0.1, mem: 32 } }),
    draw: (c) => on(c, 'marathon', () => ({ app: c.app() })),
  },
  updateApp: {
    about: 'PUT /v2/apps/{id} with the changed keys.',
    group: 'work',
    sample: ({ apps }) => ({ app: { id: apps[0] ?? '/app', instances: 2 } }),
    draw: (c) => on(c, 'marathon', () => ({ app: { id: c.appId(), cpus: c.pick([0.2, 0.4]) }, force: c.chance(60) })),
  },
  submitGroup: {
    about:
      'POST /v2/groups, or PUT for an existing group: deploys all its apps together, in the order of their dependencies.',
    group: 'work',
    sample: (_, n) => ({ group: { id: `/group-${n}`, apps: [{ id: 'app', cmd: 'sleep 60', cpus: 0.1, mem: 32 }] } }),
    draw: (c) =>
      on(c, 'marathon', () => {
        const apps = ['db', 'cart'].map((id, k) => ({ ...c.app(), id, ...(k > 0 ? { dependencies: ['db'] } : {}) }))
        return { group: { id: '/shop', apps }, force: c.chance(60) }
      }),
  },
  scaleApp: {
    about: 'PUT /v2/apps/{id} with another number of instances.',
    group: 'work',
    draw: (c) => on(c, 'marathon', () => ({ app: c.appId(), instances: c.whole(0, 4), force: c.chance(60) })),
  },
  restartApp: {
    about: 'POST /v2/apps/{id}/restart.',
    group: 'work',
    draw: (c) => on(c, 'marathon', () => ({ app: c.appId(), force: c.chance(60) })),
  },
  destroyApp: {
    about: 'DELETE /v2/apps/{id}. `force` is true by default.',
    group: 'work',
    draw: anApp,
  },
  resetDelay: {
    about: 'DELETE /v2/queue/{id}/delay. `force` has no effect.',
    group: 'work',
    draw: anApp,
  },
  request: {
    about: 'Any other POST, PUT, PATCH or DELETE request to Marathon. `list` is a body that is a JSON list.',
    group: 'work',
    sample: () => ({ method: 'DELETE', path: '/v2/groups' }),
    draw: (c) => on(c, 'marathon', () => c.pick(REQUESTS)(c.appId())),
  },
  call: {
    about:
      'A call of an external scheduler, as JSON of the scheduler API, version 1. Each entry of `repeats` sends it again: the ms since the previous time, then for each offer the difference between its number and that of the previous offer.',
    group: 'frameworks',
    sample: () => ({ call: { type: 'SUBSCRIBE', subscribe: { framework_info: { user: 'root', name: 'mine' } } } }),
    draw: () => null,
  },
  cancelDeployment: {
    about:
      'DELETE /v2/deployments/{id} for the deployment of the app: restores the previous state, or with force stops without restoring it.',
    group: 'work',
    draw: (c) => on(c, 'marathon', () => ({ app: c.appId(), force: c.chance(50) })),
  },
  submitTasks: {
    about: 'Gives a plain framework more tasks.',
    group: 'work',
    sample: (_, n) => ({ tasks: [{ id: `task-${n}`, cpus: 0.1, mem: 32 }] }),
    draw: (c) =>
      on(c, 'batch', () => ({ tasks: [{ id: `x${c.at}`, cpus: 0.1, mem: 32, runMs: c.pick([null, 1000]) }] })),
  },
  submitProcess: {
    about: 'Submits a BCS Process.',
    group: 'work',
    sample: (_, n) => ({ process: sampleProcess(`process-${n}`) }),
    draw: (c) => on(c, 'bcs', () => ({ process: c.process() })),
  },
  stopProcess: {
    about: 'Stops a BCS Process.',
    group: 'work',
    draw: aProcess,
  },
  reloadProcess: {
    about: 'Runs the reload command of a BCS Process. No effect with `asImplemented`.',
    group: 'work',
    draw: aProcess,
  },
  restartProcess: {
    about: 'Restarts the processes of a BCS Process on their agents. No effect with `asImplemented`.',
    group: 'work',
    draw: aProcess,
  },
  killTask: {
    about:
      'Asks the framework to kill a task. With scale, Marathon reduces the number of instances; with wipe, it deletes the instance and its reservations.',
    group: 'work',
    draw: (c, { framework }) => {
      const task = c.task(framework)
      return (
        task && {
          framework: task.framework,
          task: task.task,
          ...(c.chance(20) ? { scale: true } : c.chance(20) ? { wipe: true } : {}),
        }
      )
    },
  },
  finishTask: {
    about: "Ends a task's process, with exit code 0 by default. An app with one task can be named instead of the task.",
    group: 'work',
    draw: (c) => aTask(c),
  },
  failTask: {
    about:
      "Ends a task's process, with exit code 1 by default. If its container is still being launched, the pull, fetch or start fails.",
    group: 'work',
    draw: (c) => aTask(c, { exitCode: 1 }),
  },
  exceedMemory: {
    about: 'A task exceeds the memory of its container, and Mesos ends the container.',
    group: 'work',
    draw: (c) => aTask(c),
  },
  failLaunches: {
    about:
      'From now on, launches on the `agent` or of the `app` (without both: all launches) fail at the `step`. Running tasks are not affected.',
    group: 'work',
    sample: () => ({ step: 'start' }),
    draw: (c) => ({ step: c.pick(LAUNCH_STEPS), ...(c.chance(80) ? c.agent() : { app: c.appId() }) }),
  },
  repairLaunches: {
    about: 'Ends the `failLaunches` actions with this `agent` or `app`; without both, all of them.',
    group: 'work',
    draw: (c) => (c.chance(50) ? c.agent() : {}),
  },
  setHealth: {
    about: 'Sets the result of the health checks of a task.',
    group: 'work',
    draw: (c) => aTask(c, { healthy: c.chance(50) }),
  },
  answerOffer: {
    about: "Answers the framework's next offer of an agent: launches these apps or tasks if they fit, or declines.",
    group: 'frameworks',
    draw: (c) => {
      const launch = c.chance(60) ? [c.appId()] : []
      return on(c, c.pick(['marathon', 'batch']), () => ({ ...c.agent(), launch, refuseMs: c.pick([1000, 60_000]) }))
    },
  },
  suppress: {
    about: 'The framework wants no offers. Impossible for Marathon.',
    group: 'frameworks',
    menu: ['offers', 1],
    draw: (c) => c.framework(),
  },
  revive: {
    about: 'The framework wants offers again, and its filters are removed. Impossible for Marathon.',
    group: 'frameworks',
    menu: ['offers', 2],
    draw: (c) => c.framework(),
  },
  reconcile: {
    about: 'The framework asks for the state of its tasks; a hoarder does not. `roles` has no effect.',
    group: 'frameworks',
    menu: ['offers', 3],
    draw: (c) => c.framework(),
  },
  teardown: {
    about:
      'POST /teardown to the master: removes the framework and ends its tasks. With `frameworkId`, only the registration with this id.',
    group: 'frameworks',
    menu: ['scheduler', 3],
    draw: (c) => c.framework(),
  },
  crashScheduler: {
    about: "Ends the scheduler's process.",
    group: 'frameworks',
    menu: ['scheduler', 1],
    draw: (c) => c.framework(),
  },
  restartScheduler: {
    about:
      'Starts the scheduler again. With takeover, starts a second one while the first still runs; with forgets, without its stored data.',
    group: 'frameworks',
    menu: ['scheduler', 2],
    draw: (c) => ({ ...c.framework(), takeover: c.chance(30) }),
  },
  setWeight: {
    about: "Sets a role's weight.",
    group: 'operator',
    draw: (c) => ({ role: c.pick(['prod', 'dev']), weight: c.pick([0.5, 1, 3]) }),
  },
  setQuota: {
    about:
      "Sets a role's quota. With force, its guarantees may exceed the cluster, and its limits may be below what it uses.",
    group: 'operator',
    draw: (c) => ({
      role: c.pick(['prod', 'dev']),
      guarantees: c.pick(['', 'cpus:1']),
      limits: c.pick(['cpus:1', 'cpus:4']),
    }),
  },
  reserve: {
    about: 'Reserves resources of an agent for a role. Reservations with different labels are kept apart.',
    group: 'operator',
    draw: (c) => ({ ...c.agent(), role: 'prod', resources: 'cpus:0.5' }),
  },
  unreserve: {
    about: 'Removes the reservation with these labels. `destroyVolumes` first destroys its unused persistent volumes.',
    group: 'operator',
    draw: (c) => ({ ...c.agent(), role: 'prod', resources: 'cpus:0.5' }),
  },
  crashMaster: {
    about: "Ends the master's process.",
    group: 'operator',
    menu: ['master', 1],
    draw: () => ({}),
  },
  restartMaster: {
    about: 'Starts the master again.',
    group: 'operator',
    menu: ['master', 2],
    draw: () => ({}),
  },
  addAgent: {
    about: 'Starts one more agent. Its `tasks`, `executors` and `reserved` need an `agentId`.',
    group: 'agents',
    sample: ({ document }, n) => ({ agent: { ...document.agents.at(-1), count: undefined, id: `agent-new-${n}` } }),
    draw: (c) => ({ agent: { id: `late-${c.at}`, resources: 'cpus:2;mem:1024;ports:[31000-31009]' } }),
  },
  unregisterAgent: {
    about: 'The agent shuts down and unregisters.',
    group: 'agents',
    menu: ['agentProcess', 3],
    draw: (c) => c.agent(),
  },
  crashAgent: {
    about: "Ends the agent's process. Its executors continue to run.",
    group: 'agents',
    menu: ['agentProcess', 1],
    draw: (c) => c.agent(),
  },
  restartAgent: {
    about:
      "Starts the agent's process again: with `rebooted` after a reboot of its host, with `newId` as a new agent. Other `resources` need one of the two.",
    group: 'agents',
    menu: ['agentProcess', 2],
    draw: (c) => c.agent(),
  },
  markAgentGone: {
    about: 'Tells the master that the agent will not return.',
    group: 'agents',
    menu: ['agentService', 4],
    draw: (c) => c.agent(),
  },
  deactivateAgent: {
    about: 'The agent is no longer offered.',
    group: 'agents',
    menu: ['agentService', 2],
    draw: (c) => c.agent(),
  },
  reactivateAgent: {
    about: 'The agent is offered again.',
    group: 'agents',
    menu: ['agentService', 3],
    draw: (c) => c.agent(),
  },
  drainAgent: {
    about:
      'Kills all tasks of the agent and launches no new ones there. As in Mesos, a v0 command executor ignores `maxGraceMs`.',
    group: 'agents',
    menu: ['agentService', 1],
    draw: (c) => ({ ...c.agent(), markGone: c.chance(30), ...(c.chance(50) ? { maxGraceMs: 1000 } : {}) }),
  },
  scheduleMaintenance: {
    about: "POST /maintenance/schedule with a window for the agent's machine. Its frameworks get inverse offers.",
    group: 'agents',
    sample: () => ({ startMs: 60_000, durationMs: 60_000 }),
    draw: (c) => ({ ...c.agent(), startMs: c.whole(0, 60_000), ...(c.chance(50) ? { durationMs: 10_000 } : {}) }),
  },
  cancelMaintenance: {
    about: 'POST /maintenance/schedule without the machine.',
    group: 'agents',
    draw: (c) => c.agent(),
  },
  startMaintenance: {
    about: 'POST /machine/down: the agent is shut down, and none may register from its machine.',
    group: 'agents',
    draw: (c) => c.agent(),
  },
  stopMaintenance: {
    about: 'POST /machine/up: the maintenance is over, and an agent may register again.',
    group: 'agents',
    draw: (c) => c.agent(),
  },
  crashExecutor: {
    about: 'Ends the process of the executor `ID@AGENT`.',
    group: 'agents',
    draw: (c) => found('executor', c.executor()),
  },
  crashDaemon: {
    about: 'Ends the process-daemon of an agent.',
    group: 'agents',
    draw: (c) => c.agent(),
  },
  restartDaemon: {
    about: 'Starts the process-daemon again.',
    group: 'agents',
    draw: (c) => c.agent(),
  },
  ...NETWORK_DESCRIPTIONS,
}
