/** List of the run's markers (named bookmarks in time): go to one, rename or remove it, add one at the cursor. */
import { goToMarker } from '#store/commands/inspectCommands.ts'
import { markerAtCursor, cursorOfMarker, withoutMarker, withMarker, withMarkerRenamed } from '#store/session/markers.ts'
import { currentBranch, type Marker } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { shownCursor } from '#store/playback/selectedRow.ts'
import type { ReactNode } from 'react'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useSession, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { markerName } from '../../../widgets/names.ts'
import { TextField } from '../../../widgets/Field.tsx'
import { describeMoment } from '../../../shell/momentText.ts'
import styles from './markers.module.css'

export function Markers(): ReactNode {
  const { intents, store } = useApp()
  const { t, seconds } = useWords('dialogs')
  const markers = useBranch((branch) => branch.markers)
  const cursor = useSession(shownCursor)
  const hasMarkerAtCursor = useSession((session) => markerAtCursor(session) !== null)
  const add = (): void => intents.setMarkers(withMarker(currentBranch(store.getState()), cursor))
  const actions = (
    <Button variant="primary" disabled={hasMarkerAtCursor} onClick={add}>
      {t('marker.add', { s: seconds(cursor.at) })}
    </Button>
  )
  return (
    <DialogFrame title={t('marker.title')} actions={actions}>
      {markers.length === 0 ? <p className="secondary">{t('marker.none')}</p> : null}
      <ol className="stack" aria-label={t('marker.title')}>
        {markers.map((marker, n) => (
          <Row key={marker.ordinal} marker={marker} n={n} />
        ))}
      </ol>
    </DialogFrame>
  )
}

function Row({ marker, n }: { readonly marker: Marker; readonly n: number }): ReactNode {
  const app = useApp()
  const words = useWords('dialogs')
  const { t, seconds } = words
  const branch = useBranch((b) => b)
  const name = markerName(words, marker, n)
  const s = seconds(marker.at)
  const { ordinal } = cursorOfMarker(branch.trace, marker)
  const go = (): void => {
    goToMarker(app, marker)
    closeDialog(app.panels)
  }
  return (
    <li className={styles.row}>
      <Button aria-label={t('marker.go', { name, s })} onClick={go}>
        {t('time.s', { s })}
      </Button>
      <TextField
        label={t('marker.name', { s })}
        hidesLabel
        placeholder={t('marker.default', { n: n + 1 })}
        hint={describeMoment(words, branch, ordinal)}
        value={marker.name}
        maxLength={60}
        onChange={(text) => app.intents.setMarkers(withMarkerRenamed(branch.markers, marker.ordinal, text))}
      />
      <IconButton
        icon="trash"
        label={t('marker.remove', { name })}
        onClick={() => app.intents.setMarkers(withoutMarker(branch.markers, marker.ordinal))}
      />
    </li>
  )
}
