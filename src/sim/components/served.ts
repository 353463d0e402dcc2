/** Addresses and task details that are not simulated. Added to the responses when a run is served over real HTTP. */

export interface TaskDetails {
  /** Members of Mesos' `Task` as protobuf JSON: `labels`, `discovery`, `container`, `health_check` and the like. */
  readonly jsonFields: Readonly<Record<string, unknown>>
  /** The container's own network; null if the task uses that of its agent. */
  readonly network: { readonly ip: string; readonly name?: string } | null
}

export interface LiveServerInfo {
  /** Address at which the client reaches the master and Marathon. */
  readonly ip: string
  readonly port: number
  readonly detailsOf: (frameworkId: string, taskId: string) => TaskDetails
}

export function hostAndPort(ip: string, port: number): string {
  return `${ip.includes(':') ? `[${ip}]` : ip}:${port}`
}

/** IP address of a task in Marathon's format. Source: slave.cpp, _statusUpdate. */
export function taskAddress(served: LiveServerInfo, frameworkId: string, taskId: string) {
  const ipAddress = served.detailsOf(frameworkId, taskId).network?.ip ?? served.ip
  return { ipAddress, protocol: ipAddress.includes(':') ? 'IPv6' : 'IPv4' }
}

/** The member `container_status`, which an agent adds to each status. Source: slave.cpp, _statusUpdate. */
export function containerStatus(served: LiveServerInfo, frameworkId: string, taskId: string) {
  const { ipAddress, protocol } = taskAddress(served, frameworkId, taskId)
  const name = served.detailsOf(frameworkId, taskId).network?.name
  const network = { ip_addresses: [{ protocol, ip_address: ipAddress }], ...(name === undefined ? {} : { name }) }
  return { container_status: { network_infos: [network] } }
}
