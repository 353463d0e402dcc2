/** The reader's page for a result or a step, in the Overview and the deeper views. */
import { waitCauseAt } from '#facts/waits/waits.ts'
import type { Moment } from '#views/moment/moment.ts'
import { showsSummary } from '#views/moment/summary.ts'
import { headingOf } from '#views/steps/heading.ts'
import { isExperiment } from '#store/links/arrival.ts'
import { sharedSession } from '#store/links/reading.ts'
import { momentOf } from '#store/playback/moment.ts'
import { selectFirstRow } from '#store/playback/firstRow.ts'
import { dockStore } from '#store/session/dock.ts'
import { machineChoice } from '#store/session/machineChoice.ts'
import { hasRivals } from '#store/session/scenarioFacts.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { LiveDiagram } from '../diagram/LiveDiagram.tsx'
import { cardPitch, DEFAULT_CARD, LOWEST_CARD } from '../panels/inspect/cluster/cardShapes.ts'
import { Cluster } from '../panels/inspect/cluster/Cluster.tsx'
import { ClusterStrip } from '../panels/inspect/cluster/ClusterStrip.tsx'
import { ScreenReaderAnnouncer } from '../shell/Speaker.tsx'
import { Button } from '../widgets/Button.tsx'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { lazily, lazilyWithoutTexts } from '../widgets/lazily.tsx'
import { useMoment } from '../widgets/useMoment.ts'
import { Answer } from './Answer.tsx'
import { BeforeAndAfter } from './BeforeAndAfter.tsx'
import {
  ReplayBar,
  ReplayedHeadline,
  StepButtons,
  useIsAtOwnResult,
  useIsAtStart,
  useIsReplaying,
  WatchButton,
} from './Controls.tsx'
import { LaunchSteps } from './LaunchSteps.tsx'
import styles from './reader.module.css'
import { type Mode, Sections, useTitle } from './Sections.tsx'
import { FixesSlot } from './FixesSlot.tsx'
import { WholeDiagram } from './WholeDiagram.tsx'

const Strips = lazilyWithoutTexts(async () => (await import('../panels/inspect/machine/Strips.tsx')).Strips)
const AllMachines = lazily(async () => (await import('./AllMachines.tsx')).AllMachines)
const Shares = lazily(async () => (await import('../panels/inspect/drf/FairShares.tsx')).QuotedShares)

/** Up to this height every host has a card with its reason. More hosts become tiles. */
const MAX_HOSTS_PX = 1400
/** For the waiting app and the headings of racks. */
const AROUND_CARDS_PX = 160
const MAX_TALL_CARDS = 6

/** Whether the result is about an app that no host takes. The hosts then say more than the messages. */
function isWait({ result, now, view }: Moment): boolean {
  if (!result?.waiting || !result.subject || result.splits.length > 0 || view.figure !== 'overview') return false
  if (result.verdictOn(result.subject).kind === 'failing' || (result.affected && !result.nextOffer)) return false
  const why = waitCauseAt(now, result.subject)?.why
  return Boolean(why) && why !== 'Backoff'
}

function Hosts(): ReactNode {
  const count = useBranch(({ scenario }) => scenario.agents.length)
  const pitch = count > MAX_TALL_CARDS ? cardPitch(LOWEST_CARD) + 16 : cardPitch(DEFAULT_CARD) + 8
  return (
    <div className={styles.card} data-hosts>
      <Cluster room={Math.min(MAX_HOSTS_PX, (count + 1) * pitch + AROUND_CARDS_PX)} hidesCpuTotal />
    </div>
  )
}

function Diagram({ contentKey }: { readonly contentKey: string | null }): ReactNode {
  // A deeper view has hundreds of rows, and the result belongs to the last ones.
  const isLong = useSession(({ view }) => view.figure !== 'overview')
  return (
    <WholeDiagram contentKey={contentKey} growsOnRequest={isLong}>
      <LiveDiagram />
    </WholeDiagram>
  )
}

/** "Who knows what", or the shares of a competition. A replay has the hosts above the diagram instead. */
function DiagramWithPanel({ moment, mode }: { readonly moment: Moment; readonly mode: Mode }): ReactNode {
  const hasMachines = useSession(({ arrival }) => arrival?.place?.panel !== undefined)
  const isContest = useBranch(({ scenario }) => hasRivals(scenario))
  const hasShares = isContest && (mode !== 'rest' || Boolean(moment.result?.splits.length))
  const panel = hasMachines ? 'machines' : hasShares ? 'shares' : null
  return (
    <div className={styles.stack}>
      {mode === 'replay' && !panel ? (
        <div className={styles.strip}>
          <ClusterStrip />
        </div>
      ) : null}
      <Diagram contentKey={mode === 'rest' ? `${moment.now.ordinal}` : null} />
      {panel ? (
        <div className={styles.panel} data-panel={panel}>
          {panel === 'machines' ? <Strips /> : <Shares isBrief dividesAlike />}
        </div>
      ) : null}
    </div>
  )
}

/** An experiment's result has the same figure as the shared moment. */
function ChangedFigure({ contentKey }: { readonly contentKey: string }): ReactNode {
  const session = useApp().store.getState()
  const wasWait = isWait(momentOf(sharedSession(session), session.words))
  return <BeforeAndAfter>{wasWait ? <Hosts /> : <Diagram contentKey={contentKey} />}</BeforeAndAfter>
}

/** All machines, or one's chart, take the figure's place if the sender had chosen them or the reader asks for them. */
function useShowsAllMachines(): boolean {
  const isOpen = useStore(dockStore, ({ tab }) => tab === 'machine')
  return useStore(machineChoice, ({ isFromLink, showsAll, id }) => !isFromLink || showsAll || id !== null) && isOpen
}

function Figure({ moment, mode }: { readonly moment: Moment; readonly mode: Mode }): ReactNode {
  const isChanged = useSession(isExperiment)
  if (useShowsAllMachines()) return <AllMachines fallback={<div className={styles.machines} />} />
  if (mode === 'rest' && isChanged) return <ChangedFigure contentKey={`${moment.now.ordinal}`} />
  return mode === 'rest' && isWait(moment) ? <Hosts /> : <DiagramWithPanel moment={moment} mode={mode} />
}

function Buttons({ moment: { result, chapter }, mode }: { readonly moment: Moment; readonly mode: Mode }): ReactNode {
  const app = useApp()
  const { t } = useWords('reader')
  const isAtStart = useIsAtStart()
  const isAtOwnResult = useIsAtOwnResult()
  if (mode === 'replay') return <ReplayBar />
  if (isAtStart) return <WatchButton text="watchRun" />
  if (mode === 'steps' || !result || !isAtOwnResult) return <StepButtons />
  return (
    <>
      <WatchButton />
      {chapter?.kind === 'start' ? null : (
        <Button onClick={() => selectFirstRow(app, result)}>{t('stepByStep')}</Button>
      )}
    </>
  )
}

export function DiagramPage(): ReactNode {
  const moment = useMoment()
  const { headline } = headingOf(moment, useWords())
  const title = useTitle()
  const isReplaying = useIsReplaying()
  const result = showsSummary(moment) && !moment.isArriving ? moment.result : null
  const mode = isReplaying ? 'replay' : result ? 'rest' : 'steps'
  const described = mode === 'rest' && result ? { now: moment.now, result } : null
  const answer = (
    <>
      <ReplayedHeadline headline={headline} title={title} />
      <div aria-live="polite" aria-atomic={!isReplaying}>
        <Answer {...{ moment, described }} />
      </div>
      {described ? <FixesSlot {...described} /> : null}
      {mode === 'steps' ? <LaunchSteps moment={moment} isCompact /> : null}
      <ScreenReaderAnnouncer />
    </>
  )
  return (
    <Sections
      {...{ mode, headline, answer, described }}
      controls={<Buttons {...{ moment, mode }} />}
      figure={<Figure {...{ moment, mode }} />}
    >
      {mode === 'steps' ? <LaunchSteps moment={moment} /> : null}
    </Sections>
  )
}
