/** The schema (`shape.ts`) of a scenario: the JSON document that describes a cluster and the timed actions on it. */
import { ACTION } from './action.ts'
import { AGENT, MAX_AGENTS } from './agent.ts'
import { FRAMEWORK } from './framework.ts'
import { linkEnds, localText, quantities, role } from './leaves.ts'
import { MASTER } from './master.ts'
import {
  type Parsed,
  constant,
  list,
  map,
  ms,
  required,
  nullable,
  object,
  withDefault,
  positiveNumber,
  span,
  integer,
} from './shape.ts'

export const MAX_FRAMEWORKS = 1000
export const MAX_ACTIONS = 10_000

/** Quantities such as `cpus:2;mem:1024`. A limit of 0 allows nothing; a resource that is not listed has no limit. */
const QUOTA = object({ guarantees: withDefault(quantities(), ''), limits: withDefault(quantities(), '') })
export const ROLE = object({ weight: withDefault(positiveNumber(), 1), quota: withDefault(nullable(QUOTA), null) })
/** Overrides the network's latency between two components. A `span` is a range `[min, max]`. */
const LINK = object({ between: required(linkEnds()), latencyMs: required(span()) })
const NETWORK = object({ latencyMs: withDefault(span(), [1, 5]), links: withDefault(list(LINK, 10_000), []) })

export const SCENARIO = object({
  version: required(constant(1)),
  title: withDefault(localText('title', 500), ''),
  seed: withDefault(integer(0, 0xffffffff), 0),
  master: withDefault(MASTER, {}),
  network: withDefault(NETWORK, {}),
  roles: withDefault(map(role(), ROLE, 10_000), {}),
  agents: required(list(AGENT, MAX_AGENTS)),
  frameworks: required(list(FRAMEWORK, MAX_FRAMEWORKS)),
  actions: withDefault(list(ACTION, MAX_ACTIONS), []),
  untilMs: withDefault(nullable(ms()), null),
})
export type ScenarioRead = Parsed<typeof SCENARIO>
