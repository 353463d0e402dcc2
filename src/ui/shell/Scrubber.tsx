/**
 * The timeline slider: shows the density of the run along the time axis, the cursor, and the simulated part. A
 * single slider for pointer and keyboard; its value is the event, and its text describes the moment.
 */
import { currentBranch } from '#store/session/session.ts'
import { modelOf } from '#store/commands/playCommands.ts'
import { markersOf } from '#store/session/markers.ts'
import { type ReactNode, useEffect, useRef } from 'react'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { useMoment } from '../widgets/moment.ts'
import { BAR_PX, densities } from './density.ts'
import { MinimapPainter } from './minimap.ts'
import styles from './transport.module.css'
import { momentText } from './momentText.ts'

/** Share of the width that the simulated part takes while the run may continue. */
const COMPUTED_PART = 0.88

function useComputedPart(): number {
  return useBranch((branch) => (branch.halted === null ? COMPUTED_PART : 1))
}

/** Draws the bars: dark before the cursor, pale after it. */
function useDrawing(part: number): React.RefObject<HTMLCanvasElement | null> {
  const canvas = useRef<HTMLCanvasElement>(null)
  const { store, playback } = useApp()
  useEffect(() => {
    const element = canvas.current
    if (!element) return
    const painter = new MinimapPainter(element)
    let frame = 0
    const draw = (): void => {
      frame = 0
      const session = store.getState()
      painter.draw({
        at: playback.partOf(session.cursor),
        part,
        bars: densities(modelOf(session), painter.width * part, BAR_PX),
        marks: markersOf(session).map((marker) => playback.partOf(marker)),
      })
    }
    const ask = (): void => {
      if (frame === 0) frame = requestAnimationFrame(draw)
    }
    const askAnew = (): void => {
      painter.forget()
      ask()
    }
    ask()
    const stop = store.subscribe(ask)
    const sizes = new ResizeObserver(askAnew)
    sizes.observe(element)
    const schemes = ['(prefers-color-scheme: dark)', '(forced-colors: active)'].map((query) => matchMedia(query))
    for (const scheme of schemes) scheme.addEventListener('change', askAnew)
    const theme = new MutationObserver(askAnew)
    theme.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] })
    return () => {
      stop()
      sizes.disconnect()
      theme.disconnect()
      for (const scheme of schemes) scheme.removeEventListener('change', askAnew)
      if (frame !== 0) cancelAnimationFrame(frame)
    }
  }, [store, playback, part])
  return canvas
}

/** Steps of the slider over its whole width: finer than any screen. */
const STEPS = 100_000

export function Scrubber(): ReactNode {
  const app = useApp()
  const words = useWords()
  const { t } = words
  const part = useComputedPart()
  const canvas = useDrawing(part)
  const { ordinal } = useMoment('atOnce')
  useBranch((branch) => branch.revision)
  useSession((session) => session.view)
  const ahead = useBranch((branch) => Math.round(branch.aheadMs / 1000))
  const halted = useBranch((branch) => branch.halted)
  const session = app.store.getState()
  const hold = (scrubbing: boolean): void => app.panels.setState({ scrubbing })
  return (
    <div className={styles.scrub}>
      <canvas ref={canvas} className={styles.minimap} aria-hidden="true" />
      <input
        type="range"
        className={styles.range}
        aria-label={t('transport.scrubber')}
        aria-valuetext={momentText(words, currentBranch(session), ordinal)}
        min={0}
        max={STEPS}
        value={Math.round(app.playback.partOf(session.cursor) * part * STEPS)}
        onPointerDown={() => hold(true)}
        onPointerUp={() => hold(false)}
        onPointerCancel={() => hold(false)}
        onChange={(event) => app.playback.seekPart(Number(event.target.value) / STEPS / part)}
      />
      <span className={styles.ahead} aria-hidden="true">
        {halted === null ? t('transport.ahead', { s: words.number(ahead, 0) }) : ''}
      </span>
    </div>
  )
}
