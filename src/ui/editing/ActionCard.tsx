/** The card of an action in the timeline: it moves the action, opens its form, or deletes it. */
import type { Names } from '#views/timeline/types.ts'
import { parseAmountField } from '#model/amountText.ts'
import { isNetworkFault } from '#model/actions/traits.ts'
import { type TimedEntry, timeOfEntry, withEntryMoved } from '#model/scenario/timedEntries.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useRef, useState } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import { useFocusWhileOpen } from '../widgets/focus.ts'
import { useEscape } from '../widgets/useEscape.ts'
import { useListener } from '../widgets/useListener.ts'
import { applyFieldEdit, type Edit } from './applyEdit.ts'
import { EditField } from './EditField.tsx'
import styles from './editing.module.css'
import { draftOfEntry, entryLabel } from './entries.ts'
import { removeEntry } from './removals.ts'
import { useDocument } from './useDocument.ts'

const HALF_WIDTH_PX = 148

export interface PointedEntries {
  /** Several if their marks share a place. */
  readonly entries: readonly [TimedEntry, ...TimedEntry[]]
  /** The middle of the card's lower edge, in px from the window's top left corner. */
  readonly x: number
  readonly y: number
}

const parseSeconds = (text: string): number | null => parseAmountField('cpus', text.replace(/\s*[s秒]\s*$/, ''))

function TimeField({ entry }: { readonly entry: TimedEntry }): ReactNode {
  const app = useApp()
  const words = useWords('editing')
  const { t } = words
  const document = useDocument()
  const seconds = timeOfEntry(document, entry) / 1000
  const apply = (text: string, series?: object): string | null => {
    const s = parseSeconds(text)
    if (s === null) return t('error.time')
    const edit: Edit = {
      change: (current) => withEntryMoved(current, entry, Math.round(s * 1000)),
      describe: (shown) => shown.t('did.move', { action: entryLabel(shown, document, entry), s }),
      series,
    }
    return applyFieldEdit(app, words, edit, ({ cause, path }) => {
      if (cause?.code === 'stopBeforeStart')
        return t('error.afterStop', { s: (document.frameworks[entry.index]?.stopAtMs ?? 0) / 1000 })
      if (cause?.code !== 'agentAddedLater') return null
      const action = entryLabel(words, document, { list: 'actions', index: Number(path.split('/')[2]) })
      return t('error.beforeAgent', { action })
    })
  }
  const next = (text: string, by: 1 | -1): string => String(Math.max(0, Math.round(parseSeconds(text) ?? seconds) + by))
  return (
    <div className={styles.fields}>
      <EditField
        label={t('at')}
        value={String(seconds)}
        unit={t('unit.s')}
        steps={{ less: t('earlier'), more: t('later'), next }}
        apply={apply}
      />
    </div>
  )
}

interface ActionCardProps extends PointedEntries {
  readonly names: Names
  readonly onClose: () => void
}

export function ActionCard({ entries, x, y, names, onClose }: ActionCardProps): ReactNode {
  const app = useApp()
  const words = useWords('editing')
  const { t } = words
  const card = useRef<HTMLDivElement>(null)
  const document = useDocument()
  const [chosen, setChosen] = useState(entries[0])
  const entry = entries.includes(chosen) ? chosen : entries[0]
  useFocusWhileOpen(card)
  useEscape(onClose)
  useListener(window, 'pointerdown', ({ target }) => !card.current?.contains(target as Node) && onClose())
  const draft = draftOfEntry(document, entry)
  // Editing a fault that the learner is to find would give it away.
  const isEditable = !(names.hidesCauses && draft && isNetworkFault(draft))
  const labelOf = (one: TimedEntry): string => entryLabel(words, document, one, names.action)
  const id = `${entry.list}/${entry.index}`
  const button = (label: string, run: () => void): ReactNode => (
    <Button
      onClick={() => {
        onClose()
        run()
      }}
    >
      {label}
    </Button>
  )
  const left = Math.max(HALF_WIDTH_PX, Math.min(innerWidth - HALF_WIDTH_PX, x))
  return (
    <div
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a `dialog` has a position and a frame of its own
      role="dialog"
      ref={card}
      tabIndex={-1}
      className={styles.card}
      style={{ left, bottom: innerHeight - y }}
      aria-label={labelOf(entry)}
      data-action-editor
    >
      {entries.length > 1 ? (
        <div className={styles.choices}>
          {entries.map((one, n) => (
            <button key={n} type="button" aria-pressed={one === entry} onClick={() => setChosen(one)}>
              {labelOf(one)}
            </button>
          ))}
        </div>
      ) : (
        <h2>{labelOf(entry)}</h2>
      )}
      {isEditable ? <TimeField key={id} entry={entry} /> : null}
      <div className={styles.buttons}>
        {isEditable && draft ? button(t('edit'), () => openDialog(app.panels, 'editAction', id)) : null}
        {isEditable ? button(t('delete'), () => removeEntry(app, words, entry)) : null}
        {button(t('goThere'), () => app.playback.seekTime(timeOfEntry(document, entry)))}
      </div>
    </div>
  )
}
