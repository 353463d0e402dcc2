/** Redaction allowlist (`../rules.ts`) for a scenario: plain keys by their type, embedded documents by their path. */
import type { ActionKeys, ActionName } from '../../actions/actions.ts'
import type { Noun } from '../../errors/coded.ts'
import { parseLabels, labelsText } from '../../resources.ts'
import type { AgentDocument, FrameworkDocument } from '../../scenario/document.ts'
import { SCENARIO } from '../../scenario/table.ts'
import {
  type RuleSelector,
  IMAGE,
  type Allowlist,
  labelValueRule,
  KEEP,
  REDACT,
  type Rule,
  taskNameRule,
  TextRule,
  URI,
} from '../rules.ts'
import { BCS_PROCESS } from './bcs.ts'
import { CALL } from './calls.ts'
import { APP, requestBodyRule, GROUP, POD, QUERY } from './marathon.ts'
import { rulesFromSchema } from './shapes.ts'

/** Texts that name a part of the cluster or decide where a task runs. */
const NAMES: ReadonlySet<Noun> = new Set<Noun>([
  'title',
  'id',
  'agentId',
  'frameworkId',
  'assignedId',
  'executorId',
  'executor',
  'taskId',
  'appId',
  'appOrTaskId',
  'processName',
  'componentId',
  'messageId',
  'messageName',
  'hostname',
  'region',
  'zone',
  'role',
  'attributeName',
  'attributeValue',
  'regex',
  'resourceNames',
  'featureNames',
])

/** Resources as text. Only the labels of reservations, between braces after the role, are the user's own words. */
const RESOURCES = new TextRule('label', (text, placeholders) =>
  text.replace(/\{([^{}]*:[^{}]*)\}/g, (braces, labels: string) => {
    const pairs = Object.entries(parseLabels(labels))
    const cleaned = pairs.map(([key, value]) => [key, labelValueRule(key).clean(value, placeholders)] as const)
    const isSame = cleaned.every(([, value], i) => value === pairs[i]?.[1])
    return isSame ? braces : `{${labelsText(Object.fromEntries(cleaned))}}`
  }),
)

const AGENT: Allowlist<AgentDocument> = {
  tasks: [{ name: (_, { holder }) => taskNameRule(holder['id']), image: IMAGE }],
}
const TASKS = [{ image: IMAGE }] as const
const label: RuleSelector = (_, { key }) => labelValueRule(key)
const RESERVATION = { labels: { '*': label } }
const body: RuleSelector = (_, { holder }) => requestBodyRule(holder['path'])

const FRAMEWORKS: { readonly [F in FrameworkDocument as F['kind']]: Allowlist<F> } = {
  marathon: { name: KEEP, apps: [() => APP], pods: [() => POD] },
  batch: { name: KEEP, tasks: TASKS, offerConstraints: KEEP },
  hoarder: { name: KEEP },
  bcs: { name: KEEP },
  external: { name: KEEP },
}

const ACTIONS: { readonly [A in ActionName]?: Allowlist<ActionKeys[A]> } = {
  submitApp: { app: () => APP },
  updateApp: { app: () => APP },
  submitGroup: { group: () => GROUP },
  request: {
    path: URI,
    query: { '*': (_, { key }) => (Object.hasOwn(QUERY, key) ? QUERY[key] : undefined) ?? REDACT },
    body,
    list: [body],
  },
  call: { call: () => CALL },
  submitTasks: { tasks: TASKS },
  submitProcess: { process: BCS_PROCESS },
  teardown: { frameworkId: KEEP },
  addAgent: { agent: AGENT },
  reserve: RESERVATION,
  unreserve: RESERVATION,
}

export const SCENARIO_RULES: Rule = rulesFromSchema(
  SCENARIO,
  { agents: [AGENT], frameworks: [FRAMEWORKS], actions: [ACTIONS] },
  (spec) => {
    // The default for strings not listed above. A `written` string has its own grammar, such as resources or a rate.
    if (spec.kind === 'written') return spec.what === 'resources' ? RESOURCES : KEEP
    return NAMES.has(spec.what) ? KEEP : REDACT
  },
)
