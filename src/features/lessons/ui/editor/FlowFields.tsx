/** Editor form for the texts that a part has only in Flow: its headline during playback, and labels on the boxes. */
import { componentsOf } from '#facts/trace/components.ts'
import type { Callout, Part } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import type { ReactNode } from 'react'
import { SelectField } from '#ui/widgets/Field.tsx'
import { useBranch } from '#ui/widgets/context.ts'
import { componentName } from '#ui/widgets/names.ts'
import { AddButton, Section, TextField } from './fields.tsx'
import { focusAfterRender, type OnChange, type PartChange, useEditorWords } from './useEditor.ts'

export function FlowFields({ part, onChange }: { readonly part: Part; readonly onChange: PartChange }): ReactNode {
  const words = useEditorWords()
  const { t } = words
  const { frameworks, agents } = componentsOf(useBranch((branch) => branch.scenario))
  const lanes = ['client', ...frameworks.map(({ id }) => id), 'master', ...agents]
  const { callouts = [] } = part
  const add = (): void => {
    const lane = lanes.find((id) => callouts.every((callout) => callout.lane !== id)) ?? 'master'
    onChange({ callouts: [...callouts, { lane, title: '' }] })
    focusAfterRender(`[name=calloutTitle${callouts.length}]`)
  }
  const remove = (index: number): void => {
    onChange({ callouts: callouts.toSpliced(index, 1) })
    focusAfterRender('[name=addCallout]')
  }
  const fieldsOf = (callout: Callout, index: number): ReactNode => {
    const n = index + 1
    const change: OnChange<Partial<Callout>> = (changes, field) =>
      onChange({ callouts: callouts.with(index, { ...callout, ...changes }) }, field)
    return (
      <Section
        key={index}
        title={t('callout', { n })}
        removeLabel={t('callout.remove', { n })}
        onRemove={() => remove(index)}
      >
        <SelectField
          label={t('callout.lane')}
          value={callout.lane}
          options={[...new Set([...lanes, callout.lane])]}
          nameOf={(id) => componentName(words, id)}
          onChange={(lane) => change({ lane })}
        />
        <TextField
          of={callout}
          field="title"
          name={`calloutTitle${index}`}
          onChange={change}
          label={t('callout.title')}
        />
        <TextField of={callout} field="text" name={`calloutText${index}`} onChange={change} label={t('callout.text')} />
      </Section>
    )
  }
  return (
    <>
      <TextField of={part} field="progress" onChange={onChange} label={t('part.progress')} />
      {callouts.map(fieldsOf)}
      {callouts.length < LESSON_LIMITS.callouts ? (
        <AddButton name="addCallout" label={t('callout.add')} onClick={add} />
      ) : null}
    </>
  )
}
