/**
 * Makes the buttons of the board one tab stop. ← and → move through all buttons, ↑ and ↓ between the rows, which have
 * the attribute `data-focus-row`. All buttons must be rendered with a `tabIndex` of -1.
 */
import { least } from 'd3'
import { type RefObject, useEffect } from 'react'

const rowOf = (button: Element): Element | null => button.closest('[data-focus-row]')

/** The nearest button in the first other row among `buttons`. */
function inNextRow(from: HTMLElement, buttons: readonly HTMLElement[]): HTMLElement | undefined {
  const row = buttons.map(rowOf).find((one) => one !== null && one !== rowOf(from))
  const { left } = from.getBoundingClientRect()
  const inRow = buttons.filter((button) => rowOf(button) === row)
  return least(inRow, (button) => Math.abs(button.getBoundingClientRect().left - left))
}

function moveFocus(root: HTMLElement, event: KeyboardEvent): void {
  const buttons = [...root.querySelectorAll<HTMLElement>('button')]
  const from = event.target as HTMLElement
  const index = buttons.indexOf(from)
  const targets: Readonly<Record<string, () => HTMLElement | undefined>> = {
    ArrowLeft: () => buttons[index - 1],
    ArrowRight: () => buttons[index + 1],
    ArrowUp: () => inNextRow(from, buttons.slice(0, index).reverse()),
    ArrowDown: () => inNextRow(from, buttons.slice(index + 1)),
    Home: () => buttons[0],
    End: () => buttons.at(-1),
  }
  const findTarget = targets[event.key]
  if (!findTarget || index < 0 || event.shiftKey || event.altKey || event.ctrlKey || event.metaKey) return
  event.preventDefault()
  findTarget()?.focus()
}

export function useRovingFocus(ref: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const root = ref.current
    if (!root) return
    let tabStop: HTMLElement | null = null
    const setTabStop = (button: HTMLElement | null): void => {
      if (tabStop) tabStop.tabIndex = -1
      if (button) button.tabIndex = 0
      tabStop = button
    }
    // A step can remove the button.
    const keepTabStop = (): void => {
      if (!tabStop?.isConnected) setTabStop(root.querySelector('[data-machine-group] [data-focus-row] button'))
    }
    keepTabStop()
    const observer = new MutationObserver(keepTabStop)
    observer.observe(root, { childList: true, subtree: true })
    const listening = new AbortController()
    const options = { signal: listening.signal }
    root.addEventListener('focusin', ({ target }) => target instanceof HTMLButtonElement && setTabStop(target), options)
    root.addEventListener('keydown', (event) => moveFocus(root, event), options)
    return () => {
      observer.disconnect()
      listening.abort()
      setTabStop(null)
    }
  }, [ref])
}
