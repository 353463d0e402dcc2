/** Bodies of Marathon's REST calls, events and health probes. Source: docs/reference/marathon.md#rest-interface. */

/** HTTP request; the message's name is method and path template. */
export interface HttpRequest {
  /** Actual path with ids, such as `/v2/apps/web`. */
  readonly path: string
  readonly query?: Readonly<Record<string, string>>
  readonly body?: unknown
}

/** HTTP answer; the message's name is the status. */
export interface HttpAnswer {
  /** Method and path of the answered request. */
  readonly request: string
  readonly headers?: Readonly<Record<string, string>>
  /** Absent if the answer has no content (204). */
  readonly body?: unknown
}

/** Event of the stream; the message's name is the type. The other members depend on the type. */
export interface MarathonEvent {
  readonly eventType: string
  /** ISO 8601 time. */
  readonly timestamp: string
  readonly [key: string]: unknown
}

export interface StatusUpdateEvent extends MarathonEvent {
  readonly slaveId: string
  readonly taskId: string
  readonly taskStatus: string
  readonly message: string
  readonly appId: string
  readonly host: string
  readonly ipAddresses: readonly unknown[]
  readonly ports: readonly number[]
  /** ISO 8601 time. */
  readonly version: string
}

/** A health or readiness check by Marathon, as the task receives it. */
export interface Probe {
  /** Path of the request, or null for a TCP check. */
  readonly path: string | null
  readonly port: number | null
  /** Id of the waiting check; the task returns it in its answer. */
  readonly check: string
  /** Set if `port` is a port of the host that is not mapped to the task. */
  readonly unmapped?: true
}

/** A task's answer to a probe. */
export type ProbeAnswer = Pick<Probe, 'check'>
