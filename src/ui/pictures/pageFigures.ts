/** The figure of what the page shows, or both figures of a comparison. */
import { SIDES } from '#views/compare/chapters.ts'
import { figureOf } from '#views/figure/figure.ts'
import { type FigureSet, singleFigure } from '#views/figure/figureText.ts'
import { type Moment, momentAt, type MomentWords } from '#views/moment/moment.ts'
import { momentOf } from '#store/playback/moment.ts'
import type { Session } from '#store/session/session.ts'
import { spareHeightIn } from '../diagram/incident/fitting.ts'
import { type ShownComparison, shownFigure } from '../diagram/shownFigure.ts'
import { compareWords } from '../panels/explain/compare/compareWords.ts'
import { figureRows } from '../panels/explain/compare/figureRows.ts'
import { summaryOf } from '../panels/explain/compare/sentences.ts'
import { annotationsOf } from './annotations.ts'

export interface PageFigures extends FigureSet {
  readonly compared?: ShownComparison
}

const LAPTOP_AREA = { width: 740, height: 460 }

/** Where the page supplies no rows, they are collapsed as on a laptop. */
function fitting({ now }: Moment, words: MomentWords) {
  return spareHeightIn(LAPTOP_AREA, words.with('overview'), now.scenario)
}

function comparedFigures(compared: ShownComparison, sharedWords: MomentWords): PageFigures {
  const { runs, outcomes, incidents, subjects, view } = compared.comparison
  const words = compareWords(sharedWords.with('compare'), compared.names)
  const { headline, paragraphs } = summaryOf(words, runs, outcomes, subjects)
  const differing = outcomes.workloads.filter(({ mainDifference }) => mainDifference !== null)
  const tables = differing.flatMap((app) =>
    figureRows(words, app).map((row) => {
      const cells = SIDES.map((side) => `${row[side].text} (${words.names[side]})`).join(' · ')
      return `${app.name} · ${row.label}${words.colon}${cells}`
    }),
  )
  return {
    compared,
    title: headline,
    notes: [...tables, ...paragraphs],
    runs: SIDES.map((side) => {
      const moment = incidents?.[side] ?? momentAt(runs[side], view, sharedWords)
      return {
        name: compared.names[side],
        figure: figureOf(
          { moment, spareHeight: fitting(moment, sharedWords), isCompared: Boolean(incidents) },
          sharedWords,
        ),
      }
    }),
  }
}

export function figuresOfPage(session: Session, words: MomentWords): PageFigures {
  const shown = shownFigure() ?? { moment: momentOf(session, words) }
  if ('comparison' in shown)
    return {
      ...comparedFigures(shown, words),
      ...annotationsOf(
        session,
        SIDES.map((side) => shown.names[side]),
      ),
    }
  const figure = figureOf({ ...shown, spareHeight: fitting(shown.moment, words) }, words)
  // The setup could give away the answer to an exercise.
  return { ...singleFigure(figure), ...(words.hidesCauses ? {} : annotationsOf(session)) }
}
