import type { App } from '../app.ts'
import { selectedCursor } from '../playback/selectedRow.ts'

/** Opens What if at the shown moment. Without a setting or a subject, it takes those that the result depends on most. */
export function openWhatIf({ store, intents, playback }: App, setting = '', subject?: string): void {
  const cursor = selectedCursor(store.getState())
  intents.setPlaying(false)
  intents.select({ kind: 'whatIf', setting, ...(subject && { subject }) })
  // Only now, so that the history entry before What if keeps its playback position for the browser's Back.
  if (cursor) playback.pauseAt(cursor)
}
