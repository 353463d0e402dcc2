/** Form elements of the lesson editor: a field for a translatable text, a removable section, and an Add button. */
import { translatedText } from '#content/locales/documentText.ts'
import { withText } from '#features/lessons/store/authoring/lessonEdits.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import type { LessonText } from '#model/lesson/text.ts'
import type { ComponentProps, ReactNode } from 'react'
import { Button, IconButton } from '#ui/widgets/Button.tsx'
import { TextField as Field } from '#ui/widgets/Field.tsx'
import { Icon } from '#ui/widgets/Icon.tsx'
import { useWords } from '#ui/widgets/context.ts'
import styles from './form.module.css'
import type { OnChange } from './useEditor.ts'

interface TextFieldProps<K extends string> {
  /** The field shows and changes the text `of[field]`. */
  readonly of: { readonly [P in NoInfer<K>]?: LessonText | undefined }
  readonly field: K
  readonly onChange: OnChange<Record<NoInfer<K>, LessonText>>
  /** Unique within a part; default: `field`. */
  readonly name?: string
  readonly label: string
  /** Shows the label only as the placeholder. */
  readonly isBare?: boolean
  readonly isLong?: boolean
  readonly maxLength?: number
  readonly placeholder?: string
}

export function TextField<K extends string>(props: TextFieldProps<K>): ReactNode {
  const { of, field, onChange, name = field, label, isBare, isLong, maxLength, placeholder } = props
  const { lang, documentLang } = useWords()
  // The cast is needed because TypeScript widens a computed key to `string`.
  const changeOf = (text: LessonText) => ({ [field]: text }) as Record<K, LessonText>
  return (
    <Field
      {...{ name, label }}
      hidesLabel={isBare}
      rows={isLong ? 2 : undefined}
      dir="auto"
      spellCheck
      autoCorrect="on"
      autoCapitalize="sentences"
      placeholder={placeholder ?? (isBare ? label : undefined)}
      value={translatedText(of[field], lang)}
      maxLength={maxLength ?? (isLong ? LESSON_LIMITS.text : LESSON_LIMITS.title)}
      onChange={(text) => onChange(changeOf(withText(of[field], documentLang, text)), name)}
    />
  )
}

interface SectionProps {
  readonly title: string
  readonly removeLabel: string
  readonly onRemove: () => void
  readonly children: ReactNode
}

export function Section({ title, removeLabel, onRemove, children }: SectionProps): ReactNode {
  return (
    <fieldset className={styles.section}>
      <legend>{title}</legend>
      <IconButton className={styles.remove} icon="cross" label={removeLabel} onClick={onRemove} />
      {children}
    </fieldset>
  )
}

export function AddButton({ label, ...button }: ComponentProps<'button'> & { readonly label: string }): ReactNode {
  return (
    <Button variant="bare" className={styles.add} {...button}>
      <Icon name="plus" small />
      {label}
    </Button>
  )
}

/** Fields that are folded away. They come last in a scrolling form, so opening them brings them into view. */
export function Folded({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  return (
    <details
      className={styles.more}
      onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}
    >
      <summary>{title}</summary>
      {children}
    </details>
  )
}
