/** Loaded on demand by `../loading.ts`: the default and custom executors, and the v1 executor library. */
import { EXEC_LIBRARY } from '../executor/library.ts'
import { CUSTOM_EXECUTOR, DEFAULT_EXECUTOR } from '../executor/multi.ts'
import { NESTED_CONTAINER } from '../executor/nested.ts'

export const definitions = [EXEC_LIBRARY, CUSTOM_EXECUTOR, DEFAULT_EXECUTOR, NESTED_CONTAINER]
