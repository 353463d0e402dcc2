/** Keeps a form's unsubmitted text, stored with the scenario, when its dialog closes or the page reloads. */
import { isPlainObject, parseOrUndefined } from '#base/json.ts'
import { type SetStateAction, useState } from 'react'
import { useApp, useSession } from './context.ts'

export interface Draft {
  readonly text: string
  readonly setText: (next: SetStateAction<string>) => void
  /** Whether the form opened with a stored text. */
  readonly wasRestored: boolean
  /** Removes the draft after it was submitted or discarded. */
  readonly clear: () => void
}

/** `first`: returns the initial text if there is no draft. With null as `form`, the text is gone when the form closes. */
export function useDraft(form: string | null, first: () => string): Draft {
  const { store, intents } = useApp()
  const [initial] = useState(first)
  const stored = useSession((session) => (form === null ? undefined : session.drafts[form]))
  const [wasRestored, setRestored] = useState(stored !== undefined)
  const [unstored, setUnstored] = useState(initial)
  if (form === null)
    return { text: unstored, setText: setUnstored, wasRestored: false, clear: () => setUnstored(initial) }
  const setText = (next: SetStateAction<string>): void => {
    const before = store.getState().drafts[form] ?? initial
    const text = typeof next === 'function' ? next(before) : next
    intents.setDraft(form, text === initial ? null : text)
  }
  const clear = (): void => {
    setRestored(false)
    intents.setDraft(form, null)
  }
  return { text: stored ?? initial, setText, wasRestored: wasRestored && stored !== undefined, clear }
}

/** Returns a function that gives the control of a field its `value` and `onChange`. */
export function fieldPropsFactory<F>(fields: F, change: (part: Partial<F>) => void) {
  const part = (key: keyof F, value: unknown) => ({ [key]: value }) as Partial<F> // -- a computed key widens to string
  return <K extends keyof F>(key: K) => ({ value: fields[key], onChange: (value: F[K]) => change(part(key, value)) })
}

/** `first`, overwritten with those fields of a stored text that have the same type. */
export function parseStoredFields<F extends object>(text: string, first: F): F {
  const stored = parseOrUndefined(text)
  if (!isPlainObject(stored)) return first
  const known = Object.entries(first).map(([key, own]) => [key, typeof stored[key] === typeof own ? stored[key] : own])
  return Object.fromEntries(known) as F
}

/** A draft with several fields, stored as one JSON text. `first`: returns the initial fields if there is no draft. */
export function useFieldsDraft<F extends object>(form: string | null, first: () => F) {
  const [initial] = useState(first)
  const { text, setText, clear } = useDraft(form, () => JSON.stringify(initial))
  const change = (part: Partial<F>): void =>
    setText((before) => JSON.stringify({ ...parseStoredFields(before, initial), ...part }))
  return { fields: parseStoredFields(text, initial), change, clear }
}
