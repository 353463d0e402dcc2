/** Definitions of the components in the container of an app. The others are in `parts/executors.ts`. */
import type { Definition } from '../../kernel/definition.ts'
import { DOCKER_EXECUTOR } from './docker.ts'
import { EXEC_DRIVER } from './driver.ts'
import { COMMAND_EXECUTOR } from './single.ts'
import { TASK } from './task.ts'

export const EXECUTOR_DEFINITIONS: readonly Definition[] = [EXEC_DRIVER, COMMAND_EXECUTOR, DOCKER_EXECUTOR, TASK]
