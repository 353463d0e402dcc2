/**
 * Table of all actions of a scenario, that is user actions and faults: keys, allowed kinds of frameworks, and the
 * name on a time axis. The parser, the JSON Schema and the canonical form of a document use this table, so it is
 * part of the page's first script. Data for menus, editors and random clusters is in `descriptions.ts`.
 */
import { LAUNCH_STEPS, type LaunchStep } from '../launchFailures.ts'
import { coded } from '../errors/coded.ts'
import type { AgentDocument, ForeignDocument, FrameworkDocument, TaskDocument } from '../scenario/document.ts'
import { AGENT } from '../scenario/agent.ts'
import { TASKS } from '../scenario/framework.ts'
import { between, ownRole, quantities, role, someText, unreserved, weight } from '../scenario/leaves.ts'
import type { Span } from '../scenario/settings.ts'
import {
  type Key,
  boolean,
  choice,
  document,
  list,
  map,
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
    readonly list?: readonly ForeignDocument[]
  }
  /** A call of an external scheduler, in the JSON of the scheduler API. */
  call: OnFramework & { readonly call: ForeignDocument }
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
  teardown: OnFramework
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
  unreserve: OnReservation
  setWeight: { readonly role: string; readonly weight: number }
  setQuota: { readonly role: string; readonly guarantees: string; readonly limits: string }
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

/** A text in both languages of the page. */
export interface Labels {
  readonly en: string
  readonly zh: string
}

interface ActionEntry<A extends ActionName> {
  readonly name: Labels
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
const launches = { agent: may(someText('agentId')), app: may(someText('appId')) }

/** An executor as `ID@AGENT`. */
const executor = must(text('executor', 400, (id) => (/^.+@[^@]+$/.test(id) ? null : coded('badExecutor'))))
/** Id of a message, `SENDER#n`. */
const message = must(text('messageId', 400, (id) => (/^.+#\d+$/.test(id) ? null : coded('badMessageId'))))

export const ACTIONS: { readonly [A in ActionName]: ActionEntry<A> } = {
  submitApp: {
    name: { en: 'submit app', zh: '提交应用' },
    keys: { framework, app: must(document()), force },
    frameworks: ['marathon'],
  },
  updateApp: {
    name: { en: 'update app', zh: '更新应用' },
    keys: { framework, app: must(document('id')), force },
    frameworks: ['marathon'],
  },
  submitGroup: {
    name: { en: 'submit group', zh: '提交应用组' },
    keys: { framework, group: must(document()), force },
    frameworks: ['marathon'],
  },
  scaleApp: {
    name: { en: 'scale app', zh: '扩缩应用' },
    keys: { framework, app, instances: must(whole(0, 1_000_000)), force },
    frameworks: ['marathon'],
  },
  restartApp: {
    name: { en: 'restart app', zh: '重启应用' },
    keys: { framework, app, force },
    frameworks: ['marathon'],
  },
  /** The only route on which `force` is true by default (docs/reference/marathon.md#rest-interface). */
  destroyApp: {
    name: { en: 'destroy app', zh: '销毁应用' },
    keys: { framework, app, force: or(boolean(), true) },
    frameworks: ['marathon'],
  },
  resetDelay: {
    name: { en: 'reset delay', zh: '取消延迟' },
    keys: { framework, app, force },
    frameworks: ['marathon'],
  },
  request: {
    name: { en: 'request', zh: '请求' },
    keys: {
      framework,
      method: must(choice('POST', 'PUT', 'PATCH', 'DELETE')),
      path: must(text('path', 1000, (path) => (path.startsWith('/v2/') ? null : coded('badPath')))),
      query: may(map(someText('name'), text('value', 1000), 100)),
      body: may(document()),
      list: may(list(document(), 10_000)),
    },
    frameworks: ['marathon'],
  },
  call: {
    name: { en: 'scheduler calls', zh: '调度器调用' },
    keys: { framework, call: must(document('type')) },
    frameworks: ['external'],
  },
  cancelDeployment: {
    name: { en: 'cancel deployment', zh: '取消部署' },
    keys: { framework, app, force },
    frameworks: ['marathon'],
  },
  submitTasks: {
    name: { en: 'submit tasks', zh: '提交任务' },
    keys: { framework, tasks: must(TASKS) },
    frameworks: ['batch'],
  },
  submitProcess: {
    name: { en: 'submit process', zh: '提交进程' },
    keys: { framework, process: must(document()) },
    frameworks: ['bcs'],
  },
  stopProcess: {
    name: { en: 'stop process', zh: '停止进程' },
    keys: { framework, process: must(someText('processName')) },
    frameworks: ['bcs'],
  },
  reloadProcess: {
    name: { en: 'reload process', zh: '重新加载进程' },
    keys: { framework, process: must(someText('processName')) },
    frameworks: ['bcs'],
  },
  restartProcess: {
    name: { en: 'restart process', zh: '重启进程' },
    keys: { framework, process: must(someText('processName')) },
    frameworks: ['bcs'],
  },
  killTask: {
    name: { en: 'kill task', zh: '终止任务' },
    keys: { framework, task, scale: or(boolean(), false), wipe: or(boolean(), false) },
    frameworks: ['marathon', 'batch', 'bcs'],
  },
  finishTask: { name: { en: 'task finishes', zh: '任务完成' }, keys: { task, exitCode } },
  failTask: { name: { en: 'task fails', zh: '任务失败' }, keys: { task, exitCode } },
  exceedMemory: { name: { en: 'memory limit exceeded', zh: '超出内存上限' }, keys: { task } },
  failLaunches: {
    name: { en: 'launches fail', zh: '启动开始失败' },
    keys: { step: must(choice(...LAUNCH_STEPS)), ...launches },
  },
  repairLaunches: { name: { en: 'launches repaired', zh: '启动恢复正常' }, keys: launches },
  setHealth: { name: { en: 'health changes', zh: '健康状况改变' }, keys: { task, healthy: must(boolean()) } },
  answerOffer: {
    name: { en: 'offer answered', zh: '答复邀约' },
    keys: { framework, agent, launch: or(list(someText('appOrTaskId'), 100), []), refuseMs: may(ms()) },
    frameworks: ['marathon', 'batch'],
  },
  suppress: { name: { en: 'suppress offers', zh: '暂停接收邀约' }, keys: { framework, roles: someRoles } },
  revive: { name: { en: 'revive offers', zh: '重新接收邀约' }, keys: { framework, roles: someRoles } },
  reconcile: { name: { en: 'reconcile', zh: '状态核对' }, keys: { framework, roles: someRoles } },
  teardown: { name: { en: 'tear framework down', zh: '关闭框架' }, keys: { framework } },
  crashScheduler: { name: { en: 'scheduler crashes', zh: '调度器崩溃' }, keys: { framework } },
  restartScheduler: {
    name: { en: 'scheduler starts again', zh: '调度器重启' },
    keys: { framework, takeover: or(boolean(), false), forgets: may(boolean()) },
  },
  crashMaster: { name: { en: 'master crashes', zh: '管理节点崩溃' }, keys: {} },
  restartMaster: { name: { en: 'master starts again', zh: '管理节点重启' }, keys: {} },
  addAgent: { name: { en: 'agent added', zh: '加入代理节点' }, keys: { agent: must(AGENT) } },
  unregisterAgent: { name: { en: 'agent shuts down', zh: '代理节点正常关闭' }, keys: { agent } },
  crashAgent: { name: { en: 'agent crashes', zh: '代理节点崩溃' }, keys: { agent } },
  restartAgent: {
    name: { en: 'agent starts again', zh: '代理节点重启' },
    keys: { agent, rebooted: may(boolean()), newId: may(boolean()), resources: may(unreserved()) },
  },
  markAgentGone: { name: { en: 'agent marked gone', zh: '标记代理节点离开' }, keys: { agent } },
  deactivateAgent: { name: { en: 'agent deactivated', zh: '停用代理节点' }, keys: { agent } },
  reactivateAgent: { name: { en: 'agent reactivated', zh: '重新启用代理节点' }, keys: { agent } },
  drainAgent: {
    name: { en: 'agent drained', zh: '排空代理节点' },
    keys: { agent, maxGraceMs: may(ms()), markGone: or(boolean(), false) },
  },
  scheduleMaintenance: {
    name: { en: 'maintenance scheduled', zh: '安排维护' },
    keys: { agent, startMs: must(ms()), durationMs: may(ms()) },
  },
  cancelMaintenance: { name: { en: 'maintenance called off', zh: '取消维护' }, keys: { agent } },
  startMaintenance: { name: { en: 'machine taken down', zh: '机器下线维护' }, keys: { agent } },
  stopMaintenance: { name: { en: 'machine back up', zh: '机器结束维护' }, keys: { agent } },
  crashExecutor: { name: { en: 'executor crashes', zh: '执行器崩溃' }, keys: { executor } },
  crashDaemon: { name: { en: 'daemon crashes', zh: '常驻进程崩溃' }, keys: { agent } },
  restartDaemon: { name: { en: 'daemon starts again', zh: '常驻进程重启' }, keys: { agent } },
  reserve: {
    name: { en: 'resources reserved', zh: '预留资源' },
    keys: { agent, role: must(ownRole()), resources: must(unreserved()) },
  },
  unreserve: {
    name: { en: 'resources unreserved', zh: '取消预留' },
    keys: { agent, role: must(ownRole()), resources: must(unreserved()) },
  },
  setWeight: { name: { en: 'weight set', zh: '设置权重' }, keys: { role: must(role()), weight: must(weight()) } },
  setQuota: {
    name: { en: 'quota set', zh: '设置配额' },
    keys: { role: must(role()), guarantees: must(quantities()), limits: must(quantities()) },
  },
  cutLink: { name: { en: 'link cut', zh: '断开链路' }, keys: { between: must(between()) } },
  cutOneWay: { name: { en: 'link cut one way', zh: '单向断开链路' }, keys: { from: component, to: component } },
  healLink: { name: { en: 'link healed', zh: '恢复链路' }, keys: { between: must(between()) } },
  closeConnection: { name: { en: 'connection half open', zh: '连接半开' }, keys: { of: component, peer: component } },
  setLatency: {
    name: { en: 'latency set', zh: '设置延迟' },
    keys: { between: may(between()), latencyMs: must(span()) },
  },
  loseNext: {
    name: { en: 'next message will be lost', zh: '下一条消息将丢失' },
    keys: { from: component, to: component, name, count: or(whole(1, 1_000_000), 1) },
  },
  duplicateNext: {
    name: { en: 'next message will arrive twice', zh: '下一条消息将送达两次' },
    keys: { from: component, to: component, name, count: or(whole(1, 1_000_000), 1) },
  },
  delayNext: {
    name: { en: 'next message will be late', zh: '下一条消息将迟到' },
    keys: { from: component, to: component, name, byMs: must(ms()) },
  },
  deliverAt: { name: { en: 'delivery moved', zh: '改变送达时间' }, keys: { message, deliverMs: must(ms()) } },
}

export const ACTION_NAMES = Object.keys(ACTIONS) as readonly ActionName[]
