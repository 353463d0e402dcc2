import type { ColumnTab } from '#store/session/openPanels.ts'
import { columnTabOf } from '#store/session/sidePanels.ts'
import { useOpenPanels, useSession } from '../../../widgets/context.ts'

export function useColumnTab(): ColumnTab {
  const chosen = useOpenPanels(({ columnTab }) => columnTab)
  return useSession((session) => columnTabOf(chosen, session))
}
