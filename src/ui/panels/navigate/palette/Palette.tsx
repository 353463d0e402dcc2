/** The command palette: searches the commands and the menus' entries by name. */
import { closeDialog } from '#store/session/openPanels.ts'
import { type FormEvent, type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import { Kbd } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { commandEntries, type Entry, searchPaletteEntries, menuEntries } from './entries.ts'
import styles from './palette.module.css'

const MAX_ROWS = 100

/** Moves the focus between the field and the commands with the arrow keys, wrapping around. */
function moveFocus(event: KeyboardEvent): void {
  const by = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
  if (by === 0) return
  const form = event.currentTarget.closest('form')
  const stops = [...(form?.querySelectorAll<HTMLElement>('[data-first], [data-command]') ?? [])]
  const index = stops.indexOf(event.currentTarget as HTMLElement)
  stops[(index + by + stops.length) % stops.length]?.focus()
  event.preventDefault()
}

/** `about`: text that was typed before the palette was loaded; Enter is stored as a line break. */
export function Palette({ about }: { readonly about: string | null }): ReactNode {
  const app = useApp()
  const words = useWords('dialogs')
  const { t } = words
  const [query, setQuery] = useState(about?.replaceAll('\n', '') ?? '')
  const [commands] = useState(() => commandEntries(app, words))
  const [inMenus] = useState(() => menuEntries(app, words))
  // A large cluster has hundreds of actions, so they are listed only for a query.
  const found =
    query.trim() === '' ? commands : searchPaletteEntries([...commands, ...inMenus], query).slice(0, MAX_ROWS)
  const run = (entry: Entry | undefined): void => {
    if (!entry) return
    closeDialog(app.panels)
    entry.run()
  }
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    run(found[0])
  }
  const isEnterPending = useRef(about?.endsWith('\n') ?? false)
  useEffect(() => {
    if (isEnterPending.current) run(found[0])
    isEnterPending.current = false
  })
  return (
    <DialogFrame title={t('palette.title')}>
      <form onSubmit={submit}>
        <input
          type="search"
          data-first
          className={styles.input}
          aria-label={t('palette.label')}
          placeholder={t('palette.label')}
          value={query}
          autoComplete="off"
          onChange={(event) => setQuery(event.target.value)}
          onKeyDown={moveFocus}
        />
        <ul className={styles.list} aria-label={t('palette.title')}>
          {found.map((entry, i) => (
            <li key={`${i} ${entry.label}`}>
              <button
                type="button"
                data-command
                className={styles.row}
                data-chosen={i === 0 || undefined}
                onClick={() => run(entry)}
                onKeyDown={moveFocus}
              >
                <span>{entry.label}</span>
                <small>{entry.place}</small>
                <Kbd chord={entry.chord} />
              </button>
            </li>
          ))}
        </ul>
        {found.length === 0 ? <p>{t('palette.none')}</p> : null}
      </form>
    </DialogFrame>
  )
}
