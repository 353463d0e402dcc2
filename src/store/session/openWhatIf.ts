import type { App } from '../app.ts'

/** Opens What if at the cursor. Without a setting or a subject, it takes those that the result depends on most. */
export function openWhatIf({ intents }: App, setting = '', subject?: string): void {
  intents.setPlaying(false)
  intents.select({ kind: 'whatIf', setting, ...(subject && { subject }) })
}
