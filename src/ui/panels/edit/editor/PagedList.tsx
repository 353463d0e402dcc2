import { type ReactNode, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'

const PAGE_SIZE = 20

/** An imported cluster has thousands of rows, so more appear on request. The last, which may be new, always shows. */
export function PagedList({ children: rows }: { readonly children: readonly ReactNode[] }): ReactNode {
  const { t } = useWords('editor')
  const [limit, setLimit] = useState(PAGE_SIZE)
  const hiddenCount = rows.length - limit - 1
  const more = (
    <li key="more">
      <Button onClick={() => setLimit(2 * limit)}>{t('showMore', { count: hiddenCount })}</Button>
    </li>
  )
  return rows.length === 0 ? null : <ul>{hiddenCount > 0 ? rows.toSpliced(limit, hiddenCount, more) : rows}</ul>
}
