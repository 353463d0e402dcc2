/** The commands by which the agent recognizes a framework's own executor. Any other one uses the v0 driver. */

/** The executor of the BCS framework has its own driver. Source: docs/reference/bcs.md#ids, #executor. */
export const PROCESS_EXECUTOR = './bcs-process-executor'
/** A batch framework's executor for the v1 API. */
export const HTTP_EXECUTOR = './custom-http-executor'
