/** Draws what the page shows. Flow, a lesson, What if and a state chart give a slide, which copies the screen. */
import type { Annotations } from '#views/figure/figureText.ts'
import { type ReactNode, useState } from 'react'
import { shownFigure } from '../diagram/shownFigure.ts'
import { LossMap } from '../panels/explain/loss/LossMap.tsx'
import { MapCaption } from '../panels/explain/loss/MapCaption.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import { AnnotationsContext, annotationsOf } from './annotations.ts'
import { ComparisonLayout } from './ComparisonLayout.tsx'
import { FIGURE_PX, FigureFrame, FigureLayout, widthOfFigure } from './FigureLayout.tsx'
import { OffscreenRenderer } from './OffscreenRenderer.tsx'
import { figuresOfPage } from './pageFigures.ts'
import type { Picture } from './picture.ts'
import { showsChart, slideOfPage, titleOfSlide } from './slide.ts'
import { readPageAs } from './useExportedApp.ts'

/** The Overview's labels are short, and a narrower picture has larger text on a slide. */
const OVERVIEW_PX = 760

/** `title` is empty for a picture without a headline. */
export type PagePicture = Picture & { readonly title: string }

/** The caller must render `renderer`, or `draw` never ends. */
export function usePagePicture() {
  const app = useApp()
  const { store, panels } = app
  const words = useWords()
  const { t } = useWords('share')
  const [drawing, setDrawing] = useState({ count: 0, renderer: null as ReactNode })
  const drawOffscreen = (layout: ReactNode, title: string, annotations: Annotations) =>
    new Promise<PagePicture | null>((resolve) => {
      const onDrawn = (picture: Picture | null): void => {
        setDrawing(({ count }) => ({ count, renderer: null }))
        resolve(picture && { ...picture, title })
      }
      setDrawing(({ count }) => ({
        count: count + 1,
        renderer: (
          <OffscreenRenderer key={count} onDrawn={onDrawn}>
            <AnnotationsContext value={annotations}>{layout}</AnnotationsContext>
          </OffscreenRenderer>
        ),
      }))
    })
  const draw = async (): Promise<PagePicture | null> => {
    const session = store.getState()
    const { selection } = session
    if (selection?.kind === 'losses') {
      const map = (
        <FigureFrame width={FIGURE_PX} heading={<MapCaption selection={selection} />}>
          <LossMap selection={selection} fixedWidth={FIGURE_PX} />
        </FigureFrame>
      )
      return drawOffscreen(map, '', annotationsOf(session))
    }
    const { lesson } = panels.getState()
    if (!shownFigure() || lesson || showsChart())
      return readPageAs(app, () => {
        const slide = slideOfPage(t('share.credit'), lesson ? {} : annotationsOf(session))
        return slide && { ...slide, title: lesson ? '' : titleOfSlide() }
      })
    const { compared, runs, title, note, setup } = figuresOfPage(session, words)
    const figures = runs.map(({ figure }) => (
      <FigureLayout
        key={title}
        figure={figure}
        width={figure.moment.view.figure === 'overview' ? OVERVIEW_PX : widthOfFigure(figure)}
        isWide
      />
    ))
    return drawOffscreen(compared ? <ComparisonLayout {...{ compared, runs }} /> : figures, title, { note, setup })
  }
  return { draw, renderer: drawing.renderer }
}
