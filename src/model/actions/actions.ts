/**
 * Table of all actions of a scenario, that is user actions and faults: keys and allowed kinds of frameworks.
 * The parser, the JSON Schema and the canonical form of a document use this table, so it is
 * part of the page's first script. Menus, editors and random clusters have their own tables in this folder.
 */
import { LAUNCH_STEPS } from '../launchFailures.ts'
import { coded } from '../errors/coded.ts'
import type { FrameworkDocument } from '../scenario/document.ts'
import { AGENT } from '../scenario/agent.ts'
import { TASKS } from '../scenario/framework.ts'
import { between, ownRole, quantities, role, someText, unreserved, weight } from '../scenario/leaves.ts'
import { MAX_REPEAT_NUMBERS } from '../scenario/repeats.ts'
import {
  boolean,
  choice,
  document,
  either,
  type Key,
  type KeysIn,
  list,
  map,
  MAX_MS,
  may,
  ms,
  must,
  or,
  span,
  text,
  whole,
} from '../scenario/shape.ts'

/** Keys of each action besides `atMs` and `do`, in the document's form: keys with a default may be absent. */
export type ActionKeys = { readonly [A in ActionName]: KeysIn<(typeof TABLE)[A]['keys']> }

export type ActionName = keyof typeof TABLE

interface ActionEntry<K = Readonly<Record<string, Key<unknown>>>> {
  /** Keys besides `atMs` and `do`. */
  readonly keys: K
  /** Kinds of frameworks that the action accepts; absent for all. */
  readonly frameworks?: readonly FrameworkDocument['kind'][]
}

const framework = must(someText('frameworkId'))
const agent = must(someText('agentId'))
const app = must(someText('appId'))
/** Also the id of an app with exactly one task. */
const task = must(someText('taskId'))
const component = must(someText('componentId'))
const force = or(boolean(), false)
/** Roles of the framework; absent for all its roles. */
const someRoles = may(list(role(), 100))
/** Name of a message; absent for the next message of any name. */
const name = may(someText('messageName'))
const exitCode = may(whole(0, 255))
const repeats = list(list(whole(-MAX_MS, MAX_MS), MAX_REPEAT_NUMBERS, 1), MAX_REPEAT_NUMBERS)
/** Launches on an agent, of an app, or both; without either key, all launches. */
const launches = { agent: may(someText('agentId')), app: may(someText('appId')) }
const labels = may(map(someText('name'), text('value', 1000), 100))
const reservation = { agent, role: must(ownRole()), resources: must(unreserved()), labels }

/** An executor as `ID@AGENT`. */
const executor = must(text('executor', 400, (id) => (/^.+@[^@]+$/.test(id) ? null : coded('badExecutor'))))
/** Id of a message, `SENDER#n`. */
const message = must(text('messageId', 400, (id) => (/^.+#\d+$/.test(id) ? null : coded('badMessageId'))))

/** An action on a framework of one of these kinds. */
function on<K>(
  frameworks: readonly FrameworkDocument['kind'][],
  keys: K,
): ActionEntry<{ framework: typeof framework } & K> {
  return { keys: { framework, ...keys }, frameworks }
}

const TABLE = {
  submitApp: on(['marathon'], { app: must(document()), force }),
  updateApp: on(['marathon'], { app: must(document('id')), force }),
  submitGroup: on(['marathon'], { group: must(document()), force }),
  scaleApp: on(['marathon'], { app, instances: must(whole(0, 1_000_000)), force }),
  restartApp: on(['marathon'], { app, force }),
  /** The only route on which `force` is true by default (docs/reference/marathon.md#rest-interface). */
  destroyApp: on(['marathon'], { app, force: or(boolean(), true) }),
  resetDelay: on(['marathon'], { app, force }),
  /** Any other request to Marathon; `list` is a request body that is a JSON list. */
  request: on(['marathon'], {
    method: must(choice('POST', 'PUT', 'PATCH', 'DELETE')),
    path: must(text('path', 1000, (path) => (path.startsWith('/v2/') ? null : coded('badPath')))),
    query: may(map(someText('name'), text('value', 1000), 100)),
    body: may(document()),
    list: may(list(either(text(), document()), 10_000)),
  }),
  /** A call of an external scheduler, in the JSON of the scheduler API. */
  call: on(['external'], { call: must(document('type')), repeats: may(repeats) }),
  /** `force`: cancels without a deployment that restores the former state. */
  cancelDeployment: on(['marathon'], { app, force }),
  submitTasks: on(['batch'], { tasks: must(TASKS) }),
  submitProcess: on(['bcs'], { process: must(document()) }),
  stopProcess: on(['bcs'], { process: must(someText('processName')) }),
  reloadProcess: on(['bcs'], { process: must(someText('processName')) }),
  restartProcess: on(['bcs'], { process: must(someText('processName')) }),
  killTask: on(['marathon', 'batch', 'bcs'], { task, scale: or(boolean(), false), wipe: or(boolean(), false) }),
  finishTask: { keys: { task, exitCode } },
  failTask: { keys: { task, exitCode } },
  exceedMemory: { keys: { task } },
  failLaunches: { keys: { step: must(choice(...LAUNCH_STEPS)), ...launches } },
  repairLaunches: { keys: launches },
  setHealth: { keys: { task, healthy: must(boolean()) } },
  /** `launch`: ids of apps or tasks, one launch each, or none to decline. `refuseMs`: absent for the framework's own. */
  answerOffer: on(['marathon', 'batch'], {
    agent,
    launch: or(list(someText('appOrTaskId'), 100), []),
    refuseMs: may(ms()),
  }),
  suppress: { keys: { framework, roles: someRoles } },
  revive: { keys: { framework, roles: someRoles } },
  reconcile: { keys: { framework, roles: someRoles } },
  /** `frameworkId`: the id that the master assigned, if the framework has registered more than once. */
  teardown: { keys: { framework, frameworkId: may(text()) } },
  crashScheduler: { keys: { framework } },
  /** `forgets`: the scheduler's stored state is lost, including its framework id. */
  restartScheduler: { keys: { framework, takeover: or(boolean(), false), forgets: may(boolean()) } },
  crashMaster: { keys: {} },
  restartMaster: { keys: {} },
  addAgent: { keys: { agent: must(AGENT) } },
  unregisterAgent: { keys: { agent } },
  crashAgent: { keys: { agent } },
  /** `rebooted`: no executor survived. `newId`: the work directory was deleted. `resources`: valid from now on. */
  restartAgent: { keys: { agent, rebooted: may(boolean()), newId: may(boolean()), resources: may(unreserved()) } },
  markAgentGone: { keys: { agent } },
  deactivateAgent: { keys: { agent } },
  reactivateAgent: { keys: { agent } },
  drainAgent: { keys: { agent, maxGraceMs: may(ms()), markGone: or(boolean(), false) } },
  /** Without `durationMs` the maintenance never ends. */
  scheduleMaintenance: { keys: { agent, startMs: must(ms(-MAX_MS)), durationMs: may(ms()) } },
  cancelMaintenance: { keys: { agent } },
  startMaintenance: { keys: { agent } },
  stopMaintenance: { keys: { agent } },
  crashExecutor: { keys: { executor } },
  crashDaemon: { keys: { agent } },
  restartDaemon: { keys: { agent } },
  reserve: { keys: reservation },
  unreserve: { keys: { ...reservation, destroyVolumes: may(boolean()) } },
  setWeight: { keys: { role: must(role()), weight: must(weight()) } },
  setQuota: {
    keys: { role: must(role()), guarantees: must(quantities()), limits: must(quantities()), force: may(boolean()) },
  },
  cutLink: { keys: { between: must(between()) } },
  /** Cuts messages from one component, or from all components of its host, to another. */
  cutOneWay: { keys: { from: component, to: component } },
  healLink: { keys: { between: must(between()) } },
  /** Reports the closed connection to `of`; the `peer` still considers it open. */
  closeConnection: { keys: { of: component, peer: component } },
  /** Sets the latency of the link `between`, or of all links without it. */
  setLatency: { keys: { between: may(between()), latencyMs: must(span()) } },
  loseNext: { keys: { from: component, to: component, name, count: or(whole(1, 1_000_000), 1) } },
  duplicateNext: { keys: { from: component, to: component, name, count: or(whole(1, 1_000_000), 1) } },
  delayNext: { keys: { from: component, to: component, name, byMs: must(ms()) } },
  deliverAt: { keys: { message, deliverMs: must(ms()) } },
}

export const ACTIONS: Readonly<Record<ActionName, ActionEntry>> = TABLE

export const ACTION_NAMES = Object.keys(ACTIONS) as readonly ActionName[]
