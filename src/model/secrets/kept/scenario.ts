/**
 * Says which strings of a scenario are kept when it is shared. All others may be secret, and become `redacted-N`.
 * By default, a string's kind in the scenario's schema decides (`defaultRule`): an `agentId` is kept, free text is not.
 *
 * Allowlists override that default. They have the structure of the document:
 *
 *     { name: KEEP }                   keeps the member `name`
 *     { tasks: [{ image: IMAGE }] }    applies the rule IMAGE to the `image` of every task
 *     { '*': rule }                    applies to all other keys
 *     (value, { key, parent }) => …    picks a rule by the value, its key, or the object that contains it
 *     untyped(APP)                     applies APP to embedded JSON, whose keys TypeScript cannot check
 */
import { sameJson } from '#base/json.ts'
import type { ActionKeys, ActionName } from '../../actions/actions.ts'
import type { Noun } from '../../errors/coded.ts'
import { MESSAGE_ENTRIES } from '../../messages/index.ts'
import { parseLabels, labelsText } from '../../resources.ts'
import type { AgentDocument, FrameworkDocument } from '../../scenario/document.ts'
import type { SpecOfKind } from '../../scenario/shape.ts'
import { SCENARIO } from '../../scenario/table.ts'
import { type Allowlist, untyped } from '../allowlist.ts'
import {
  type RuleSelector,
  IMAGE,
  KEEP,
  keepIf,
  KEYS,
  NAME,
  REDACT,
  type Rule,
  taskNameRule,
  TextRule,
} from '../rules.ts'
import { BCS_PROCESS } from './bcs.ts'
import { CALL } from './calls.ts'
import { APP, GROUP, POD } from './marathon.ts'
import { QUERY, REQUEST_PATH, requestBodyRule } from './requests.ts'
import { rulesFromSchema } from './shapes.ts'
import { RESERVATION_LABEL } from './variables.ts'

/** These kinds of text are kept because they name a part of the cluster, or decide where a task runs. */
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

/** The names of known requests are templates. Another is named after its path, as in `POST /v2/other`. */
const MESSAGE_NAME = keepIf(
  (name) => MESSAGE_ENTRIES.some((entry) => entry.name === name),
  KEEP.withClean((name, placeholders) => name.replace(/\/.*/s, (path) => REQUEST_PATH.clean(path, placeholders))),
)

const LABELS_IN_BRACES = /\{([^{}]*:[^{}]*)\}/g

/** Keeps a text of resources, except for the labels of reservations: `{owner:ann}` becomes `{redacted-1:redacted-2}`. */
const RESOURCES = new TextRule(/* reported as */ 'label', (text, placeholders) =>
  text.replace(LABELS_IN_BRACES, (original, labels: string) => {
    const pairs = Object.entries(parseLabels(labels))
    const cleaned = pairs.map(
      ([key, value]) =>
        [
          RESERVATION_LABEL.name.clean(key, placeholders),
          RESERVATION_LABEL.valueFor(key).clean(value, placeholders),
        ] as const,
    )
    const isSame = sameJson(cleaned, pairs)
    return isSame ? original : `{${labelsText(Object.fromEntries(cleaned))}}`
  }),
)

const AGENT: Allowlist<AgentDocument> = {
  tasks: [{ name: (_, { parent }) => taskNameRule(parent['id']), image: IMAGE }],
}
const TASKS = [{ image: IMAGE }] as const
const ruleByLabelName: RuleSelector = (_, { key }) => RESERVATION_LABEL.valueFor(key)
const RESERVATION = { labels: untyped({ '*': ruleByLabelName, [KEYS]: RESERVATION_LABEL.name }) }
const ruleByRequestPath: RuleSelector = (_, { parent }) => requestBodyRule(parent['path'])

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
    path: REQUEST_PATH,
    query: untyped({ '*': (_, { key }) => QUERY.get(key) ?? REDACT, [KEYS]: keepIf((key) => QUERY.has(key), NAME) }),
    body: ruleByRequestPath,
    list: [ruleByRequestPath],
  },
  call: { call: untyped(CALL) },
  submitTasks: { tasks: TASKS },
  stopJob: { job: KEEP },
  submitProcess: { process: BCS_PROCESS },
  teardown: { frameworkId: KEEP },
  addAgent: { agent: AGENT },
  reserve: RESERVATION,
  unreserve: RESERVATION,
}

/** The rule for a string that no allowlist names. A `parsedText` has its own grammar, such as resources or a rate. */
function defaultRule({ kind, what: textKind }: SpecOfKind<'text' | 'parsedText'>): TextRule {
  if (kind === 'parsedText') return textKind === 'resources' ? RESOURCES : KEEP
  if (textKind === 'messageName') return MESSAGE_NAME
  return KEPT_TEXT_KINDS.has(textKind) ? KEEP : REDACT
}

/** Frameworks and actions have variants, and `rulesFromSchema` picks the allowlist by their `kind` or `do`. */
const ALLOWLIST: Rule = { agents: [AGENT], frameworks: [FRAMEWORK_BY_KIND], actions: [ACTION_BY_NAME] }

export const SCENARIO_RULES = rulesFromSchema(SCENARIO, ALLOWLIST, defaultRule)
