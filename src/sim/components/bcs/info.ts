/** Names and codes shared by the BCS components. Source: docs/reference/bcs.md#process-data, #daemon. */

export const DAEMON_ERROR_CODES = { create: 1_405_260, inspect: 1_405_261, stop: 1_405_262, delete: 1_405_263 } as const

export const daemonId = (agent: string): string => `daemon:${agent}`
export const processId = (id: string): string => `process:${id}`
