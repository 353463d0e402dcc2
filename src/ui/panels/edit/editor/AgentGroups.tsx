/** The form's agents, with one line for each group, and below it the agents that differ from their group. */
import { resourcesText } from '#narration/text/amounts.ts'
import { attributesText, resourceValues, withAttributes, withResource } from '#model/scenario/agentEdits.ts'
import type { AgentDocument } from '#model/scenario/document.ts'
import { type ReactNode, type Ref, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import { FieldRow } from '../../../widgets/Field.tsx'
import styles from './editor.module.css'
import { EditButton, Field, NumberAt, NumberField, RemoveAt, SpanAt, TextAt, useForm } from './Field.tsx'
import { withNewAgent, withValue, withValuePruningParent } from './formEdits.ts'
import type { Path } from './replaceAt.ts'
import { PagedList } from './PagedList.tsx'
import { useRowKeys } from './useRowKeys.ts'

const DEFAULT_IMAGE_PULL_MS = [2000, 8000] as const

function LaunchTimes({ path }: { readonly path: Path }): ReactNode {
  const { t } = useForm()
  const timeoutPath = [...path, 'flags', 'executorRegistrationTimeoutMs']
  return (
    <div className={styles.divided}>
      <FieldRow>
        <NumberAt path={timeoutPath} label={t('executorTimeout')} fallback={60_000} inSeconds wide />
        <SpanAt
          path={[...path, 'imagePullMs']}
          labels={[t('pullMin'), t('pullMax')]}
          fallback={DEFAULT_IMAGE_PULL_MS}
          inSeconds
        />
      </FieldRow>
    </div>
  )
}

/** The agents of a group that were removed or edited one by one. */
function Overrides({ group, path }: { readonly group: AgentDocument; readonly path: Path }): ReactNode {
  const words = useWords('editor')
  const { t } = words
  const overrides = Object.entries(group.overrides ?? {}).filter(([number]) => Number(number) <= (group.count ?? 0))
  const lines = overrides.map(([number, own]) => {
    const name = `${group.id}-${number}`
    const resources = own?.resources === undefined ? '' : resourcesText(words, own.resources)
    const attributes = own?.attributes === undefined ? '' : attributesText({ ...group, ...own }) || t('noAttributes')
    const values = words.series([resources, attributes].filter((text) => text !== ''))
    return (
      <li key={number} className={styles.override} aria-label={name}>
        {own === null ? t('agentRemoved', { name }) : t('agentDiffers', { name, values })}{' '}
        <EditButton
          variant="link"
          edit={(document) => withValuePruningParent(document, [...path, 'overrides', number], undefined)}
        >
          {t(own === null ? 'restoreAgent' : 'resetAgent')}
        </EditButton>
      </li>
    )
  })
  return <PagedList>{lines}</PagedList>
}

/** The unreserved resource, or its only reservation if the agent has nothing else, like a public agent of DC/OS. */
function mainResourceKey(agent: AgentDocument, name: string): string {
  const [first, second] = [...resourceValues(agent).keys()].filter((key) => key === name || key.startsWith(`${name}(`))
  return first !== undefined && second === undefined ? first : name
}

function AgentRow({ agent, index }: { readonly agent: AgentDocument; readonly index: number }): ReactNode {
  const { t, document } = useForm()
  // A scenario that sets the pull time of its only group is about that time.
  const [isExpanded, setExpanded] = useState(document.agents.length === 1 && agent.imagePullMs !== undefined)
  const path = ['agents', index]
  const malformed = useWords('editing').t('error.attributes')
  const setAttributes = (text: string) => {
    const changed = withAttributes(agent, text)
    return changed ? withValue(document, path, changed) : malformed
  }
  return (
    <li aria-label={agent.id} data-agent-row>
      <div className={styles.agentLine}>
        <TextAt path={[...path, 'id']} label={t('editor.id')} />
        <NumberAt path={[...path, 'count']} label={t('editor.count')} fallback={1} />
        {(['cpus', 'mem'] as const).map((key) => (
          <NumberField
            key={key}
            label={t(key)}
            resource={key}
            value={Number(resourceValues(agent).get(mainResourceKey(agent, key)) ?? 0)}
            edit={(amount) =>
              amount === undefined
                ? t('notANumber')
                : withValue(document, path, withResource(agent, mainResourceKey(agent, key), String(amount)))
            }
          />
        ))}
        <Field label={t('editor.attributes')} value={attributesText(agent)} wide edit={setAttributes} />
        <Button variant="link" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          {t('moreSettings')}
        </Button>
        <RemoveAt path={path} label={t('editor.remove', { name: agent.id })} />
      </div>
      <Overrides group={agent} path={path} />
      {isExpanded ? <LaunchTimes path={path} /> : null}
    </li>
  )
}

export function AgentGroups({ headingRef }: { readonly headingRef: Ref<HTMLHeadingElement> }): ReactNode {
  const { t, document } = useForm()
  const { rows } = useRowKeys(document.agents.map(({ id }) => id))
  return (
    <div className={styles.agents}>
      <h3 ref={headingRef} tabIndex={-1}>
        {t('editor.agents')}
      </h3>
      <p className="muted">{t('agentsNote')}</p>
      <PagedList>
        {document.agents.map((agent, index) => (
          <AgentRow key={rows[index]?.key} agent={agent} index={index} />
        ))}
      </PagedList>
      <EditButton edit={withNewAgent}>{t('editor.addAgent')}</EditButton>
    </div>
  )
}
