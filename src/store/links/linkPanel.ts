/** A link's key `panel`: `machines` for the followed instance's state machines, `all-machines`, or `chart:ID`. */
import { combineCallbacks } from '#base/collections.ts'
import { dockStore } from '../session/dock.ts'
import { machineChoice, openMachines, openStateChart } from '../session/machineChoice.ts'

const CHART = 'chart:'

/** Undefined while the panel is closed. */
export function panelText(): string | undefined {
  if (dockStore.getState().tab !== 'machine') return undefined
  const { id, showsAll, isForLesson } = machineChoice.getState()
  if (isForLesson) return undefined
  if (id !== null) return CHART + id
  return showsAll ? 'all-machines' : 'machines'
}

export function openLinkedPanel(text: string | undefined): void {
  if (text?.startsWith(CHART)) openStateChart(text.slice(CHART.length))
  else if (text !== undefined) openMachines({ showsAll: text === 'all-machines', isFromLink: true })
}

export function onPanelChange(listener: () => void): () => void {
  let last = panelText()
  const check = (): void => {
    if (panelText() === last) return
    last = panelText()
    listener()
  }
  return combineCallbacks(dockStore.subscribe(check), machineChoice.subscribe(check))
}
