/**
 * Says which strings of a scheduler API call stay when a scenario is shared: those that the simulated master acts on.
 * The rules mirror the JSON: `[rule]` applies to a list's items; a function picks a rule by its `parent` object.
 * A key or a string without a rule becomes a placeholder. `NUMBER` and `oneOf` keep only a string of the expected form.
 */
import { isPlainObject } from '#base/json.ts'
import { matchesPathSchema } from '../../marathon/ids.ts'
import { CAPABILITIES } from '../../scenario/framework.ts'
import { textFromBytes, uuidFromBytes } from '../../scheduler/bytes.ts'
import { CALL_TYPES } from '../../scheduler/calls.ts'
import {
  ADDRESS,
  ARGUMENTS,
  BOOLEAN,
  type RuleSelector,
  COMMAND,
  CREDENTIAL,
  IMAGE,
  keepIf,
  KEEP,
  NAME,
  NUMBER,
  oneOf,
  REDACT,
  redactAs,
  type Rule,
  taskNameRule,
  TextRule,
} from '../rules.ts'
import { APP_ID_VARIABLE, RESERVATION_LABEL, VARIABLE_NAME, variableValueRule } from './variables.ts'

const ID = { value: KEEP }
const DURATION = { nanoseconds: NUMBER }
const KILL_POLICY = { grace_period: DURATION }
const ruleByLabelKey: RuleSelector = (_, { parent }) => RESERVATION_LABEL.valueFor(parent['key'])
const RESERVATION_LABELS = { labels: [{ key: RESERVATION_LABEL.name, value: ruleByLabelKey }] } as const
const LABELS = { labels: [{ key: NAME, value: redactAs('label') }] } as const

/** A custom executor gets its command as base64, or as plain text. It stays encoded if nothing is redacted. */
const DATA = new TextRule('command', (text, placeholders) => {
  const command = textFromBytes(text) ?? text
  const cleaned = placeholders.redactCommand(command)
  return cleaned === command ? text : cleaned
})

const RESERVATION = { type: oneOf('STATIC', 'DYNAMIC'), role: KEEP, principal: REDACT, labels: RESERVATION_LABELS }
const RESOURCES: Rule = [
  {
    name: KEEP,
    type: oneOf('SCALAR', 'RANGES', 'SET'),
    scalar: { value: NUMBER },
    ranges: { range: [{ begin: NUMBER, end: NUMBER }] },
    role: KEEP,
    set: { item: [REDACT] },
    revocable: {},
    allocation_info: { role: KEEP },
    reservation: RESERVATION,
    reservations: [RESERVATION],
    disk: {
      persistence: { id: KEEP },
      volume: { container_path: KEEP, mode: oneOf('RO', 'RW') },
      source: { type: oneOf('PATH', 'MOUNT'), path: { root: KEEP }, mount: { root: KEEP } },
    },
  },
]

const ruleByVariableName: RuleSelector = (_, { parent: { name } }) =>
  name === APP_ID_VARIABLE ? keepIf(matchesPathSchema, redactAs('environment')) : variableValueRule(name)

const COMMAND_INFO: Rule = {
  value: COMMAND,
  shell: BOOLEAN,
  user: REDACT,
  arguments: ARGUMENTS,
  uris: [{ value: ADDRESS }],
  environment: {
    variables: [{ name: VARIABLE_NAME, type: oneOf('VALUE', 'SECRET'), value: ruleByVariableName, secret: CREDENTIAL }],
  },
}

const CONTAINER: Rule = {
  type: oneOf('DOCKER', 'MESOS'),
  docker: { image: IMAGE, force_pull_image: BOOLEAN, parameters: [{ key: NAME, value: redactAs('parameter') }] },
  mesos: { image: { type: oneOf('DOCKER', 'APPC'), docker: { name: IMAGE } } },
}

const EXECUTOR: Rule = {
  type: oneOf('DEFAULT', 'CUSTOM'),
  executor_id: ID,
  framework_id: ID,
  command: COMMAND_INFO,
  container: CONTAINER,
  resources: RESOURCES,
  shutdown_grace_period: DURATION,
  labels: LABELS,
}

const TASK: Rule = {
  name: (_, { parent: { task_id: id } }) => taskNameRule(isPlainObject(id) ? id['value'] : ''),
  task_id: ID,
  agent_id: ID,
  resources: RESOURCES,
  command: COMMAND_INFO,
  executor: EXECUTOR,
  container: CONTAINER,
  health_check: {
    type: oneOf('COMMAND', 'HTTP', 'TCP'),
    command: COMMAND_INFO,
    http: { path: ADDRESS },
    delay_seconds: NUMBER,
    interval_seconds: NUMBER,
    timeout_seconds: NUMBER,
    consecutive_failures: NUMBER,
    grace_period_seconds: NUMBER,
  },
  kill_policy: KILL_POLICY,
  max_completion_time: DURATION,
  labels: LABELS,
  data: DATA,
}

const OPERATION: Rule = {
  type: oneOf('LAUNCH', 'LAUNCH_GROUP', 'RESERVE', 'UNRESERVE', 'CREATE', 'DESTROY'),
  launch: { task_infos: [TASK] },
  launch_group: { executor: EXECUTOR, task_group: { tasks: [TASK] } },
  reserve: { resources: RESOURCES },
  unreserve: { resources: RESOURCES },
  create: { volumes: RESOURCES },
  destroy: { volumes: RESOURCES },
}

/** One rule serves the payloads of all calls, because a key means the same in each. */
const ANY_PAYLOAD: Rule = {
  framework_info: {
    id: ID,
    name: KEEP,
    hostname: KEEP,
    user: REDACT,
    principal: REDACT,
    checkpoint: BOOLEAN,
    webui_url: ADDRESS,
    role: KEEP,
    roles: [KEEP],
    capabilities: [{ type: oneOf(...CAPABILITIES) }],
    failover_timeout: NUMBER,
    labels: LABELS,
  },
  roles: [KEEP],
  suppressed_roles: [KEEP],
  offer_ids: [ID],
  inverse_offer_ids: [ID],
  operations: [OPERATION],
  filters: { refuse_seconds: NUMBER },
  task_id: ID,
  agent_id: ID,
  executor_id: ID,
  tasks: [{ task_id: ID, agent_id: ID }],
  kill_policy: KILL_POLICY,
  uuid: keepIf((text) => uuidFromBytes(text) !== null),
  data: DATA,
  requests: [{ resources: RESOURCES }],
}

export const CALL: Rule = {
  type: oneOf(...CALL_TYPES),
  framework_id: ID,
  ...Object.fromEntries(CALL_TYPES.map((type) => [type.toLowerCase(), ANY_PAYLOAD])),
}
