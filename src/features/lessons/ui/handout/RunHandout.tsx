/** The handout of the user's own run: a figure for each incident, or a comparison with both its runs. */
import type { Annotations } from '#views/figure/figureText.ts'
import { type HandoutFigure, handoutFigures, withNotes } from '#views/figure/runFigures.ts'
import { PLAYGROUND, titleOf } from '#store/links/builtIn.ts'
import { isPrivate } from '#store/links/privacy.ts'
import { isLocalAddress } from '#store/links/publicAddress.ts'
import { linkOf, sharedDocuments } from '#store/links/writeLink.ts'
import { shownMoment } from '#store/playback/selectedRow.ts'
import { showsFlow } from '#store/session/flow.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { type ReactNode, useCallback, useMemo, useState } from 'react'
import { flowFigureAt, flowFigureOfPage, flowNotes } from '#ui/flow/flowFigure.ts'
import { FlowFigureLayout } from '#ui/flow/FlowFigureLayout.tsx'
import { ExportStatus, Privacy, useSharing } from '#ui/panels/share/dialog/Privacy.tsx'
import { PublicAddress, useAddress } from '#ui/panels/share/dialog/PublicAddress.tsx'
import { AnnotationsContext, annotationsOf } from '#ui/pictures/annotations.ts'
import { ComparisonLayout } from '#ui/pictures/ComparisonLayout.tsx'
import { figuresOfPage } from '#ui/pictures/pageFigures.ts'
import { useExportedApp } from '#ui/pictures/useExportedApp.ts'
import { CheckField } from '#ui/widgets/CheckField.tsx'
import { AppContext, useApp, useWords } from '#ui/widgets/context.ts'
import { MAX_QR_LENGTH, Qr } from '#ui/widgets/Qr.tsx'
import { useResolved } from '#ui/widgets/useResolved.ts'
import { Bar } from './Bar.tsx'
import { FigureSheet, SHEET_FIGURE_PX } from './FigureSheet.tsx'
import styles from './handout.module.css'
import { TitleLine } from './Head.tsx'
import { Lines } from './Questions.tsx'
import { planOfFigure, type SheetPlan, useFigureSheets } from './useFigureSheets.tsx'

/** A longer link needs a larger QR code than the first page has room for. */
const MAX_CORNER_LENGTH = 500

/** The first picture has the note and the setup, and leaves its headline to the handout's title. */
function asFirst(plan: SheetPlan, { note, setup }: Annotations): SheetPlan {
  const layout = <AnnotationsContext value={{ note, setup, hidesHeadline: true }}>{plan.layout}</AnnotationsContext>
  return { ...plan, layout }
}

function flowPlansOf(session: Session, incidents: readonly HandoutFigure[]): readonly SheetPlan[] {
  const { words } = session
  const earlier = incidents.slice(0, -1).map(({ figure }) => flowFigureAt(figure.moment.now, words))
  const explained = new Set<string>()
  // The page's figure is printed first, so it gets the notes.
  const plans = [flowFigureOfPage(session, words), ...earlier].map((figure) => ({
    ...figure.heading,
    steps: flowNotes(figure, words, explained),
    layout: <FlowFigureLayout figure={figure} width={SHEET_FIGURE_PX} />,
  }))
  return [...plans.slice(1), ...plans.slice(0, 1)]
}

/** What the screen shows comes first. */
function plansOf(session: Session): readonly SheetPlan[] {
  const { words, view } = session
  const page = session.comparedWith === null ? null : figuresOfPage(session, words)
  if (page?.compared) {
    const layout = <ComparisonLayout compared={page.compared} width={SHEET_FIGURE_PX} />
    const sides = withNotes(
      page.runs.map(({ figure }) => figure),
      words,
    )
    return [
      asFirst({ headline: page.title, steps: [], layout, isSummary: true }, page),
      ...sides.map((figure, index) => planOfFigure(figure, page.runs[index]?.name)),
    ]
  }
  const figures = handoutFigures(shownMoment(session), view, words)
  const plans = showsFlow(session) ? flowPlansOf(session, figures) : figures.map((figure) => planOfFigure(figure))
  return [...plans.slice(-1).map((plan) => asFirst(plan, annotationsOf(session))), ...plans.slice(0, -1)]
}

export function RunHandout(): ReactNode {
  const app = useApp()
  const { t, lang, locale } = useWords('handout')
  const [session] = useState(app.store.getState)
  const sharing = useSharing(sharedDocuments(session, null), isPrivate(session))
  const { includesSecrets } = sharing
  const exported = useExportedApp(session, includesSecrets)
  const printed = useMemo(() => (exported === app ? session : exported?.store.getState()), [exported, app, session])
  const plans = useMemo(() => (printed ? plansOf(printed) : []), [printed])
  const { sheets, renderer } = useFigureSheets(plans, printed)
  const isDone = printed !== undefined && !renderer
  const [hasWritingLines, setWritingLines] = useState(false)
  const address = useAddress()
  const fragment = useResolved(useCallback(() => linkOf(session, null, includesSecrets), [session, includesSecrets]))
  // A code for localhost is of no use on paper.
  const link = fragment && address.pageUrl && !isLocalAddress(address.pageUrl) ? address.pageUrl + fragment : ''
  const isInCorner = link.length <= MAX_CORNER_LENGTH
  const code =
    link && link.length <= MAX_QR_LENGTH ? (
      <a className={isInCorner ? styles.corner : undefined} href={link} aria-label={t('openRun')}>
        <Qr text={link} sizePx={150} />
      </a>
    ) : null
  const name = !printed || session.base === PLAYGROUND ? '' : titleOf(currentBranch(printed).document, lang)
  // A comparison's summary shares a page with its first run.
  const summary = plans[0]?.isSummary ? sheets[0] : undefined
  const earlier = !summary && <h2>{t('earlier')}</h2>
  const title = (
    <>
      <TitleLine title={plans[0]?.headline || 'Mesoscope'} above={[name, plans[0]?.above].filter(Boolean).join(' · ')}>
        {isInCorner ? code : null}
      </TitleLine>
      {summary ? <FigureSheet {...summary} /> : null}
    </>
  )
  return (
    <>
      <Bar isDone={isDone} pictures={sheets.map(({ picture }) => picture)} total={plans.length || 1}>
        <CheckField label={t('lines')} checked={hasWritingLines} onChange={setWritingLines} />
      </Bar>
      <div className={styles.desk} aria-busy={!isDone}>
        <div className={styles.form}>
          <PublicAddress {...address} />
          {sharing.isSensitive ? <Privacy {...sharing} /> : null}
          {exported ? null : <ExportStatus hasFailed={exported === null} />}
          {link.length > MAX_QR_LENGTH ? <p>{t('noRunQr')}</p> : null}
        </div>
        <article className={styles.paper} lang={locale}>
          {sheets.slice(summary ? 1 : 0).map((sheet, index) => (
            <FigureSheet key={index} {...sheet} title={index === 0 ? title : index === 1 && earlier}>
              {hasWritingLines ? <Lines count={4} /> : null}
              {!isInCorner && sheet === sheets.at(-1) ? code : null}
            </FigureSheet>
          ))}
        </article>
      </div>
      {exported ? <AppContext value={exported}>{renderer}</AppContext> : null}
    </>
  )
}
