/** The timeline's dialogs: its bars and marks as a table, and the legend (“key”) of diagram and timeline. */
import { timelineTableRows } from '#views/timeline/table.ts'
import { BAR_VARIANTS, MARK_VARIANTS } from '#views/timeline/types.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useMemo, useState } from 'react'
import { DiagramKey } from '../diagram/DiagramKey.tsx'
import { Button } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import { DialogFrame } from '../widgets/DialogFrame.tsx'
import { Table } from '../widgets/Table.tsx'
import styles from './dialogs.module.css'
import { LegendEntry, type LegendVariant } from './Key.tsx'
import { type TimelineBranch, useTimelineBranches } from './useSeenRun.ts'

const PAGE_ROWS = 200
const ALL_VARIANTS: readonly LegendVariant[] = ['versions', ...BAR_VARIANTS, ...MARK_VARIANTS, 'fold']

export function KeyDialog(): ReactNode {
  const { t } = useWords('timeline')
  return (
    <DialogFrame title={t('timeline.keyShort')}>
      <DiagramKey />
      <h3>{t('title')}</h3>
      <ul className={styles.key}>
        {ALL_VARIANTS.map((variant) => (
          <LegendEntry key={variant} variant={variant} />
        ))}
      </ul>
      <p>{t('keyServing')}</p>
      <p>{t('keyGestures')}</p>
    </DialogFrame>
  )
}

function BranchTable({ branch, isNamed }: { readonly branch: TimelineBranch; readonly isNamed: boolean }): ReactNode {
  const { name, run } = branch
  const { panels, playback } = useApp()
  const { t } = run.words
  const [limit, setLimit] = useState(PAGE_ROWS)
  const rows = useMemo(() => timelineTableRows(run, limit + 1), [run, limit]) // An extra row tells if there are more.
  const seekAndClose = (atMs: number): void => {
    playback.seekTime(atMs)
    closeDialog(panels)
  }
  if (rows.length === 0) return <p>{t('tableEmpty')}</p>
  return (
    <>
      <Table
        className={styles.table}
        caption={isNamed ? name : undefined}
        columns={[t('tableTrack'), t('tableTime'), t('tableWhat')]}
      >
        {rows.slice(0, limit).map(({ track, time, what, fromMs }, k) => (
          <tr key={k}>
            <th scope="row">{track}</th>
            <td>
              <Button variant="bare" onClick={() => seekAndClose(fromMs)}>
                {time}
              </Button>
            </td>
            <td>{what}</td>
          </tr>
        ))}
      </Table>
      {rows.length > limit ? <Button onClick={() => setLimit(limit + PAGE_ROWS)}>{t('tableMore')}</Button> : null}
    </>
  )
}

export function TableDialog(): ReactNode {
  const { t } = useWords()
  const branches = useTimelineBranches()
  return (
    <DialogFrame title={t('timeline.table')} size="wide">
      {branches.map((branch) => (
        <BranchTable key={branch.id} branch={branch} isNamed={branches.length > 1} />
      ))}
    </DialogFrame>
  )
}
