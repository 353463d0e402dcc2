/** The form's agents, with one line for each group of equal agents. */
import { attributesText, resourceValues, withAttributes, withResource } from '#model/scenario/agentEdits.ts'
import type { AgentDocument } from '#model/scenario/document.ts'
import { type ReactNode, type Ref, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import { FieldRow } from '../../../widgets/Field.tsx'
import { useKeyedState } from '../../../widgets/useKeyedState.ts'
import styles from './editor.module.css'
import { Field, NumberAt, NumberField, RemoveAt, SpanAt, TextAt, useForm } from './Field.tsx'
import { withNewAgent } from './formEdits.ts'
import type { Path } from './replaceAt.ts'
import { PagedList } from './PagedList.tsx'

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

function AgentRow({ agent, index }: { readonly agent: AgentDocument; readonly index: number }): ReactNode {
  const { t, set, document } = useForm()
  // A scenario that sets the pull time of its only group is about that time.
  const [isExpanded, setExpanded] = useState(document.agents.length === 1 && agent.imagePullMs !== undefined)
  const path = ['agents', index]
  const malformed = useWords('editing').t('error.attributes')
  const setAttributes = (text: string): string | null => {
    const changed = withAttributes(agent, text)
    return changed ? set(path, changed) : malformed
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
            value={Number(resourceValues(agent).get(key) ?? 0)}
            onChange={(amount = 0) => set(path, withResource(agent, key, String(amount)))}
          />
        ))}
        <Field label={t('editor.attributes')} value={attributesText(agent)} wide onChange={setAttributes} />
        <Button variant="link" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          {t('moreSettings')}
        </Button>
        <RemoveAt path={path} label={t('editor.remove', { name: agent.id })} />
      </div>
      {isExpanded ? <LaunchTimes path={path} /> : null}
    </li>
  )
}

export function AgentGroups({ headingRef }: { readonly headingRef: Ref<HTMLHeadingElement> }): ReactNode {
  const { t, document, change } = useForm()
  const [refusal, setRefusal] = useKeyedState<string | null>(document)
  return (
    <div className={styles.agents}>
      <h3 ref={headingRef} tabIndex={-1}>
        {t('editor.agents')}
      </h3>
      <p className="muted">{t('agentsNote')}</p>
      <PagedList>
        {document.agents.map((agent, index) => (
          <AgentRow key={index} agent={agent} index={index} />
        ))}
      </PagedList>
      <Button onClick={() => setRefusal(change(withNewAgent(document)))}>{t('editor.addAgent')}</Button>
      {refusal ? (
        <p className="error-bar" role="alert">
          {refusal}
        </p>
      ) : null}
    </div>
  )
}
