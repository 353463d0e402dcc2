/** Redaction allowlist (`../rules.ts`) for a scenario: plain keys by their type, embedded documents by their path. */
import type { ActionKeys, ActionName } from '../../actions/actions.ts'
import type { Noun } from '../../errors/coded.ts'
import { labelsOf, labelsText } from '../../resources.ts'
import type { AgentDocument, FrameworkDocument } from '../../scenario/document.ts'
import { SCENARIO } from '../../scenario/table.ts'
import { type Choice, IMAGE, type Kept, labelValue, NAME, OTHER, type Rule, taskName, TextRule, URI } from '../rules.ts'
import { BCS_PROCESS } from './bcs.ts'
import { CALL } from './calls.ts'
import { APP, bodyFor, GROUP, POD, QUERY } from './marathon.ts'
import { ruleOf } from './shapes.ts'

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
    const pairs = Object.entries(labelsOf(labels))
    const cleaned = pairs.map(([key, value]) => [key, labelValue(key).clean(value, placeholders)] as const)
    const isSame = cleaned.every(([, value], i) => value === pairs[i]?.[1])
    return isSame ? braces : `{${labelsText(Object.fromEntries(cleaned))}}`
  }),
)

const AGENT: Kept<AgentDocument> = { tasks: [{ name: (_, { holder }) => taskName(holder['id']), image: IMAGE }] }
const TASKS = [{ image: IMAGE }] as const
const label: Choice = (_, { key }) => labelValue(key)
const RESERVATION = { labels: { '*': label } }
const body: Choice = (_, { holder }) => bodyFor(holder['path'])

const FRAMEWORKS: { readonly [F in FrameworkDocument as F['kind']]: Kept<F> } = {
  marathon: { name: NAME, apps: [() => APP], pods: [() => POD] },
  batch: { name: NAME, tasks: TASKS, offerConstraints: NAME },
  hoarder: { name: NAME },
  bcs: { name: NAME },
  external: { name: NAME },
}

const ACTIONS: { readonly [A in ActionName]?: Kept<ActionKeys[A]> } = {
  submitApp: { app: () => APP },
  updateApp: { app: () => APP },
  submitGroup: { group: () => GROUP },
  request: {
    path: URI,
    query: { '*': (_, { key }) => (Object.hasOwn(QUERY, key) ? QUERY[key] : undefined) ?? OTHER },
    body,
    list: [body],
  },
  call: { call: () => CALL },
  submitTasks: { tasks: TASKS },
  submitProcess: { process: BCS_PROCESS },
  teardown: { frameworkId: NAME },
  addAgent: { agent: AGENT },
  reserve: RESERVATION,
  unreserve: RESERVATION,
}

export const KEPT: Rule = ruleOf(
  SCENARIO,
  { agents: [AGENT], frameworks: [FRAMEWORKS], actions: [ACTIONS] },
  (spec) => {
    if (spec.kind === 'written') return spec.what === 'resources' ? RESOURCES : NAME
    return NAMES.has(spec.what) ? NAME : OTHER
  },
)
