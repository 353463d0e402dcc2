/**
 * The schema of every scenario action (user actions and faults): its keys and the framework kinds that it accepts. The
 * parser, the JSON Schema and the canonical form use this table, so it is in the page's initial bundle. The tables for
 * menus, editors and the fuzzer are separate files in this folder.
 * The numbers are limits: `text(kind, maxLength)`, `list(item, maxItems, minItems)`, `map(key, value, maxEntries)`.
 */
import { LAUNCH_STEPS } from '../launchFailures.ts'
import { coded } from '../errors/coded.ts'
import type { FrameworkDocument } from '../scenario/document.ts'
import { AGENT } from '../scenario/agent.ts'
import { TASKS } from '../scenario/framework.ts'
import { linkEnds, reservableRole, quantities, role, nonEmptyText, unreserved } from '../scenario/leaves.ts'
import { MAX_REPEAT_NUMBERS } from '../scenario/repeats.ts'
import {
  boolean,
  choice,
  anyObject,
  textOr,
  type Key,
  type WrittenKeys,
  list,
  nonEmptyList,
  map,
  MAX_MS,
  optional,
  ms,
  required,
  withDefault,
  positiveNumber,
  span,
  text,
  integer,
} from '../scenario/shape.ts'

/** Keys of each action besides `atMs` and `do`, in the document's form: keys with a default may be absent. */
export type ActionKeys = { readonly [A in ActionName]: WrittenKeys<(typeof TABLE)[A]['keys']> }

export type ActionName = keyof typeof TABLE

interface ActionEntry<K = Readonly<Record<string, Key<unknown>>>> {
  /** Keys besides `atMs` and `do`. */
  readonly keys: K
  /** Kinds of frameworks that the action accepts; absent for all. */
  readonly frameworks?: readonly FrameworkDocument['kind'][]
}

const framework = required(nonEmptyText('frameworkId'))
const agent = required(nonEmptyText('agentId'))
const app = required(nonEmptyText('appId'))
/** The id of a task, or of an app that has exactly one task. */
const task = required(nonEmptyText('taskId'))
/** Two frameworks may use the same task id or app id. */
const anyFramework = optional(nonEmptyText('frameworkId'))
const anyTask = { framework: anyFramework, task }
const component = required(nonEmptyText('componentId'))
const force = withDefault(boolean(), false)
/** Roles of the framework; absent for all its roles. */
const someRoles = optional(list(role(), 100))
/** Name of a message; absent for the next message of any name. */
const name = optional(nonEmptyText('messageName'))
const exitCode = optional(integer(0, 255))
/** Later repetitions of a call, in the compact form of `repeats.ts`. */
const repeats = list(nonEmptyList(integer(-MAX_MS, MAX_MS), MAX_REPEAT_NUMBERS), MAX_REPEAT_NUMBERS)
/** Each key narrows the launches; without any, all launches. */
const launchScope = {
  agent: optional(nonEmptyText('agentId')),
  framework: anyFramework,
  app: optional(nonEmptyText('appId')),
}
const labels = optional(map(nonEmptyText('name'), text('value', 1000), 100))
const reservation = { agent, role: required(reservableRole()), resources: required(unreserved()), labels }

/** An executor as `ID@AGENT`. */
const executor = required(text('executor', 400, (id) => (/^.+@[^@]+$/.test(id) ? null : coded('badExecutor'))))
/** Id of a message, `SENDER#n`. */
const message = optional(text('messageId', 400, (id) => (/^.+#\d+$/.test(id) ? null : coded('badMessageId'))))

/** One message, by its id or by a pattern (`messagePattern.ts`). */
const oneMessage = {
  message,
  name,
  from: optional(nonEmptyText('componentId')),
  to: optional(nonEmptyText('componentId')),
  nth: withDefault(integer(1), 1),
}

/** An action on a framework of one of these kinds. */
function frameworkAction<K>(
  frameworks: readonly FrameworkDocument['kind'][],
  keys: K,
): ActionEntry<{ framework: typeof framework } & K> {
  return { keys: { framework, ...keys }, frameworks }
}

const TABLE = {
  submitApp: frameworkAction(['marathon'], { app: required(anyObject()), force }),
  /** `replace`: sends `partialUpdate=false`, so that omitted keys get their defaults. */
  updateApp: frameworkAction(['marathon'], {
    app: required(anyObject({ requires: ['id'] })),
    force,
    replace: optional(boolean()),
  }),
  submitGroup: frameworkAction(['marathon'], { group: required(anyObject()), force }),
  scaleApp: frameworkAction(['marathon'], { app, instances: required(integer(0, 1_000_000)), force }),
  restartApp: frameworkAction(['marathon'], { app, force }),
  /** The only action on which `force` is true by default (docs/reference/marathon.md#rest-interface). */
  destroyApp: frameworkAction(['marathon'], { app, force: withDefault(boolean(), true) }),
  resetDelay: frameworkAction(['marathon'], { app, force }),
  /** Any other request to Marathon; `list` is a request body that is a JSON list. */
  request: frameworkAction(['marathon'], {
    method: required(choice('POST', 'PUT', 'PATCH', 'DELETE')),
    path: required(text('path', 1000, (path) => (path.startsWith('/v2/') ? null : coded('badPath')))),
    query: optional(map(nonEmptyText('name'), text('value', 1000), 100)),
    body: optional(anyObject()),
    list: optional(list(textOr(text(), anyObject()), 10_000)),
  }),
  /** A call of an external scheduler, in the JSON of the scheduler API. */
  call: frameworkAction(['external'], {
    call: required(anyObject({ requires: ['type'] })),
    repeats: optional(repeats),
  }),
  /** `force`: cancels without a deployment that restores the former state. */
  cancelDeployment: frameworkAction(['marathon'], { app, force }),
  submitTasks: frameworkAction(['batch'], { tasks: required(TASKS) }),
  stopJob: frameworkAction(['batch'], { job: required(nonEmptyText('name')) }),
  submitProcess: frameworkAction(['bcs'], { process: required(anyObject()) }),
  stopProcess: frameworkAction(['bcs'], { process: required(nonEmptyText('processName')) }),
  reloadProcess: frameworkAction(['bcs'], { process: required(nonEmptyText('processName')) }),
  restartProcess: frameworkAction(['bcs'], { process: required(nonEmptyText('processName')) }),
  killTask: frameworkAction(['marathon', 'batch', 'bcs'], {
    task,
    scale: withDefault(boolean(), false),
    wipe: withDefault(boolean(), false),
  }),
  finishTask: { keys: { ...anyTask, exitCode } },
  failTask: { keys: { ...anyTask, exitCode } },
  exceedMemory: { keys: anyTask },
  failLaunches: { keys: { step: required(choice(...LAUNCH_STEPS)), ...launchScope } },
  repairLaunches: { keys: launchScope },
  setHealth: { keys: { ...anyTask, healthy: required(boolean()) } },
  /** Launches one task for each id in `launch`, or declines if it is empty. `refuseMs` defaults to the framework's. */
  answerOffer: frameworkAction(['marathon', 'batch'], {
    agent,
    launch: withDefault(list(nonEmptyText('appOrTaskId'), 100), []),
    refuseMs: optional(ms()),
  }),
  suppress: { keys: { framework, roles: someRoles } },
  revive: { keys: { framework, roles: someRoles } },
  reconcile: { keys: { framework, roles: someRoles } },
  /** `frameworkId`: the id that the master assigned, if the framework has registered more than once. */
  teardown: { keys: { framework, frameworkId: optional(text()) } },
  crashScheduler: { keys: { framework } },
  /** `takeover`: the old scheduler still runs. `forgets`: its stored state is lost, including its framework id. */
  restartScheduler: { keys: { framework, takeover: withDefault(boolean(), false), forgets: optional(boolean()) } },
  crashMaster: { keys: {} },
  restartMaster: { keys: {} },
  addAgent: { keys: { agent: required(AGENT) } },
  unregisterAgent: { keys: { agent } },
  powerOff: { keys: { agent } },
  crashAgent: { keys: { agent } },
  /** `rebooted`: no executor survived. `newId`: the work directory was deleted. `resources`: valid from now on. */
  restartAgent: {
    keys: { agent, rebooted: optional(boolean()), newId: optional(boolean()), resources: optional(unreserved()) },
  },
  markAgentGone: { keys: { agent } },
  deactivateAgent: { keys: { agent } },
  reactivateAgent: { keys: { agent } },
  drainAgent: { keys: { agent, maxGraceMs: optional(ms()), markGone: withDefault(boolean(), false) } },
  /** Without `durationMs` the maintenance never ends. */
  scheduleMaintenance: { keys: { agent, startMs: required(ms(-MAX_MS)), durationMs: optional(ms()) } },
  cancelMaintenance: { keys: { agent } },
  startMaintenance: { keys: { agent } },
  stopMaintenance: { keys: { agent } },
  crashExecutor: { keys: { executor } },
  crashDaemon: { keys: { agent } },
  restartDaemon: { keys: { agent } },
  reserve: { keys: reservation },
  unreserve: { keys: { ...reservation, destroyVolumes: optional(boolean()) } },
  setWeight: { keys: { role: required(role()), weight: required(positiveNumber()) } },
  setQuota: {
    keys: {
      role: required(role()),
      guarantees: required(quantities()),
      limits: required(quantities()),
      force: optional(boolean()),
    },
  },
  cutLink: { keys: { between: required(linkEnds()) } },
  /** Cuts messages from one component, or from all components of its host, to another. */
  cutOneWay: { keys: { from: component, to: component } },
  healLink: { keys: { between: required(linkEnds()) } },
  /** Reports the closed connection to `of`; the `peer` still considers it open. */
  closeConnection: { keys: { of: component, peer: component } },
  /** Sets the latency of the link `between`, or of all links without it. */
  setLatency: { keys: { between: optional(linkEnds()), latencyMs: required(span()) } },
  loseNext: { keys: { from: component, to: component, name, count: withDefault(integer(1, 1_000_000), 1) } },
  duplicateNext: { keys: { from: component, to: component, name, count: withDefault(integer(1, 1_000_000), 1) } },
  delayNext: { keys: { from: component, to: component, name, byMs: required(ms()) } },
  loseMessage: { keys: oneMessage },
  deliverAt: { keys: { ...oneMessage, deliverMs: required(ms()) } },
}

export const ACTIONS: Readonly<Record<ActionName, ActionEntry>> = TABLE

export const ACTION_NAMES = Object.keys(ACTIONS) as readonly ActionName[]
