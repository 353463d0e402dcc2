/** A framework in the scenario's form: its name and role, a batch framework's tasks, and its settings. */
import type { FrameworkDocument } from '#model/scenario/document.ts'
import type { ReactNode } from 'react'
import { CheckField } from '../../../widgets/CheckField.tsx'
import { FieldRow, SelectField } from '../../../widgets/Field.tsx'
import styles from './editor.module.css'
import { Field, NumberAt, NumberField, RemoveAt, useForm } from './Field.tsx'
import { withFrameworkId, withKind, withRoles, withTimeForTeams, withValue } from './formEdits.ts'
import type { Path } from './replaceAt.ts'
import { PagedList } from './PagedList.tsx'
import { SettingField } from './SettingField.tsx'

const FRAMEWORK_KINDS = ['marathon', 'batch', 'hoarder', 'bcs'] as const

interface TaskFieldsProps {
  readonly path: Path
  readonly count: number
  /** Tells a framework's kinds of tasks apart; null if it has only one. */
  readonly name: string | null
}

function TaskFields({ path, count, name }: TaskFieldsProps): ReactNode {
  const { t, document, change } = useForm()
  const setCount = (next?: number) => change(withTimeForTeams(withValue(document, [...path, 'count'], next)))
  return (
    <li>
      <FieldRow>
        <NumberField label={name === null ? t('tasks') : t('tasksNamed', { name })} value={count} onChange={setCount} />
        <NumberAt path={[...path, 'cpus']} label={t('taskCpus')} fallback={1} />
        <NumberAt path={[...path, 'mem']} label={t('taskMem')} fallback={128} />
        <NumberAt path={[...path, 'perOffer']} label={t('perOffer')} />
      </FieldRow>
    </li>
  )
}

export function FrameworkRow({
  framework,
  index,
}: Readonly<{ framework: FrameworkDocument; index: number }>): ReactNode {
  const { t, document, change, set } = useForm()
  const path = ['frameworks', index]
  const { id, kind, role, roles } = framework
  const tasks = kind === 'batch' ? (framework.tasks ?? []) : []
  const setKind = (next: typeof kind) => change(withKind(document, index, next))
  const setRole = (text: string) => change(withRoles(document, index, text))
  return (
    <li className={styles.divided} aria-label={id}>
      <FieldRow>
        <Field label={t('editor.id')} value={id} onChange={(next) => change(withFrameworkId(document, index, next))} />
        <SelectField label={t('editor.kind')} value={kind} options={FRAMEWORK_KINDS} onChange={setKind} />
        <Field label={t('editor.role')} value={role ?? roles?.join(', ') ?? '*'} onChange={setRole} />
        <RemoveAt path={path} label={t('editor.remove', { name: id })} />
      </FieldRow>
      <PagedList>
        {tasks.map((task, n) => (
          <TaskFields
            key={n}
            path={[...path, 'tasks', n]}
            count={task.count ?? 1}
            name={tasks.length > 1 ? task.id : null}
          />
        ))}
      </PagedList>
      <FieldRow>
        <SettingField id="declineFor" framework={id} />
        <SettingField id="failoverTimeout" framework={id} />
        <SettingField id="launchTimeout" framework={id} />
        <SettingField id="launchTimeout" framework={id} isStaging />
      </FieldRow>
      {kind === 'batch' ? (
        <CheckField
          label={t('suppressWhenIdle')}
          checked={framework.suppressWhenIdle ?? false}
          onChange={(isOn) => set([...path, 'suppressWhenIdle'], isOn || undefined)}
        />
      ) : null}
    </li>
  )
}
