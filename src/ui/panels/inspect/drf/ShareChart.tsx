/** Chart of the frameworks' dominant shares up to the cursor. */
import { shareHistories } from '#derive/drf/history.ts'
import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { useSize } from '../../../widgets/useSize.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import styles from '../cluster/cluster.module.css'
import { useShownMoment } from '../cluster/useCluster.ts'
import { CHART_HEIGHT, drawShares, shareNow } from './drawShares.ts'
import own from './drf.module.css'
import { percent } from './drfText.ts'
import { useDrfWords } from './useDrfWords.ts'

const MAX_LINES = 7

export function ShareChart(): ReactNode {
  const words = useDrfWords()
  const color = useOwnerColor()
  const moment = useShownMoment()
  const frame = useRef<HTMLElement>(null)
  const svg = useRef<SVGSVGElement>(null)
  const { width } = useSize(frame)
  const found = shareHistories(moment, MAX_LINES + 1)
  const lines = found.slice(0, MAX_LINES)
  useLayoutEffect(() => {
    if (svg.current && width > 0) drawShares(svg.current, { lines, nowMs: moment.at, width, words, color })
  })
  const now = lines.map((line) => `${frameworkName(line.framework)} ${percent(words, shareNow(line))}`)
  return (
    <section ref={frame} className={styles.section} aria-label={words.t('chart.title')}>
      <header>
        <h2>{words.t('chart.title')}</h2>
        {found.length > MAX_LINES ? <p>{words.t('chart.first', { count: MAX_LINES })}</p> : null}
      </header>
      <svg ref={svg} className={own.chart} height={CHART_HEIGHT} aria-hidden="true">
        <g data-axis="share" />
        <g data-axis="time" />
        <g data-lines />
      </svg>
      <p>{lines.length > 0 ? words.t('chart.now', { shares: words.series(now) }) : words.t('chart.none')}</p>
    </section>
  )
}
