/** The state chart of a machine at one moment, laid out for paper. */
import { buildDrawing } from '#derive/charts/drawing.ts'
import { machineSteps } from '#derive/charts/transitions.ts'
import type { ReactNode } from 'react'
import { ChartPicture } from '../panels/inspect/machine/ChartPicture.tsx'
import { machineName } from '../panels/inspect/machine/choices.ts'
import { useChart } from '../panels/inspect/machine/useChart.ts'
import { useWords } from '../widgets/context.ts'
import styles from './drawer.module.css'
import type { Shot } from './shot.ts'

export function ChartShot({ shot, machine }: { readonly shot: Shot; readonly machine: string }): ReactNode {
  const name = machineName(useWords(), machine)
  const chart = useChart(machine)
  const steps = chart && machineSteps(shot.trace, chart, machine, shot.ordinal)
  return (
    <div className={styles.chart} aria-busy={chart === undefined}>
      <b>{name}</b>
      {chart && steps ? (
        <ChartPicture {...{ chart, steps, name }} drawing={buildDrawing(chart)} onOpen={() => undefined} />
      ) : null}
    </div>
  )
}
