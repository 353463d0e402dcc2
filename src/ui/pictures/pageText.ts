/** What the page shows, as Mermaid or PlantUML. */
import { figureText } from '#views/figure/figureText.ts'
import type { MomentWords } from '#views/moment/moment.ts'
import type { ExportFormat } from '#narration/text/diagramSyntax.ts'
import { showsFlow } from '#store/session/flow.ts'
import type { Session } from '#store/session/session.ts'
import { flowFigureOfPage, flowText } from '../flow/flowFigure.ts'
import { annotationsOf } from './annotations.ts'
import { figuresOfPage } from './pageFigures.ts'

export function textOfPage(format: ExportFormat, session: Session, words: MomentWords) {
  if (showsFlow(session)) {
    const figure = flowFigureOfPage(session, words)
    const annotations = words.hidesCauses ? {} : annotationsOf(session)
    return { title: figure.heading.headline, text: flowText(format, figure, annotations, words) }
  }
  const figures = figuresOfPage(session, words)
  return { title: figures.title, text: figureText(format, figures, words) }
}
