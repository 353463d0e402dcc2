/** An operator's dynamic reservations. Source: master/http.cpp, _reserve, _unreserve, _operation; validation.cpp. */
import { asObjects, type Fields } from '#base/json.ts'
import { splitByReservation } from '#model/reservations.ts'
import { containsResources, formatResources, resourcesOf, subtractResources } from '#model/resources.ts'
import type { ParseErrors } from '#model/scheduler/reader.ts'
import { readResources } from '#model/scheduler/resources.ts'
import { unusedResources } from '#sim/components/master/operatorReservations.ts'
import type { Reply } from '../http.ts'
import { textReply } from '../v1.ts'
import { type Master, performChecked, refusalReply } from './perform.ts'

/** `request` has the `resources`, and may have `source`: existing reservations that a RESERVE replaces. */
export function changeReservation(master: Master, action: 'reserve' | 'unreserve', id: string, request: Fields): Reply {
  const agent = master.view.data.agents.get(id)
  if (!agent) return textReply(400, 'No agent found with specified ID')
  const faults: ParseErrors = []
  const entries = asObjects(request['resources'])
  const resources = resourcesOf(readResources(faults, entries))
  const invalid = (why: string) => textReply(400, `Invalid ${action.toUpperCase()} operation: ${why}`)
  if (faults[0] !== undefined) return invalid(faults[0])
  if (resources.length === 0 || resources.some(({ role, labels }) => role === '*' || labels === undefined))
    return invalid('Expecting a list of dynamically reserved resources')
  if (resources.some(({ volume }) => volume !== undefined))
    return invalid('A persistent volume cannot be reserved or unreserved')
  if (action === 'reserve' && entries.some((entry) => entry['allocation_info'] !== undefined))
    return invalid('the operator API only allows reservations to be made to unallocated resources')
  if (request['source'] !== undefined || entries.some((entry) => asObjects(entry['reservations']).length > 1))
    return textReply(501, "The simulated master supports neither refined reservations nor 'source'")

  const parts = splitByReservation(resources)
  const requests = parts.map(({ role, labels, amounts }) => ({
    do: action,
    agent: agent.name,
    role,
    resources: formatResources(amounts),
    labels,
  }))
  for (const actionRequest of requests) {
    const refusal = master.session.whyRefused(actionRequest)
    if (refusal) return refusalReply(refusal, 409)
  }
  // Each reservation was checked alone above, but they must also fit together.
  let free = unusedResources(agent)
  for (const { amounts } of action === 'reserve' ? parts : []) {
    if (!containsResources(free, amounts)) return textReply(409, `The agent ${agent.name} has too few unused resources`)
    free = subtractResources(free, amounts)
  }
  return performChecked(master, requests, 202)
}
