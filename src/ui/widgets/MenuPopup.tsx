/**
 * The entries of a menu and their keyboard navigation: arrows, Home, End, first letters.
 * Base UI's component would add too much to the first download (docs/adr/0006-widgets.md).
 */
import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { Kbd } from './Button.tsx'
import { useWords } from './context.ts'
import { Icon, type IconName } from './Icon.tsx'
import styles from './menu.module.css'
import { BranchNote } from './BranchNote.tsx'

export interface MenuAction {
  readonly label: string
  readonly icon?: IconName
  /** Text of a second, smaller line. */
  readonly note?: string | undefined
  /** Reason why the action has no effect now; disables the entry and is shown in it. */
  readonly disabledReason?: string | null | undefined
  /** For one of several options: whether it is selected. */
  readonly chosen?: boolean
  /** For an on/off entry: whether it is on. */
  readonly checked?: boolean
  /** Keyboard shortcut of the command that does the same. */
  readonly chord?: string | undefined
  /** Entries of a submenu, which replaces the menu. An entry has either this or `run`. */
  readonly submenu?: () => readonly MenuGroup[]
  readonly run?: () => void
  /** Whether the entry, or its submenu, acts on the cluster. */
  readonly isAction?: boolean
  readonly isHiddenInPalette?: boolean
}

export interface MenuGroup {
  readonly label?: string
  readonly items: readonly MenuAction[]
}

function itemsOf(menu: Element): HTMLElement[] {
  return [...menu.querySelectorAll<HTMLElement>('[role^=menuitem]')]
}

/** Selectors of the entries that the right and left arrows click, to open and close a submenu. */
const SELECTOR_BY_ARROW: Readonly<Record<string, string>> = {
  ArrowRight: ':focus[aria-haspopup]',
  ArrowLeft: '[data-back]',
}

/** A letter moves to the next entry that starts with it; up and down wrap around; Tab closes a menu that stands alone. */
export function onMenuKey(event: KeyboardEvent<HTMLElement>): void {
  if (event.key === 'Tab' && event.currentTarget.hasAttribute('popover')) return event.currentTarget.hidePopover()
  const selectorToClick = SELECTOR_BY_ARROW[event.key]
  if (selectorToClick !== undefined) {
    event.preventDefault()
    event.stopPropagation()
    return event.currentTarget.querySelector<HTMLElement>(selectorToClick)?.click()
  }
  const items = itemsOf(event.currentTarget)
  const focusedIndex = items.indexOf(document.activeElement as HTMLElement)
  const target = itemForKey(event.key, items, focusedIndex)
  if (!target) return
  event.preventDefault()
  event.stopPropagation()
  target.focus()
}

function itemForKey(key: string, items: readonly HTMLElement[], focusedIndex: number): HTMLElement | undefined {
  if (key === 'ArrowDown') return items[(focusedIndex + 1) % items.length]
  if (key === 'ArrowUp') return items[focusedIndex - 1] ?? items.at(-1)
  if (key === 'Home') return items[0]
  if (key === 'End') return items.at(-1)
  if (key.length !== 1 || key === ' ') return undefined
  const searchOrder = [...items.slice(focusedIndex + 1), ...items.slice(0, focusedIndex + 1)]
  return searchOrder.find((item) => item.textContent.trim().toLowerCase().startsWith(key.toLowerCase()))
}

/** Focuses the selected entry, or else the first enabled one. */
export function focusFirst(menu: Element): void {
  const items = itemsOf(menu)
  const chosen = items.find((item) => item.ariaChecked === 'true')
  const usable = items.find((item) => item.ariaDisabled !== 'true' && item.dataset['back'] === undefined)
  ;(chosen ?? usable ?? items[0])?.focus({ preventScroll: true })
}

interface EntryProps {
  readonly action: MenuAction
  readonly choose: (action: MenuAction) => void
  /** Whether any entry of the menu can have a check mark; all are then indented alike. */
  readonly hasCheckMarks: boolean
}

/** ARIA role of an entry: one of several options, an on/off entry, or a plain one. */
function roleOf({ chosen, checked }: MenuAction): 'menuitem' | 'menuitemradio' | 'menuitemcheckbox' {
  if (chosen !== undefined) return 'menuitemradio'
  return checked !== undefined ? 'menuitemcheckbox' : 'menuitem'
}

function Entry({ action, choose, hasCheckMarks }: EntryProps): ReactNode {
  const { label, icon, note, disabledReason, chord, submenu } = action
  const secondLine = disabledReason ?? note
  const isOn = action.chosen ?? action.checked
  return (
    <button
      type="button"
      role={roleOf(action)}
      {...(isOn === undefined ? {} : { 'aria-checked': isOn })}
      aria-disabled={disabledReason ? true : undefined}
      aria-haspopup={submenu ? 'menu' : undefined}
      tabIndex={-1}
      className={styles.item}
      onClick={() => (disabledReason ? undefined : choose(action))}
    >
      {icon ? <Icon name={icon} /> : null}
      {hasCheckMarks && !icon ? <span className={styles.mark}>{isOn ? <Icon name="check" /> : null}</span> : null}
      <span className={styles.words}>
        {label}
        {secondLine ? <span className={styles.note}>{secondLine}</span> : null}
      </span>
      <Kbd chord={chord} />
      {submenu ? <Icon name="right" /> : null}
    </button>
  )
}

interface EntriesProps {
  readonly groups: readonly MenuGroup[]
  readonly close: () => void
  /** Places the menu and moves the focus into it. Called when a submenu replaces the entries, and on the way back. */
  readonly placeAndFocus: () => void
}

export function Entries({ groups, close, placeAndFocus }: EntriesProps): ReactNode {
  const { t } = useWords()
  const [parents, setParents] = useState<readonly MenuAction[]>([])
  const submenuParent = parents.at(-1)
  const previousParent = useRef(submenuParent)
  useLayoutEffect(() => {
    if (previousParent.current !== submenuParent) placeAndFocus()
    previousParent.current = submenuParent
  }, [submenuParent, placeAndFocus])
  const choose = (action: MenuAction): void => {
    if (action.submenu) return setParents([...parents, action])
    close()
    action.run?.()
  }
  const shownGroups = submenuParent?.submenu?.() ?? groups
  const hasActions = shownGroups.some(({ items }) => items.some(({ isAction }) => isAction))
  const hasCheckMarks = shownGroups.some(({ items }) => items.some((item) => roleOf(item) !== 'menuitem'))
  return (
    <>
      {submenuParent ? (
        <div className={styles.group}>
          <button
            type="button"
            role="menuitem"
            data-back=""
            tabIndex={-1}
            className={styles.item}
            aria-label={t('menu.back', { name: submenuParent.label })}
            onClick={() => setParents(parents.slice(0, -1))}
          >
            <Icon name="left" />
            <b className={styles.words}>{submenuParent.label}</b>
          </button>
        </div>
      ) : null}
      {hasActions ? <BranchNote className={styles.branchNote} /> : null}
      {shownGroups
        .filter((group) => group.items.length > 0)
        .map((group, i) => (
          <div key={`${i} ${group.label ?? ''}`} className={styles.group}>
            {group.label ? <div className={styles.label}>{group.label}</div> : null}
            {group.items.map((action, k) => (
              <Entry key={`${k} ${action.label}`} action={action} choose={choose} hasCheckMarks={hasCheckMarks} />
            ))}
          </div>
        ))}
    </>
  )
}
