/** What the reader's page does with the shared moment: show it beside an experiment, return to it, or open the lab. */
import type { App } from '../app.ts'
import { openDockTab } from '../session/dock.ts'
import { type Notice, selectsMoment, type Session } from '../session/session.ts'
import { openLinkedPanel } from './linkPanel.ts'

/** The reader's page marks an experiment itself, and does not speak of branches. */
export const isAboutBranches = ({ key }: Notice): boolean => key === 'notice.branched' || key === 'notice.leftBranch'

/** The session as it would be at the shared moment, without a view such as What if that covers the run. */
export function sharedSession(session: Session): Session {
  const { arrival } = session
  if (!arrival?.place) return session
  const { cursor, selection } = arrival.place
  const shown = { cursor, selection: selectsMoment(selection) ? selection : null, view: arrival.view }
  return { ...session, ...shown, current: arrival.branch, comparedWith: null, playing: false, openBox: null }
}

export function returnToShared({ store, intents, playback, highlight, opener }: App): void {
  const { arrival } = store.getState()
  if (!arrival?.place) return
  const { branch, view, comparedWith, openBox = null, place } = arrival
  intents.compareWith(null)
  intents.select(null)
  intents.switchBranch(branch)
  playback.pauseAt(place.cursor)
  opener.writer.setBranch(branch, { target: null })
  opener.writer.set({ view, openBox, selection: place.selection })
  intents.compareWith(comparedWith)
  highlight.clear()
  openDockTab(null)
  openLinkedPanel(place.panel)
}

/** "Edit a copy": shows the lab at the same moment. */
export function openLab({ store, panels, opener }: App): void {
  const { arrival, notices } = store.getState()
  if (!arrival) return
  // A click on a figure may have asked for a menu or a sheet, which only the lab has.
  panels.setState(({ sheet }) => ({ menu: null, sheet: { ...sheet, size: 'closed' } }))
  opener.writer.set({
    arrival: { ...arrival, isReading: false },
    notices: notices.filter((notice) => !isAboutBranches(notice)),
  })
}
