/**
 * Lays out a `Shot`, one moment of a run, for a printed handout: the newest rows of the sequence diagram, optionally a
 * panel beside them, and the timeline or a state chart under them. `subjects` are what a lesson points at.
 */
import { diagramModelOf } from '#derive/diagram/diagram.ts'
import { diagramSubjects } from '#derive/lessons/lessonSubject.ts'
import { DEFAULT_VIEW } from '#derive/view.ts'
import { type ReactNode, useMemo } from 'react'
import { Diagram } from '../diagram/Diagram.tsx'
import { Cluster } from '../panels/inspect/cluster/Cluster.tsx'
import { Order } from '../panels/inspect/drf/Order.tsx'
import { AppContext, useApp, useWords } from '../widgets/context.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { ChartShot } from './ChartShot.tsx'
import styles from './drawer.module.css'
import type { Shot } from './shot.ts'
import { appFrozenAt } from './frozenApp.ts'
import { TimelineShot } from './TimelineShot.tsx'

/** More rows would not let two pictures share a sheet. */
const MAX_ROWS = 7
const WIDTH_PX = 860
const PANEL_PX = 300

function Rows({ shot, width }: { readonly shot: Shot; readonly width: number }): ReactNode {
  const { trace, scenario, ordinal, subjects = [] } = shot
  const words = useWords()
  const view = useMemo(() => ({ ...DEFAULT_VIEW, ...shot.view }), [shot])
  const model = diagramModelOf(trace, scenario, view, words)
  const shown = { trace, scenario, model, cursor: ordinal, isOverview: view.figure === 'overview' }
  return (
    <Diagram
      {...{ trace, scenario, ordinal, view }}
      subjects={diagramSubjects(shown, subjects)}
      hidesCauses={useHidesCauses()}
      image={{ width, maxRows: MAX_ROWS }}
    />
  )
}

export function PrintLayout({ shot }: { readonly shot: Shot }): ReactNode {
  const app = useApp()
  const { panel, machine } = shot
  const isTimelineOrChartOnly = !shot.subjects && (shot.timeline || machine !== undefined)
  const frozenApp = useMemo(() => appFrozenAt(app, shot), [app, shot])
  return (
    <AppContext value={frozenApp}>
      <div className={styles.sheet}>
        {isTimelineOrChartOnly ? null : (
          <div className={styles.overview}>
            <Rows shot={shot} width={panel ? WIDTH_PX - PANEL_PX : WIDTH_PX} />
            {panel ? (
              <div className={styles.panel} style={{ width: PANEL_PX }}>
                {panel === 'order' ? <Order only="latest" /> : <Cluster />}
              </div>
            ) : null}
          </div>
        )}
        {machine === undefined ? (
          <TimelineShot shot={shot} width={WIDTH_PX} />
        ) : (
          <ChartShot shot={shot} machine={machine} />
        )}
      </div>
    </AppContext>
  )
}
