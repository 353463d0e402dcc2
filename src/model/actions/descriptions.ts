/** Help texts and dialog groups of the actions (`actions.ts`). Loaded on demand. */
import type { ActionName } from './actions.ts'

/** The groups of the dialog that lists all actions, in its order, with the explanation of each action. */
export const ACTION_GROUPS = {
  operator: {
    setWeight: "Sets a role's weight.",
    setQuota:
      "Sets a role's quota. With force, its guarantees may exceed the cluster, and its limits may be below what it uses.",
    reserve: 'Reserves resources of an agent for a role. Reservations with different labels are kept apart.',
    unreserve:
      'Removes the reservation with these labels. `destroyVolumes` first destroys its unused persistent volumes.',
    crashMaster: "Ends the master's process.",
    restartMaster: 'Starts the master again.',
  },
  work: {
    submitApp: 'POST /v2/apps.',
    updateApp:
      'PUT /v2/apps/{id} with the changed keys. With `replace`, `app` is the whole definition (`partialUpdate=false`).',
    submitGroup:
      'POST /v2/groups, or PUT for an existing group: deploys all its apps together, in the order of their dependencies.',
    scaleApp: 'PUT /v2/apps/{id} with another number of instances.',
    restartApp: 'POST /v2/apps/{id}/restart.',
    destroyApp: 'DELETE /v2/apps/{id}. `force` is true by default.',
    resetDelay: 'DELETE /v2/queue/{id}/delay. `force` has no effect.',
    request: 'Any other POST, PUT, PATCH or DELETE request to Marathon. `list` is a body that is a JSON list.',
    cancelDeployment:
      'DELETE /v2/deployments/{id} for the deployment of the app: restores the previous state, or with force stops without restoring it.',
    submitTasks: 'Gives a batch framework more tasks.',
    stopJob: 'Kills the launched tasks of a job, and withdraws those that are waiting or still to arrive.',
    submitProcess: 'Submits a BCS Process.',
    stopProcess: 'Stops a BCS Process.',
    reloadProcess: 'Runs the reload command of a BCS Process. No effect with `asImplemented`.',
    restartProcess: 'Restarts the processes of a BCS Process on their agents. No effect with `asImplemented`.',
    killTask:
      'Asks the framework to kill a task. With scale, Marathon reduces the number of instances; with wipe, it deletes the instance and its reservations.',
    finishTask:
      "Ends a task's process, with exit code 0 by default. An app with one task can be named instead of the task.",
    failTask:
      "Ends a task's process, with exit code 1 by default. If its container is still being launched, the pull, fetch or start fails.",
    exceedMemory: 'A task exceeds the memory of its container, and Mesos ends the container.',
    failLaunches:
      'From now on, launches on the `agent`, of the `framework` or of the `app` (without any: all launches) fail at the `step`. Running tasks are not affected.',
    repairLaunches:
      'Ends the `failLaunches` actions with this `agent`, `framework` or `app`; without any, all of them.',
    setHealth: 'Sets the result of the health checks of a task.',
  },
  agents: {
    addAgent: 'Starts one more agent. Its `tasks`, `executors` and `reserved` need an `agentId`.',
    unregisterAgent: 'The agent shuts down and unregisters.',
    powerOff:
      "The agent's host dies with all its processes. No connection is closed, so the master notices only by its pings. `restartAgent` then counts as a reboot.",
    crashAgent: "Ends the agent's process. Its executors continue to run.",
    restartAgent:
      "Starts the agent's process again: with `rebooted` after a reboot of its host, with `newId` as a new agent. Other `resources` need one of the two, make it a new agent, and must cover its reservations. Added resources need neither if its `reconfigurationPolicy` is `additive`.",
    markAgentGone: 'Tells the master that the agent will not return.',
    deactivateAgent: 'The agent is no longer offered.',
    reactivateAgent: 'The agent is offered again.',
    drainAgent:
      'Kills all tasks of the agent and launches no new ones there. As in Mesos, a v0 command executor ignores `maxGraceMs`.',
    scheduleMaintenance:
      "POST /maintenance/schedule with a window for the agent's machine. Its frameworks get inverse offers.",
    cancelMaintenance: 'POST /maintenance/schedule without the machine.',
    startMaintenance: 'POST /machine/down: the agent is shut down, and none may register from its machine.',
    stopMaintenance: 'POST /machine/up: the maintenance is over, and an agent may register again.',
    crashExecutor: 'Ends the process of the executor `ID@AGENT`.',
    crashDaemon: 'Ends the process-daemon of an agent.',
    restartDaemon: 'Starts the process-daemon again.',
  },
  frameworks: {
    call: 'A call of an external scheduler, as JSON of the scheduler API, version 1. Each entry of `repeats` sends it again: the ms since the previous time, then for each offer the difference between its number and that of the previous offer.',
    answerOffer:
      "Answers the framework's next offer of an agent: launches these apps or tasks if they fit, or declines.",
    suppress: 'The framework wants no offers. Impossible for Marathon.',
    revive: 'The framework wants offers again, and its filters are removed. Impossible for Marathon.',
    reconcile: 'The framework asks for the state of its tasks; a hoarder does not. `roles` has no effect.',
    teardown:
      'POST /teardown to the master: removes the framework and ends its tasks. With `frameworkId`, only the registration with this id.',
    crashScheduler: "Ends the scheduler's process.",
    restartScheduler:
      'Starts the scheduler again. With takeover, starts a second one while the first still runs; with forgets, without its stored data.',
  },
  network: {
    cutLink: 'All messages between the two components are lost.',
    cutOneWay: 'Messages in one direction are lost; the other direction works. healLink ends it.',
    healLink: 'The link works again.',
    closeConnection:
      'A half-open connection: `of` notices that its connection to `peer` is closed, and `peer` does not.',
    setLatency: 'Sets the latency of one link or of all links.',
    loseNext: 'The next messages from one component to the other are lost.',
    duplicateNext: 'The next messages from one component to the other arrive twice.',
    delayNext: 'The next message from one component to the other is delayed.',
    loseMessage:
      'Loses the `nth` message with this `name` from `from` to `to` that is sent at `atMs` or later. In `from` and `to`, * stands for any text. Or `message` gives its id; it is then spared if it has another `name` or `to`.',
    deliverAt: 'Sets the arrival time of one message, which `message` or the other keys name as in `loseMessage`.',
  },
} satisfies Record<string, Partial<Record<ActionName, string>>>

export type ActionGroup = keyof typeof ACTION_GROUPS
export type NetworkAction = keyof typeof ACTION_GROUPS.network

const { operator, work, agents, frameworks, network } = ACTION_GROUPS

/** Explanations for the schema, editors and the list of all keys. Its type makes sure that each action has a group. */
export const ABOUT_ACTIONS: Readonly<Record<ActionName, string>> = {
  ...operator,
  ...work,
  ...agents,
  ...frameworks,
  ...network,
}
