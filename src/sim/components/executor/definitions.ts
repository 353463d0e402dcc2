/** Definitions of all components that run in a container. */
import type { Definition } from '../../kernel/definition.ts'
import { DOCKER_EXECUTOR } from './docker.ts'
import { EXEC_DRIVER } from './driver.ts'
import { EXEC_LIBRARY } from './library.ts'
import { CUSTOM_EXECUTOR, DEFAULT_EXECUTOR } from './multi.ts'
import { NESTED_CONTAINER } from './nested.ts'
import { COMMAND_EXECUTOR } from './single.ts'
import { TASK } from './task.ts'

export const EXECUTOR_DEFINITIONS: readonly Definition[] = [
  EXEC_DRIVER,
  EXEC_LIBRARY,
  COMMAND_EXECUTOR,
  DOCKER_EXECUTOR,
  CUSTOM_EXECUTOR,
  DEFAULT_EXECUTOR,
  NESTED_CONTAINER,
  TASK,
]
