/** The fields of an agent: its resources and attributes. Each change replays the run. */
import { amountText } from '#narration/text/amounts.ts'
import { parseAmountField } from '#model/amountText.ts'
import { attributesText, resourceValues, withAgent, withAttributes, withResource } from '#model/scenario/agentEdits.ts'
import type { AgentDocument } from '#model/scenario/document.ts'
import { type ReactNode, useState } from 'react'
import { stepAmountField } from '../panels/act/submit/shortForm.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import { applyFieldEdit, type Edit } from './applyEdit.ts'
import { EditField } from './EditField.tsx'
import styles from './editing.module.css'

const MAIN_RESOURCES = ['cpus', 'mem']
const OTHER_RESOURCES = ['disk', 'gpus', 'ports']
/** A resource is read and stepped like this field of an app. Any other is like CPUs. */
const READ_LIKE: Readonly<Record<string, 'mem' | 'instances'>> = { mem: 'mem', disk: 'mem', gpus: 'instances' }
/** Mesos counts in thousandths. */
const MIN_AMOUNT = 0.001

interface ResourceProps {
  readonly agent: AgentDocument
  /** Such as `cpus`, or `cpus(prod)` for a reservation. */
  readonly resource: string
}

function useSaveAgent() {
  const app = useApp()
  const words = useWords()
  return (agent: AgentDocument, describe: Edit['describe'], series?: object): string | null =>
    applyFieldEdit(app, words, { change: (document) => withAgent(document, agent.id, agent), describe, series })
}

function AmountField({ agent, resource }: ResourceProps): ReactNode {
  const { t, maybe } = useWords('editing')
  const save = useSaveAgent()
  const values = resourceValues(agent)
  const value = values.get(resource) ?? '0'
  const kind = READ_LIKE[/^(?:mem|disk|gpus)\b/.exec(resource)?.[0] ?? ''] ?? 'cpus'
  const label = maybe(`resource.${resource}`, {}, resource)
  const isRequired =
    MAIN_RESOURCES.includes(resource) && ![...values.keys()].some((key) => key.startsWith(`${resource}(`))
  const errorKey = isRequired || kind === 'instances' ? (`error.${kind}` as const) : (`error.${kind}OrZero` as const)
  const apply = (text: string, series?: object): string | null => {
    const amount = parseAmountField(kind, text)
    if (amount === null || (amount < MIN_AMOUNT && (isRequired || amount > 0))) return t(errorKey)
    const describe: Edit['describe'] = (words) =>
      words.t('did.resize', { name: agent.id, amount: amountText(words, resource, amount) })
    return amount === Number(value) ? null : save(withResource(agent, resource, String(amount)), describe, series)
  }
  const next = (text: string, by: 1 | -1): string => {
    const from = parseAmountField(kind, text) ?? Number(value)
    return kind === 'instances' ? String(Math.max(0, from + by)) : stepAmountField(kind, String(from), by)
  }
  const steps = { less: t('decrease', { label }), more: t('increase', { label }), next }
  return <EditField {...{ label, value, steps, apply }} unit={kind === 'mem' ? t('unit.mb') : undefined} />
}

function RangesField({ agent, resource }: ResourceProps): ReactNode {
  const { t, maybe } = useWords('editing')
  const save = useSaveAgent()
  const apply = (text: string): string | null => {
    const parts =
      text
        .normalize('NFKC')
        .replaceAll(/\s*[-–]\s*/g, '-')
        .match(/[^\s,[\]]+/g) ?? []
    if (!parts.every((part) => /^\d+(?:-\d+)?$/.test(part))) return t('error.ranges')
    const ranges = parts.map((part) => (part.includes('-') ? part : `${part}-${part}`))
    return save(withResource(agent, resource, `[${ranges.join()}]`), (words) =>
      words.t('did.ranges', { name: agent.id, resource }),
    )
  }
  const value = resourceValues(agent).get(resource)?.slice(1, -1) ?? ''
  return <EditField label={maybe(`resource.${resource}`, {}, resource)} value={value} apply={apply} />
}

/** `children` stand beside the button that shows the rarer resources. */
export function AgentFields({
  agent,
  children,
}: {
  readonly agent: AgentDocument
  readonly children?: ReactNode
}): ReactNode {
  const { t } = useWords('editing')
  const save = useSaveAgent()
  const values = resourceValues(agent)
  const others = [...new Set([...OTHER_RESOURCES, ...values.keys()])].filter((key) => !MAIN_RESOURCES.includes(key))
  // Without its reservations, the fields would not add up to the agent's size.
  const [showsAll, setShowsAll] = useState(others.length > OTHER_RESOURCES.length)
  const fieldOf = (resource: string): ReactNode => {
    const Field = resource === 'ports' || values.get(resource)?.startsWith('[') ? RangesField : AmountField
    return <Field key={resource} agent={agent} resource={resource} />
  }
  const applyAttributes = (text: string): string | null => {
    const changed = withAttributes(agent, text)
    if (!changed) return t('error.attributes')
    const params = { name: agent.id, attributes: attributesText(changed) }
    return save(changed, (words) => words.t(changed.attributes ? 'did.attributes' : 'did.noAttributes', params))
  }
  return (
    <div className={styles.fields}>
      {MAIN_RESOURCES.map(fieldOf)}
      <EditField
        label={t('attributes')}
        value={attributesText(agent)}
        placeholder={t('attributesExample')}
        apply={applyAttributes}
      />
      <div className={styles.links}>
        {children}
        <Button variant="link" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {t('otherResources')}
          <Icon name={showsAll ? 'down' : 'right'} small />
        </Button>
      </div>
      {showsAll ? others.map(fieldOf) : null}
    </div>
  )
}
