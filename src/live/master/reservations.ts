/** An operator's dynamic reservations. Source: master/http.cpp, _reserve, _unreserve, _operation. */
import { formatResources, resourcesOf } from '#model/resources.ts'
import { Reader } from '#model/scheduler/reader.ts'
import { readResources } from '#model/scheduler/resources.ts'
import type { Reply } from '../http.ts'
import { plain } from '../v1.ts'
import { type Master, performChecked, refusalReply } from './perform.ts'

export function changeReservation(master: Master, action: 'reserve' | 'unreserve', id: string, list: unknown): Reply {
  const agent = master.view.books.agents.get(id)?.name
  if (agent === undefined) return plain(400, 'No agent found with specified ID')
  const reader = new Reader()
  const resources = resourcesOf(readResources(reader, list))
  const invalid = (why: string) => plain(400, `Invalid ${action.toUpperCase()} operation: ${why}`)
  const [first] = resources
  if (reader.faults[0] !== undefined) return invalid(reader.faults[0])
  if (!first || resources.some(({ role, labels }) => role === '*' || labels === undefined))
    return invalid('Expecting a list of dynamically reserved resources')
  if (resources.some(({ role, labels, volume }) => role !== first.role || labels !== '' || volume !== undefined))
    return plain(501, "The simulated master takes an operator's reservation for one role, without labels and volumes")
  const amounts = resources.map(({ labels: _labels, ...resource }) => ({ ...resource, role: '*' }))
  const wish = { do: action, agent, role: first.role, resources: formatResources(amounts) }
  const refusal = master.session.whyRefused(wish)
  return refusal ? refusalReply(refusal, 409) : performChecked(master, [wish], 202)
}
