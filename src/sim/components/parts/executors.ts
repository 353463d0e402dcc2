/** The executors of task groups and of frameworks that bring their own, and the library of the v1 executor API. */
import { EXEC_LIBRARY } from '../executor/library.ts'
import { CUSTOM_EXECUTOR, DEFAULT_EXECUTOR } from '../executor/multi.ts'
import { NESTED_CONTAINER } from '../executor/nested.ts'

export const definitions = [EXEC_LIBRARY, CUSTOM_EXECUTOR, DEFAULT_EXECUTOR, NESTED_CONTAINER]
