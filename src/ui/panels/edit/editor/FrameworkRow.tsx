/** A framework in the scenario's form: its name and role, a batch framework's tasks, and its settings. */
import type { FrameworkDocument } from '#model/scenario/document.ts'
import { type ReactNode, useState } from 'react'
import { CheckField } from '../../../widgets/CheckField.tsx'
import { FieldRow, SelectField } from '../../../widgets/Field.tsx'
import styles from './editor.module.css'
import { Field, NumberAt, NumberField, Refusable, RemoveAt, useForm } from './Field.tsx'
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
  readonly isRecurring: boolean
}

function TaskFields({ path, count, name, isRecurring }: TaskFieldsProps): ReactNode {
  const { t, document } = useForm()
  const setCount = (next?: number) => withTimeForTeams(withValue(document, [...path, 'count'], next))
  return (
    <li>
      <FieldRow>
        <NumberField label={name === null ? t('tasks') : t('tasksNamed', { name })} value={count} edit={setCount} />
        <NumberAt path={[...path, 'cpus']} label={t('taskCpus')} fallback={1} resource="cpus" />
        <NumberAt path={[...path, 'mem']} label={t('taskMem')} fallback={128} resource="mem" />
        <NumberAt path={[...path, 'perOffer']} label={t('perOffer')} />
        {isRecurring ? <NumberAt path={[...path, 'intervalMs']} label={t('taskInterval')} inSeconds /> : null}
      </FieldRow>
    </li>
  )
}

interface FrameworkProps {
  readonly framework: FrameworkDocument
  readonly index: number
}

/** Going back to a kind restores what only that kind has, such as a batch framework's tasks. */
function KindField({ framework, index }: FrameworkProps): ReactNode {
  const { t, document } = useForm()
  const [formerByKind, setFormer] = useState<Readonly<Record<string, FrameworkDocument>>>({})
  const options = [
    ...new Set([...FRAMEWORK_KINDS, framework.kind, ...Object.values(formerByKind).map(({ kind }) => kind)]),
  ]
  return (
    <Refusable>
      {(apply) => (
        <SelectField
          label={t('editor.kind')}
          value={framework.kind}
          options={options}
          onChange={(kind) => {
            setFormer({ ...formerByKind, [framework.kind]: framework })
            apply(withKind(document, index, kind, formerByKind[kind]))
          }}
        />
      )}
    </Refusable>
  )
}

export function FrameworkRow({ framework, index }: FrameworkProps): ReactNode {
  const { t, document } = useForm()
  const path = ['frameworks', index]
  const { id, kind, role, roles } = framework
  const tasks = kind === 'batch' ? (framework.tasks ?? []) : []
  const flagRole = kind === 'marathon' ? framework.flags?.mesosRole : undefined
  return (
    <li className={styles.divided} aria-label={id}>
      <FieldRow>
        <Field label={t('editor.id')} value={id} edit={(next) => withFrameworkId(document, index, next.trim())} />
        <KindField framework={framework} index={index} />
        <Field
          label={t('editor.role')}
          value={role ?? roles?.join(', ') ?? flagRole ?? '*'}
          edit={(text) => withRoles(document, index, text)}
        />
        <RemoveAt path={path} label={t('editor.remove', { name: id })} />
      </FieldRow>
      <PagedList>
        {tasks.map((task, n) => (
          <TaskFields
            key={n}
            path={[...path, 'tasks', n]}
            count={task.count ?? 1}
            name={tasks.length > 1 ? task.id : null}
            isRecurring={task.intervalMs !== undefined}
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
        <Refusable>
          {(apply) => (
            <CheckField
              label={t('suppressWhenIdle')}
              checked={framework.suppressWhenIdle ?? false}
              onChange={(isOn) => apply(withValue(document, [...path, 'suppressWhenIdle'], isOn || undefined))}
            />
          )}
        </Refusable>
      ) : null}
    </li>
  )
}
