/** The logs that the user has opened. They live in memory only: no address, link or stored work contains them. */
import type { LogFileRef } from '#features/logs/model/request.ts'
import type { App } from '#store/app.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { createStore } from 'zustand'

export const openedLogs = createStore<{ readonly files: readonly LogFileRef[] }>(() => ({ files: [] }))

/** The text in the dialog's field, which outlasts the dialog. */
export const pastedLog = createStore<string>(() => '')

/** Opens the log dialog with these files. If the dialog is already open, adds them to the files that it shows. */
export function openLogs({ panels }: App, files: readonly LogFileRef[]): void {
  const before = panels.getState().dialog?.name === 'logs' ? openedLogs.getState().files : []
  openedLogs.setState({ files: [...before, ...files] })
  openDialog(panels, 'logs')
}
