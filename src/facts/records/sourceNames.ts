/** The names that the source code of Mesos and of Tencent's framework BCS gives to the trace's components and calls. */
import { mentions } from '#model/trace/messageParts.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** Executors of BCS: `INDEX.APP.NAMESPACE.CLUSTER.NANOSECONDS@AGENT`. Source: docs/reference/bcs.md#ids. */
const BCS_EXECUTOR = /^exec(?:utor|driver):\d+\.[^.]+\.[^.]+\.[^.]+\.\d{16,}@/

export const PROCESS_EXECUTOR = 'process-executor'
export const PROCESS_DAEMON = 'process-daemon'

/** The libprocess actors inside the two drivers. Source: sched.cpp, exec.cpp. */
export const DRIVER_PROCESSES = { driver: 'SchedulerProcess', execdriver: 'ExecutorProcess' } as const

/** The classes of the two drivers, by role. */
export const DRIVER_CLASSES: Readonly<Record<string, string>> = {
  driver: 'MesosSchedulerDriver',
  execdriver: 'MesosExecutorDriver',
}

export function isBcsExecutor(component: string): boolean {
  return BCS_EXECUTOR.test(component)
}

/** Empty if the component has no other name. */
export function sourceNameOf(component: string): string {
  if (isBcsExecutor(component)) return PROCESS_EXECUTOR
  if (component.startsWith('daemon:')) return PROCESS_DAEMON
  if (component.startsWith('driver:')) return DRIVER_PROCESSES.driver
  return component.startsWith('execdriver:') ? DRIVER_PROCESSES.execdriver : ''
}

/** Methods of the interfaces `Executor` and `Manager`, by message. Source: docs/reference/bcs.md#executor, #daemon. */
const BCS_CALLS: ReadonlyMap<string, string> = new Map([
  ['launchTaskGroup', 'LaunchTaskgroup'],
  ['shutdown', 'Shutdown'],
  ['acknowledged', 'AckTaskStatusMessage'],
  ['POST /heartbeat', 'HeartBeat'],
  ['POST /process', 'CreateProcess'],
  ['GET /process/{id}/status', 'InspectProcessStatus'],
  ['PUT /process/{id}/stop/{timeout}', 'StopProcess'],
  ['DELETE /process/{id}', 'DeleteProcess'],
  ['PUT /process/{id}/reload', 'ReloadProcess'],
  ['PUT /process/{id}/restart', 'RestartProcess'],
])

/** The BCS method that the message at a trace index calls. For `frameworkMessage`, the body selects the method. */
export function bcsMethodNameOf(trace: TraceStore, sent: number): string | undefined {
  const name = trace.nameAt(sent)
  if (name !== 'frameworkMessage' && !BCS_CALLS.has(name)) return undefined
  if (!isBcsExecutor(trace.fromAt(sent))) return undefined
  return BCS_CALLS.get(name) ?? (mentions(trace, sent, 'RELOAD') ? 'ReloadTasks' : 'RestartTasks')
}
