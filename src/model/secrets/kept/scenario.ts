/**
 * Says which strings of a scenario stay when it is shared. All others become `redacted-N`. Most are decided by their kind
 * in the scenario's schema; the allowlists here add exceptions, and the rules for embedded documents such as apps.
 *
 * The rules mirror the document. `[rule]` applies to each item of a list, and the key `'*'` to all other keys. A function
 * picks a rule by the value, its `key`, or its `parent` object.
 */
import type { ActionKeys, ActionName } from '../../actions/actions.ts'
import type { Noun } from '../../errors/coded.ts'
import { parseLabels, labelsText } from '../../resources.ts'
import type { AgentDocument, FrameworkDocument } from '../../scenario/document.ts'
import type { SpecOfKind } from '../../scenario/shape.ts'
import { SCENARIO } from '../../scenario/table.ts'
import { type Allowlist, untyped } from '../allowlist.ts'
import {
  type RuleSelector,
  IMAGE,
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

/** Texts that name a part of the cluster or decide where a task runs, by the noun (`what`) that the schema has for them. */
const KEPT_TEXT_KINDS: ReadonlySet<Noun> = new Set<Noun>([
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
  tasks: [{ name: (_, { parent }) => taskNameRule(parent['id']), image: IMAGE }],
}
const TASKS = [{ image: IMAGE }] as const
const label: RuleSelector = (_, { key }) => labelValueRule(key)
const RESERVATION = { labels: { '*': label } }
const body: RuleSelector = (_, { parent }) => requestBodyRule(parent['path'])

const FRAMEWORK_BY_KIND: { readonly [F in FrameworkDocument as F['kind']]: Allowlist<F> } = {
  marathon: { name: KEEP, apps: [untyped(APP)], pods: [untyped(POD)] },
  batch: { name: KEEP, tasks: TASKS, offerConstraints: KEEP },
  hoarder: { name: KEEP },
  bcs: { name: KEEP },
  external: { name: KEEP },
}

const ACTION_BY_NAME: { readonly [A in ActionName]?: Allowlist<ActionKeys[A]> } = {
  submitApp: { app: untyped(APP) },
  updateApp: { app: untyped(APP) },
  submitGroup: { group: untyped(GROUP) },
  request: {
    path: URI,
    query: { '*': (_, { key }) => (Object.hasOwn(QUERY, key) ? QUERY[key] : undefined) ?? REDACT },
    body,
    list: [body],
  },
  call: { call: untyped(CALL) },
  submitTasks: { tasks: TASKS },
  submitProcess: { process: BCS_PROCESS },
  teardown: { frameworkId: KEEP },
  addAgent: { agent: AGENT },
  reserve: RESERVATION,
  unreserve: RESERVATION,
}

/** The rule for a string that no allowlist names. A `parsedText` has its own grammar, such as resources or a rate. */
function defaultRule({ kind, what }: SpecOfKind<'text' | 'parsedText'>): TextRule {
  if (kind === 'parsedText') return what === 'resources' ? RESOURCES : KEEP
  return KEPT_TEXT_KINDS.has(what) ? KEEP : REDACT
}

/** Frameworks and actions have variants, and `rulesFromSchema` picks the allowlist by their `kind` or `do`. */
const ALLOWLIST: Rule = { agents: [AGENT], frameworks: [FRAMEWORK_BY_KIND], actions: [ACTION_BY_NAME] }

export const SCENARIO_RULES = rulesFromSchema(SCENARIO, ALLOWLIST, defaultRule)
