import { translatedText } from '#content/locales/documentText.ts'
import type { Part } from '#model/lesson/document.ts'
import { SelectField } from '#ui/widgets/Field.tsx'
import type { ReactNode } from 'react'
import { useEditorWords } from './useEditor.ts'

interface PartSelectProps {
  readonly label: string
  readonly parts: readonly Part[]
  /** The number of the first part that may be chosen, from 1. */
  readonly first: number
  /** The name of the choice that leaves the value undefined. */
  readonly defaultName: string
  readonly value: number | undefined
  readonly onChange: (value: number | undefined) => void
}

/** Chooses a part of the lesson by its number. */
export function PartSelect({ label, parts, first, defaultName, value, onChange }: PartSelectProps): ReactNode {
  const { t, lang, colon } = useEditorWords()
  const nameOf = (n: number): string =>
    [t('part', { n }), translatedText(parts[n - 1]?.title, lang)].filter(Boolean).join(colon)
  return (
    <SelectField
      label={label}
      value={String(value ?? '')}
      options={['', ...parts.map((_, index) => String(index + 1)).slice(first - 1)]}
      nameOf={(option) => (option ? nameOf(Number(option)) : defaultName)}
      onChange={(option) => onChange(option ? Number(option) : undefined)}
    />
  )
}
