/**
 * Table of all actions of a scenario, that is user actions and faults: keys and allowed kinds of frameworks.
 * The parser, the JSON Schema and the canonical form of a document use this table, so it is
 * part of the page's first script. Data for menus, editors and random clusters is in `descriptions.ts`.
 */
import { LAUNCH_STEPS, type LaunchStep } from '../launchFailures.ts'
import { coded } from '../errors/coded.ts'
import type { AgentDocument, ForeignDocument, FrameworkDocument, TaskDocument } from '../scenario/document.ts'
import { AGENT } from '../scenario/agent.ts'
import { TASKS } from '../scenario/framework.ts'
import { between, ownRole, quantities, role, someText, unreserved, weight } from '../scenario/leaves.ts'
import { MAX_REPEAT_NUMBERS, type Repeat } from '../scenario/repeats.ts'
import type { Span } from '../scenario/settings.ts'
import {
  type Key,
  boolean,
  choice,
  document,
  either,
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

interface OnFramework {
  readonly framework: string
}
interface OnAgent {
  readonly agent: string
}
interface OnApp extends OnFramework {
  /** Id of the app. */
  readonly app: string
  readonly force?: boolean
}
interface OnRoles extends OnFramework {
  /** Roles of the framework; absent for all its roles. */
  readonly roles?: readonly string[]
}
interface OnReservation extends OnAgent {
  readonly role: string
  readonly resources: string
  readonly labels?: Readonly<Record<string, string>>
}
interface OnNext {
  readonly from: string
  readonly to: string
  /** Name of the message; absent for the next message of any name. */
  readonly name?: string
}
/** Launches on an agent, of an app, or both; without either key, all launches. */
interface OnLaunches {
  readonly agent?: string
  readonly app?: string
}
type Nothing = Readonly<Record<never, never>>

/** Keys of each action besides `atMs` and `do`, in the document's form: keys with a default may be absent. */
export interface ActionKeys {
  submitApp: OnFramework & { readonly app: ForeignDocument; readonly force?: boolean }
  updateApp: OnFramework & { readonly app: ForeignDocument; readonly force?: boolean }
  submitGroup: OnFramework & { readonly group: ForeignDocument; readonly force?: boolean }
  scaleApp: OnApp & { readonly instances: number }
  restartApp: OnApp
  destroyApp: OnApp
  resetDelay: OnApp
  /** Any other request to Marathon; `list` is a request body that is a JSON list. */
  request: OnFramework & {
    readonly method: string
    readonly path: string
    readonly query?: Readonly<Record<string, string>>
    readonly body?: ForeignDocument
    readonly list?: readonly (ForeignDocument | string)[]
  }
  /** A call of an external scheduler, in the JSON of the scheduler API. */
  call: OnFramework & { readonly call: ForeignDocument; readonly repeats?: readonly Repeat[] }
  /** `force`: cancels without a deployment that restores the former state. */
  cancelDeployment: OnApp
  submitTasks: OnFramework & { readonly tasks: readonly TaskDocument[] }
  submitProcess: OnFramework & { readonly process: ForeignDocument }
  stopProcess: OnFramework & { readonly process: string }
  reloadProcess: OnFramework & { readonly process: string }
  restartProcess: OnFramework & { readonly process: string }
  killTask: OnFramework & { readonly task: string; readonly scale?: boolean; readonly wipe?: boolean }
  finishTask: { readonly task: string; readonly exitCode?: number }
  failTask: { readonly task: string; readonly exitCode?: number }
  exceedMemory: { readonly task: string }
  failLaunches: OnLaunches & { readonly step: LaunchStep }
  repairLaunches: OnLaunches
  setHealth: { readonly task: string; readonly healthy: boolean }
  /** Answers the next offer of an agent in place of the scheduler. */
  answerOffer: OnFramework &
    OnAgent & {
      /** Ids of apps or tasks, one launch each; if empty, the offer is declined. */
      readonly launch?: readonly string[]
      /** Duration of the decline's filter; absent for the framework's own. */
      readonly refuseMs?: number
    }
  suppress: OnRoles
  revive: OnRoles
  reconcile: OnRoles
  /** `frameworkId`: the id that the master assigned, if the framework has registered more than once. */
  teardown: OnFramework & { readonly frameworkId?: string }
  crashScheduler: OnFramework
  /** `forgets`: the scheduler's stored state is lost, including its framework id. */
  restartScheduler: OnFramework & { readonly takeover?: boolean; readonly forgets?: boolean }
  crashMaster: Nothing
  restartMaster: Nothing
  addAgent: { readonly agent: AgentDocument }
  unregisterAgent: OnAgent
  crashAgent: OnAgent
  restartAgent: OnAgent & {
    /** The agent's host was rebooted, so that no executor survived. */
    readonly rebooted?: boolean
    /** The agent's work directory was deleted, so that it registers with a new id. */
    readonly newId?: boolean
    /** New resources of the agent, valid from now on. */
    readonly resources?: string
  }
  markAgentGone: OnAgent
  deactivateAgent: OnAgent
  reactivateAgent: OnAgent
  drainAgent: OnAgent & { readonly maxGraceMs?: number; readonly markGone?: boolean }
  /** Start of the maintenance of the agent's machine; without `durationMs` it never ends. */
  scheduleMaintenance: OnAgent & { readonly startMs: number; readonly durationMs?: number }
  cancelMaintenance: OnAgent
  startMaintenance: OnAgent
  stopMaintenance: OnAgent
  crashExecutor: { readonly executor: string }
  crashDaemon: OnAgent
  restartDaemon: OnAgent
  reserve: OnReservation
  unreserve: OnReservation & { readonly destroyVolumes?: boolean }
  setWeight: { readonly role: string; readonly weight: number }
  setQuota: { readonly role: string; readonly guarantees: string; readonly limits: string; readonly force?: boolean }
  cutLink: { readonly between: readonly [string, string] }
  /** Cuts messages from one component, or from all components of its host, to another. */
  cutOneWay: { readonly from: string; readonly to: string }
  healLink: { readonly between: readonly [string, string] }
  /** Reports the closed connection to `of`; the `peer` still considers it open. */
  closeConnection: { readonly of: string; readonly peer: string }
  /** Sets the latency of the link `between`, or of all links without it. */
  setLatency: { readonly between?: readonly [string, string]; readonly latencyMs: Span }
  loseNext: OnNext & { readonly count?: number }
  duplicateNext: OnNext & { readonly count?: number }
  delayNext: OnNext & { readonly byMs: number }
  deliverAt: { readonly message: string; readonly deliverMs: number }
}

export type ActionName = keyof ActionKeys

interface ActionEntry<A extends ActionName> {
  /** Keys besides `atMs` and `do`. */
  readonly keys: { readonly [K in keyof ActionKeys[A]]-?: Key<unknown> }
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
const someRoles = may(list(role(), 100))
const name = may(someText('messageName'))
const exitCode = may(whole(0, 255))
const repeats = list(list(whole(-MAX_MS, MAX_MS), MAX_REPEAT_NUMBERS, 1), MAX_REPEAT_NUMBERS)
const launches = { agent: may(someText('agentId')), app: may(someText('appId')) }
const labels = may(map(someText('name'), text('value', 1000), 100))
const reservation = { agent, role: must(ownRole()), resources: must(unreserved()), labels }

/** An executor as `ID@AGENT`. */
const executor = must(text('executor', 400, (id) => (/^.+@[^@]+$/.test(id) ? null : coded('badExecutor'))))
/** Id of a message, `SENDER#n`. */
const message = must(text('messageId', 400, (id) => (/^.+#\d+$/.test(id) ? null : coded('badMessageId'))))

export const ACTIONS: { readonly [A in ActionName]: ActionEntry<A> } = {
  submitApp: {
    keys: { framework, app: must(document()), force },
    frameworks: ['marathon'],
  },
  updateApp: {
    keys: { framework, app: must(document('id')), force },
    frameworks: ['marathon'],
  },
  submitGroup: {
    keys: { framework, group: must(document()), force },
    frameworks: ['marathon'],
  },
  scaleApp: {
    keys: { framework, app, instances: must(whole(0, 1_000_000)), force },
    frameworks: ['marathon'],
  },
  restartApp: {
    keys: { framework, app, force },
    frameworks: ['marathon'],
  },
  /** The only route on which `force` is true by default (docs/reference/marathon.md#rest-interface). */
  destroyApp: {
    keys: { framework, app, force: or(boolean(), true) },
    frameworks: ['marathon'],
  },
  resetDelay: {
    keys: { framework, app, force },
    frameworks: ['marathon'],
  },
  request: {
    keys: {
      framework,
      method: must(choice('POST', 'PUT', 'PATCH', 'DELETE')),
      path: must(text('path', 1000, (path) => (path.startsWith('/v2/') ? null : coded('badPath')))),
      query: may(map(someText('name'), text('value', 1000), 100)),
      body: may(document()),
      list: may(list(either(text(), document()), 10_000)),
    },
    frameworks: ['marathon'],
  },
  call: {
    keys: { framework, call: must(document('type')), repeats: may(repeats) },
    frameworks: ['external'],
  },
  cancelDeployment: {
    keys: { framework, app, force },
    frameworks: ['marathon'],
  },
  submitTasks: {
    keys: { framework, tasks: must(TASKS) },
    frameworks: ['batch'],
  },
  submitProcess: {
    keys: { framework, process: must(document()) },
    frameworks: ['bcs'],
  },
  stopProcess: {
    keys: { framework, process: must(someText('processName')) },
    frameworks: ['bcs'],
  },
  reloadProcess: {
    keys: { framework, process: must(someText('processName')) },
    frameworks: ['bcs'],
  },
  restartProcess: {
    keys: { framework, process: must(someText('processName')) },
    frameworks: ['bcs'],
  },
  killTask: {
    keys: { framework, task, scale: or(boolean(), false), wipe: or(boolean(), false) },
    frameworks: ['marathon', 'batch', 'bcs'],
  },
  finishTask: { keys: { task, exitCode } },
  failTask: { keys: { task, exitCode } },
  exceedMemory: { keys: { task } },
  failLaunches: { keys: { step: must(choice(...LAUNCH_STEPS)), ...launches } },
  repairLaunches: { keys: launches },
  setHealth: { keys: { task, healthy: must(boolean()) } },
  answerOffer: {
    keys: { framework, agent, launch: or(list(someText('appOrTaskId'), 100), []), refuseMs: may(ms()) },
    frameworks: ['marathon', 'batch'],
  },
  suppress: { keys: { framework, roles: someRoles } },
  revive: { keys: { framework, roles: someRoles } },
  reconcile: { keys: { framework, roles: someRoles } },
  teardown: { keys: { framework, frameworkId: may(text()) } },
  crashScheduler: { keys: { framework } },
  restartScheduler: { keys: { framework, takeover: or(boolean(), false), forgets: may(boolean()) } },
  crashMaster: { keys: {} },
  restartMaster: { keys: {} },
  addAgent: { keys: { agent: must(AGENT) } },
  unregisterAgent: { keys: { agent } },
  crashAgent: { keys: { agent } },
  restartAgent: { keys: { agent, rebooted: may(boolean()), newId: may(boolean()), resources: may(unreserved()) } },
  markAgentGone: { keys: { agent } },
  deactivateAgent: { keys: { agent } },
  reactivateAgent: { keys: { agent } },
  drainAgent: { keys: { agent, maxGraceMs: may(ms()), markGone: or(boolean(), false) } },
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
  cutOneWay: { keys: { from: component, to: component } },
  healLink: { keys: { between: must(between()) } },
  closeConnection: { keys: { of: component, peer: component } },
  setLatency: { keys: { between: may(between()), latencyMs: must(span()) } },
  loseNext: { keys: { from: component, to: component, name, count: or(whole(1, 1_000_000), 1) } },
  duplicateNext: { keys: { from: component, to: component, name, count: or(whole(1, 1_000_000), 1) } },
  delayNext: { keys: { from: component, to: component, name, byMs: must(ms()) } },
  deliverAt: { keys: { message, deliverMs: must(ms()) } },
}

export const ACTION_NAMES = Object.keys(ACTIONS) as readonly ActionName[]
