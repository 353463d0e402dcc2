/** The state chart panel: a choice of the machine, its chart, and the events that it takes next. */
import { MACHINE_TEXTS } from '#content/locales/features/machine.ts'
import type { Words } from '#content/locales/words.ts'
import { chartNow } from '#derive/panels/chart.ts'
import { stateIndex } from '#derive/panels/stateIndex.ts'
import type { Chart, PictureTransition } from '#model/chart.ts'
import { ownerOf } from '#model/roles.ts'
import { machineChoice } from '#store/session/machineChoice.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useState } from 'react'
import { useStore } from 'zustand'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { useMoment } from '../../../widgets/moment.ts'
import { componentName, stateText } from '../../../widgets/names.ts'
import { ChartPicture } from './ChartPicture.tsx'
import { CopyButton } from './CopyButton.tsx'
import type { Direction } from './layout.ts'
import styles from './machine.module.css'
import { NextEvents } from './NextEvents.tsx'
import { useChart } from './useChart.ts'
import { useSubject } from './useSubject.ts'

const MAX_BOOKS = 24
const MAX_COMPONENTS = 60

/** Several components keep a machine for the same task, so the name includes the keeper. */
function machineName(words: Words, id: string): string {
  const owner = ownerOf(id)
  const name = componentName(words, id)
  return owner === null
    ? name
    : words.with(MACHINE_TEXTS).t('machine.keptBy', { name, owner: componentName(words, owner) })
}

function Chosen({ subject, ordinal }: { readonly subject: string; readonly ordinal: number }): ReactNode {
  const { store } = useApp()
  const isChosen = useStore(machineChoice).id !== null
  const words = useWords(MACHINE_TEXTS)
  const { trace } = currentBranch(store.getState())
  const owner = ownerOf(subject) ?? subject
  const index = stateIndex(trace)
  const books = index.booksOf(owner, ordinal, MAX_BOOKS)
  const components = index.components(ordinal, MAX_COMPONENTS)
  const ids = [...new Set([owner, subject, ...books.map(({ of }) => of), ...components])]
  return (
    <label className={styles.choice}>
      {words.t('machine.choose')}
      <select
        value={isChosen ? subject : ''}
        onChange={(event) => machineChoice.setState({ id: event.target.value || null })}
      >
        <option value="">
          {isChosen ? words.t('machine.follow') : words.t('machine.following', { name: machineName(words, subject) })}
        </option>
        {ids.map((id) => (
          <option key={id} value={id}>
            {machineName(words, id)}
          </option>
        ))}
      </select>
    </label>
  )
}

interface ShownProps {
  readonly chart: Chart
  readonly of: string
  readonly ordinal: number
  readonly direction: Direction
}

function Shown({ chart, of, ordinal, direction }: ShownProps): ReactNode {
  const { store } = useApp()
  const words = useWords(MACHINE_TEXTS)
  const { t, seconds } = words
  const [preview, setPreview] = useState<PictureTransition | null>(null)
  const { trace } = currentBranch(store.getState())
  const now = chartNow(trace, chart, of, ordinal)
  return (
    <div className={styles.machine} data-direction={direction}>
      <ChartPicture chart={chart} now={now} name={componentName(words, of)} direction={direction} preview={preview} />
      <aside className={styles.beside}>
        {now.last ? (
          <p className={styles.meta}>
            {now.last.before !== '' && now.state !== null ? (
              <b className={styles.change}>{`${stateText(words, now.last.before)} → ${stateText(words, now.state)}`}</b>
            ) : null}
            {t('machine.last', { event: now.last.event, s: seconds(trace.at[now.last.ordinal] as number) })}
          </p>
        ) : null}
        {now.state === null ? (
          <p className={styles.meta}>{t(now.last ? 'machine.ended' : 'machine.gone')}</p>
        ) : (
          <>
            <h3 className={styles.sub}>{t('machine.next')}</h3>
            <NextEvents next={now.next} preview={preview} onPreview={setPreview} />
          </>
        )}
      </aside>
    </div>
  )
}

function Loaded({
  chart,
  ...rest
}: Omit<ShownProps, 'chart'> & { readonly chart: Chart | null | undefined }): ReactNode {
  const { t } = useWords(MACHINE_TEXTS)
  if (chart === undefined) return <output className={styles.meta}>{t('machine.loading')}</output>
  if (chart === null) return <p className={styles.meta}>{t('machine.unknown')}</p>
  return <Shown key={chart.kind} chart={chart} {...rest} />
}

/** The chart of one component, for the inspector. */
export function MachineOf({ of, direction }: { readonly of: string; readonly direction: Direction }): ReactNode {
  const { store } = useApp()
  const moment = useMoment()
  useBranch((branch) => branch.revision)
  const ordinal = Math.min(moment.ordinal, currentBranch(store.getState()).trace.count - 1)
  return <Loaded chart={useChart(of)} of={of} ordinal={ordinal} direction={direction} />
}

export function Machine(): ReactNode {
  const { of, ordinal } = useSubject()
  const chart = useChart(of)
  return (
    <div className={styles.place}>
      <div className={styles.bar}>
        <Chosen subject={of} ordinal={ordinal} />
        {chart ? <CopyButton chart={chart} /> : null}
      </div>
      <Loaded chart={chart} of={of} ordinal={ordinal} direction="LR" />
    </div>
  )
}
