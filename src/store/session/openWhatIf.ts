import type { App } from '../app.ts'

/** Opens What if at the shown moment. Without a setting or a subject, it takes those that the result depends on most. */
export function openWhatIf({ intents, playback }: App, setting = '', subject?: string): void {
  playback.rewindToSelection()
  intents.setPlaying(false)
  intents.select({ kind: 'whatIf', setting, ...(subject && { subject }) })
}
