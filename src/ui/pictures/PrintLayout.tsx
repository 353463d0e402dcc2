/**
 * Lays out a `Shot`, one moment of a run, for a printed handout: the newest rows of the sequence diagram, optionally a
 * panel beside them, and the timeline or a state chart under them. `subjects` are what a lesson points at.
 */
import { diagramModelOf } from '#views/diagram/diagram.ts'
import { diagramSubjects } from '#views/subjects/lessonSubject.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { buildDrawing } from '#views/charts/drawing.ts'
import { machineSteps } from '#views/charts/transitions.ts'
import { timeAxis } from '#views/timeline/axis.ts'
import { extentOf } from '#views/timeline/extent.ts'
import { actionsRow, FOLDED, matchesTargets, buildTimelineRows } from '#views/timeline/rows.ts'
import { bottomOfRows, legendVariants, placeRow, placeRows, rowScene, rowsBetween } from '#views/timeline/scene.ts'
import { momentAt } from '#views/moment/moment.ts'
import { showsResultDiagram } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { makeHighlight } from '#store/session/highlight.ts'
import type { OpenPanels } from '#store/session/openPanels.ts'
import { currentBranch, makeSession } from '#store/session/session.ts'
import { type ReactNode, useMemo } from 'react'
import { createStore } from 'zustand/vanilla'
import { Diagram, type DiagramProps } from '../diagram/Diagram.tsx'
import { useIncident } from '../diagram/incident/useIncident.ts'
import { FlowShot } from '../flow/FlowShot.tsx'
import { Cluster } from '../panels/inspect/cluster/Cluster.tsx'
import { QuotedShares } from '../panels/inspect/drf/FairShares.tsx'
import { AppContext, useApp, useWords } from '../widgets/context.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { Board } from '../panels/inspect/machine/Board.tsx'
import { ChartPicture } from '../panels/inspect/machine/ChartPicture.tsx'
import { machineName } from '../panels/inspect/machine/choices.ts'
import { useChart } from '../panels/inspect/machine/useChart.ts'
import { textWidth } from '../widgets/textWidth.ts'
import { CursorLine } from '../timeline/Cursor.tsx'
import { Heads } from '../timeline/Heads.tsx'
import { RULER_PX } from '../timeline/height.ts'
import { Legend } from '../timeline/Key.tsx'
import { Picture as TimelinePicture, RulerPicture } from '../timeline/Picture.tsx'
import { useSeenRun } from '../timeline/useSeenRun.ts'
import styles from './print.module.css'
import type { Shot } from './shot.ts'

/** More rows would not let two pictures share a sheet at their full width. */
const MAX_ROWS = 4
const WIDTH_PX = 860
const PANEL_PX = 300
/** The height into which a result's diagram is fitted. */
const RESULT_PX = 480

export function PrintLayout({ shot }: { readonly shot: Shot }): ReactNode {
  const app = useApp()
  const { panel, machine, lines } = shot
  const isTimelineOrChartOnly = !shot.subjects && (shot.timelineTargets || lines || machine !== undefined)
  const frozenApp = useMemo(() => appFrozenAt(app, shot), [app, shot])
  return (
    <AppContext value={frozenApp}>
      <div className={styles.sheet}>
        {shot.flow ? <FlowShot {...shot.flow} width={WIDTH_PX} /> : null}
        {isTimelineOrChartOnly || shot.flow ? null : (
          <div className={styles.overview}>
            <DiagramShot shot={shot} width={panel ? WIDTH_PX - PANEL_PX : WIDTH_PX} />
            {panel ? (
              <div className={styles.panel} style={{ width: PANEL_PX }}>
                {panel === 'order' ? <QuotedShares /> : <Cluster />}
              </div>
            ) : null}
          </div>
        )}
        {machine === undefined ? <TimelineShot shot={shot} /> : <ChartShot shot={shot} machine={machine} />}
        {lines ? (
          <div className={styles.board}>
            <Board lane={null} lines={lines} showsAll={false} />
          </div>
        ) : null}
      </div>
    </AppContext>
  )
}

/** A copy of the page's context that stands still at the shot's moment, so that the page's panels can draw it. */
function appFrozenAt(app: App, { trace, scenario, ordinal, lessonPart }: Shot): App {
  const cursor = { ordinal, at: trace.at[ordinal] ?? 0 }
  const session = app.store.getState()
  const branch = { ...currentBranch(session), trace, scenario, markers: [] }
  const store = makeSession({ ...session, branches: { [branch.id]: branch }, cursor, playing: false, selection: null })
  // The lesson's part is open with its question unanswered, so that the picture does not give the answer away.
  const openPanels: OpenPanels = { ...app.panels.getState(), ...lessonPart, answer: null }
  const panels = lessonPart ? createStore(() => openPanels) : app.panels
  return { ...app, store, panels, highlight: makeHighlight(store), reducedMotion: () => true }
}

function ResultDiagram(props: DiagramProps): ReactNode {
  const { trace, scenario, ordinal, view, image, subjects } = props
  const at = trace.at[ordinal] ?? 0
  const moment = momentAt({ trace, scenario, ordinal, at }, view, useWords())
  const incident = useIncident(moment, { width: image?.width ?? WIDTH_PX, height: RESULT_PX }, props, ordinal)
  if (!incident) return <Diagram {...props} />
  const contentsCursor = { atMs: at, isPastRow: !subjects?.records.length }
  return <Diagram {...props} {...{ incident, contentsCursor }} chapter={moment.chapter?.id} />
}

function DiagramShot({ shot, width }: { readonly shot: Shot; readonly width: number }): ReactNode {
  const { trace, scenario, ordinal, subjects = [] } = shot
  const words = useWords()
  const view = useMemo(() => ({ ...DEFAULT_VIEW, ...shot.view }), [shot])
  const model = diagramModelOf(trace, scenario, view, words)
  const shown = { trace, scenario, model, cursor: ordinal, isOverview: view.figure === 'overview' }
  const part = shot.lessonPart?.lesson.parts[shot.lessonPart.part]
  const Drawing = part && showsResultDiagram(part) ? ResultDiagram : Diagram
  return (
    <Drawing
      {...{ trace, scenario, ordinal, view }}
      subjects={diagramSubjects(shown, subjects)}
      hidesCauses={useHidesCauses()}
      contentsCursor={{ atMs: trace.at[ordinal] ?? 0, isPastRow: false }}
      image={{ width, maxRows: MAX_ROWS }}
    />
  )
}

const [ROW_NAMES_PX, RIGHT_MARGIN_PX] = [170, 28]
const MAX_TRACKS_PX = 320

/** The timeline (the run's Gantt chart) up to the shot's moment, with its legend, if the shot points at it. */
function TimelineShot({ shot }: { readonly shot: Shot }): ReactNode {
  const { current: branchId, cursor } = useApp().store.getState()
  // The run's history up to the cursor, which `appFrozenAt` has put at the shot's moment.
  const run = useSeenRun(branchId, cursor)
  const targets = shot.timelineTargets
  if (!targets) return null
  const unfolding = { ...FOLDED, isSelected: matchesTargets(targets, run), isRequested: () => true }
  const rows = rowsBetween(placeRows(buildTimelineRows(run, unfolding)), 0, MAX_TRACKS_PX)
  const { endMs, folds } = extentOf([run])
  const axis = timeAxis(endMs, folds, WIDTH_PX - ROW_NAMES_PX - RIGHT_MARGIN_PX)
  const context = { axis, seenMs: run.at, words: run.words, measure: textWidth }
  const scenes = rows.map((row) => rowScene(row, context))
  const frame = { context, targets, width: WIDTH_PX, namesWidth: ROW_NAMES_PX }
  const actions = rowScene(placeRow(actionsRow(run), 0), context)
  const tracksPx = bottomOfRows(rows)
  return (
    <>
      <div className={styles.timeline}>
        <TimelinePicture {...frame} scenes={scenes} height={tracksPx} scrollTop={0} selectedTask={null} />
        <Heads rows={rows} width={ROW_NAMES_PX} fullWidth={WIDTH_PX} isPlain />
        <RulerPicture {...frame} actions={actions} height={RULER_PX.full} />
        <CursorLine axis={axis} left={ROW_NAMES_PX} tracksPx={tracksPx} at={run.at} />
      </div>
      <div style={{ marginLeft: ROW_NAMES_PX }}>
        <Legend variants={legendVariants(scenes)} width={axis.width} />
      </div>
    </>
  )
}

/** The state chart of a machine at the shot's moment. */
function ChartShot({ shot, machine }: { readonly shot: Shot; readonly machine: string }): ReactNode {
  const name = machineName(useWords(), machine)
  const chart = useChart(machine)
  const steps = chart && machineSteps(shot.trace, chart, machine, shot.ordinal)
  return (
    <div className={styles.chart}>
      <b>{name}</b>
      {chart && steps ? (
        <ChartPicture {...{ chart, steps, name }} drawing={buildDrawing(chart)} onOpen={() => undefined} />
      ) : null}
    </div>
  )
}
