/** Edits variables or labels as rows, each with a name and a value. */
import { asObject, type Fields, parseOrUndefined, sameJson } from '#base/json.ts'
import { type ClipboardEvent, type ReactNode, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import { ErrorList, rowsFor, TextField } from '../../../widgets/Field.tsx'
import { parsePasted } from './parsePasted.ts'
import { isDuplicate, newRow, objectOf, type Row, rowsOf, withName, withPasted, withText } from './rows.ts'
import styles from './variables.module.css'

interface VariableRowsProps {
  readonly kind: 'variable' | 'label'
  readonly label: string
  /** A JSON object, or empty for none. See `fitsRows`. */
  readonly value: string
  readonly onChange: (json: string) => void
  readonly errors: readonly string[]
}

const parseObject = (json: string): Fields | undefined => (json === '' ? {} : asObject(parseOrUndefined(json)))

export const fitsRows = (json: string): boolean => parseObject(json) !== undefined

function useRows({ value, onChange }: VariableRowsProps) {
  const object = parseObject(value) ?? {}
  const [state, setState] = useState(() => ({ value, rows: rowsOf(object) }))
  // Other fields change the object too.
  if (state.value !== value)
    setState({ value, rows: sameJson(objectOf(state.rows), object) ? state.rows : rowsOf(object) })
  const setRows = (rows: readonly Row[]): void => {
    const changed = objectOf(rows)
    setState({ value, rows })
    if (!sameJson(changed, object)) onChange(Object.keys(changed).length === 0 ? '' : JSON.stringify(changed))
  }
  return [state.rows, setRows] as const
}

interface RowProps extends Pick<VariableRowsProps, 'kind'> {
  readonly row: Row
  readonly rows: readonly Row[]
  readonly setRows: (rows: readonly Row[]) => void
  readonly onRemove: () => void
}

function VariableRow({ kind, row, rows, setRows, onRemove }: RowProps): ReactNode {
  const { t } = useWords('submit')
  const index = rows.indexOf(row)
  const name = row.name || t('rows.unnamed', { n: index + 1 })
  const error = isDuplicate(rows, row) ? t('rows.duplicate') : ''
  const paste = (event: ClipboardEvent): void => {
    const text = event.clipboardData.getData('text')
    const variables = parsePasted(text, kind)
    if (!variables && !text.trim().includes('\n')) return
    event.preventDefault()
    // A name field would join the lines, so they go into the value field.
    setRows(withPasted(rows, row, new Map(variables ?? [['', text]])))
  }
  return (
    // The browser does not submit a form with a duplicate, whose value would be lost.
    <div className={styles.row} ref={(element) => element?.querySelector('input')?.setCustomValidity(error)}>
      <TextField
        label={t('rows.nameOf', { n: index + 1 })}
        hidesLabel
        placeholder={t('rows.name')}
        value={row.name}
        errors={error ? [error] : []}
        onChange={(text) => setRows(rows.with(index, withName(row, text)))}
        onPaste={paste}
      />
      <TextField
        label={t('rows.valueOf', { name })}
        hidesLabel
        placeholder={t('rows.value')}
        rows={rowsFor(row.text)}
        value={row.text}
        onChange={(text) => setRows(rows.with(index, withText(row, text)))}
      />
      <IconButton icon="cross" label={t('rows.remove', { name })} onClick={onRemove} />
    </div>
  )
}

export function VariableRows(props: VariableRowsProps): ReactNode {
  const { kind, label, errors } = props
  const { t } = useWords('submit')
  const [rows, setRows] = useRows(props)
  const group = useRef<HTMLFieldSetElement>(null)
  const addButton = useRef<HTMLButtonElement>(null)
  const add = (): void => {
    flushSync(() => setRows([...rows, newRow()]))
    group.current?.querySelectorAll('input')[rows.length]?.focus()
  }
  const remove = (row: Row): void => {
    addButton.current?.focus()
    setRows(rows.filter((other) => other !== row))
  }
  return (
    <fieldset className={styles.rows} ref={group} tabIndex={-1} aria-invalid={errors.length > 0 || undefined}>
      <legend>{label}</legend>
      {rows.map((row) => (
        <VariableRow key={row.key} {...{ kind, row, rows, setRows }} onRemove={() => remove(row)} />
      ))}
      <ErrorList errors={errors} />
      <p className="flex-wrap">
        <Button ref={addButton} onClick={add}>
          {t(`rows.add.${kind}`)}
        </Button>
        {rows.length > 0 ? <small className="muted">{t('rows.pasteHint')}</small> : null}
      </p>
    </fieldset>
  )
}
