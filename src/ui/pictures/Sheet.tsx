/**
 * One moment laid out for paper: the newest rows of one chapter, optionally a panel beside them, and the timeline under
 * them. A shot of a state chart or of the timeline has only that.
 */
import { DEFAULT_VIEW } from '#derive/view.ts'
import { type ReactNode, useMemo } from 'react'
import { Diagram } from '../diagram/Diagram.tsx'
import { Cluster } from '../panels/inspect/cluster/Cluster.tsx'
import { Order } from '../panels/inspect/drf/Order.tsx'
import { AppContext, useApp } from '../widgets/context.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { ChartShot } from './ChartShot.tsx'
import styles from './drawer.module.css'
import type { Shot } from './shot.ts'
import { stillApp } from './stillApp.ts'
import { TimelineShot } from './TimelineShot.tsx'

/** More rows would not let two pictures share a sheet. */
const MAX_ROWS = 7
const WIDTH_PX = 860
const PANEL_PX = 300

function Rows({ shot, width }: { readonly shot: Shot; readonly width: number }): ReactNode {
  const { trace, scenario, ordinal, record } = shot
  const view = useMemo(() => ({ ...DEFAULT_VIEW, ...shot.view }), [shot])
  return (
    <Diagram
      {...{ trace, scenario, ordinal, view }}
      subjects={{ records: record === undefined ? [] : [record], lanes: [] }}
      hidesCauses={useHidesCauses()}
      still={{ width, maxRows: MAX_ROWS }}
    />
  )
}

export function Sheet({ shot }: { readonly shot: Shot }): ReactNode {
  const app = useApp()
  const { panel, machine } = shot
  const still = useMemo(() => stillApp(app, shot), [app, shot])
  return (
    <AppContext value={still}>
      <div className={styles.sheet}>
        {machine === undefined ? null : <ChartShot shot={shot} machine={machine} />}
        {shot.timeline || machine !== undefined ? null : (
          <div className={styles.overview}>
            <Rows shot={shot} width={panel ? WIDTH_PX - PANEL_PX : WIDTH_PX} />
            {panel ? (
              <div className={styles.panel} style={{ width: PANEL_PX }}>
                {panel === 'order' ? <Order only="latest" /> : <Cluster />}
              </div>
            ) : null}
          </div>
        )}
        {machine === undefined ? <TimelineShot shot={shot} width={WIDTH_PX} /> : null}
      </div>
    </AppContext>
  )
}
