/** Loaded on demand by `../loading.ts`: the components of BCS. */
import type { Definition } from '../../kernel/definition.ts'
import { DAEMON, DAEMON_PROCESS } from '../bcs/daemon/daemon.ts'
import { PROCESS_DRIVER } from '../bcs/executor/driver.ts'
import { PROCESS_EXECUTOR, PROCESS_EXECUTOR_TASK } from '../bcs/executor/executor.ts'
import { OS_PROCESS } from '../bcs/osProcess.ts'
import { REGISTRY } from '../bcs/registry.ts'
import { BCS, BCS_MACHINES } from '../bcs/scheduler/scheduler.ts'

export const definitions: readonly Definition[] = [
  BCS,
  ...BCS_MACHINES,
  PROCESS_DRIVER,
  PROCESS_EXECUTOR,
  PROCESS_EXECUTOR_TASK,
  DAEMON,
  DAEMON_PROCESS,
  OS_PROCESS,
  REGISTRY,
]
