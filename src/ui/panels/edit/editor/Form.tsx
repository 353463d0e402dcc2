/** Form for a scenario's most used settings. `TextAt`, `NumberAt` and `RemoveAt` edit its JSON document at a path. */
import { mesosDuration } from '#model/settings/flagSyntax.ts'
import type { ReactNode, Ref } from 'react'
import { FieldRow } from '../../../widgets/Field.tsx'
import styles from './editor.module.css'
import { EditButton, Field, NumberAt, NumberField, RemoveAt, SpanAt, TextAt, useForm } from './Field.tsx'
import {
  withNewFramework,
  withNewLink,
  withNewRole,
  withNewTeam,
  withRoleName,
  withValue,
  withValuePruningParent,
} from './formEdits.ts'
import type { Path } from './replaceAt.ts'
import { FrameworkRow } from './FrameworkRow.tsx'
import { PagedList } from './PagedList.tsx'
import { SettingField } from './SettingField.tsx'
import { AgentGroups } from './AgentGroups.tsx'
import { useRowKeys } from './useRowKeys.ts'

const DEFAULT_LATENCY_MS = [1, 5] as const

function Latency({ path }: { readonly path: Path }): ReactNode {
  const { t } = useForm()
  return <SpanAt path={path} labels={[t('editor.latencyMin'), t('editor.latencyMax')]} fallback={DEFAULT_LATENCY_MS} />
}

function Network(): ReactNode {
  const { t, document } = useForm()
  const { links = [] } = document.network ?? {}
  const { rows, forget } = useRowKeys(links.map(() => 'link'))
  const path = ['network', 'links']
  return (
    <>
      <h3>{t('editor.network')}</h3>
      <FieldRow>
        <Latency path={['network', 'latencyMs']} />
      </FieldRow>
      {links.length > 0 ? <p className="muted">{t('links')}</p> : null}
      <ul aria-label={t('links')}>
        {rows.map(({ key }, n) => (
          <li key={key}>
            <FieldRow>
              <TextAt path={[...path, n, 'between', 0]} label={`${t('between')} 1`} />
              <TextAt path={[...path, n, 'between', 1]} label={`${t('between')} 2`} />
              <Latency path={[...path, n, 'latencyMs']} />
              <RemoveAt path={[...path, n]} label={t('removeLink', { n: n + 1 })} onRemoved={() => forget(n)} />
            </FieldRow>
          </li>
        ))}
      </ul>
      <EditButton edit={withNewLink}>{t('addLink')}</EditButton>
    </>
  )
}

function RoleRow({ name }: { readonly name: string }): ReactNode {
  const { t, document } = useForm()
  const path = ['roles', name]
  const { weight, quota } = document.roles?.[name] ?? {}
  const rename = (text: string) => withRoleName(document, name, text.trim()) ?? t('roleExists', { name: text.trim() })
  const setQuota = (key: string, text: string) =>
    withValuePruningParent(document, [...path, 'quota', key], text.trim() || undefined)
  return (
    <li>
      <FieldRow>
        <Field label={t('name')} value={name} edit={rename} />
        <NumberField
          label={t('weight')}
          value={weight}
          edit={(next) => withValue(document, [...path, 'weight'], next)}
        />
        {(['guarantees', 'limits'] as const).map((key) => (
          <Field key={key} label={t(key)} value={quota?.[key] ?? ''} wide edit={(text) => setQuota(key, text)} />
        ))}
        <RemoveAt path={path} label={t('removeRole', { name })} />
      </FieldRow>
    </li>
  )
}

const DEFAULT_PING_MS = 15_000

export function Form({ agentsRef }: { readonly agentsRef: Ref<HTMLHeadingElement> }): ReactNode {
  const { t, document } = useForm()
  const { frameworks, roles = {}, seed = 0, untilMs } = document
  const frameworkRows = useRowKeys(frameworks.map(({ id }) => id)).rows
  // The document sorts roles by name, but a row must stay in its place while it is edited.
  const roleRows = useRowKeys(Object.keys(roles)).rows.toSorted((a, b) => a.key - b.key)
  return (
    <div className={styles.form}>
      <p className="muted">{t('editor.elsewhere')}</p>
      <h3>{t('editor.master')}</h3>
      <FieldRow>
        <SettingField id="missedPings" />
        <NumberAt
          path={['master', 'agentPingTimeoutMs']}
          label={t('pingTimeout')}
          hint={mesosDuration('--agent_ping_timeout', document.master?.agentPingTimeoutMs ?? DEFAULT_PING_MS)}
          fallback={DEFAULT_PING_MS}
          inSeconds
          wide
        />
        <SettingField id="offerTimeout" />
      </FieldRow>
      <AgentGroups headingRef={agentsRef} />
      <h3>{t('editor.frameworks')}</h3>
      <PagedList>
        {frameworks.map((framework, index) => (
          <FrameworkRow key={frameworkRows[index]?.key} framework={framework} index={index} />
        ))}
      </PagedList>
      <FieldRow>
        <EditButton edit={withNewTeam}>{t('addTeam')}</EditButton>
        <EditButton edit={withNewFramework}>{t('editor.addFramework')}</EditButton>
      </FieldRow>
      <p className="muted">{t('teamNote')}</p>
      <Network />
      <h3>{t('roles')}</h3>
      <p className="muted">{t('rolesNote')}</p>
      <ul aria-label={t('roles')}>
        {roleRows.map(({ key, name }) => (
          <RoleRow key={key} name={name} />
        ))}
      </ul>
      <EditButton edit={withNewRole}>{t('addRole')}</EditButton>
      <h3>{t('editor.run')}</h3>
      <FieldRow>
        <NumberField label={t('editor.seed')} value={seed} edit={(next) => ({ ...document, seed: next ?? 0 })} />
        <NumberField
          label={t('endsAt')}
          inSeconds
          value={untilMs ?? undefined}
          edit={(ms) => ({ ...document, untilMs: ms ?? null })}
        />
      </FieldRow>
    </div>
  )
}
