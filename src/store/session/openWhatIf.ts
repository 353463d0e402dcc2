import type { App } from '../app.ts'
import { selectedCursor } from '../playback/selectedRow.ts'

/** Opens What if at the shown moment. Without a setting or a subject, it takes those that the result depends on most. */
export function openWhatIf({ store, intents, playback }: App, setting = '', subject?: string): void {
  const { cursor, selection } = store.getState()
  const to = selectedCursor(store.getState())
  intents.setPlaying(false)
  intents.select({ kind: 'whatIf', setting, ...(subject && { subject }) })
  if (!to) return
  // Only now, so that the history entry before What if keeps its playback position for the browser's Back.
  playback.pauseAt(to)
  playback.status.setState({ rewound: { from: { cursor, selection }, to } })
}

/** Returns to the playback position and the selection from which What if was opened. */
export function closeWhatIf({ store, intents, playback }: App): void {
  const { rewound } = playback.status.getState()
  const from = rewound?.to === store.getState().cursor ? rewound.from : null
  playback.status.setState({ rewound: null })
  intents.select(from?.selection ?? null)
  if (from) intents.seek(from.cursor)
}
