/** Head of a panel below the diagram: name, a sentence about the moment, close button. */
import { LAB_TEXTS } from '#content/locales/features/lab.ts'
import { type SidePanel, togglePanel } from '#store/session/sidePanels.ts'
import type { ReactNode } from 'react'
import { IconButton } from './Button.tsx'
import { useApp, useWords } from './context.ts'
import styles from './panelHead.module.css'

export interface Closing {
  /** Whether the panel has a close button; as a tab of a sheet it has none. */
  readonly closes?: boolean | undefined
}

export function CloseButton({ panel }: { readonly panel: SidePanel }): ReactNode {
  const app = useApp()
  const say = useWords(LAB_TEXTS).t
  return <IconButton icon="cross" label={say('close', { name: say(panel) })} onClick={() => togglePanel(app, panel)} />
}

interface HeadProps extends Closing {
  readonly panel: SidePanel
  readonly title: string
  readonly children?: ReactNode
}

export function PanelHead({ panel, title, closes = false, children }: HeadProps): ReactNode {
  return (
    <header className={styles.head}>
      <h2>{title}</h2>
      <div className={styles.said}>{children}</div>
      {closes ? <CloseButton panel={panel} /> : null}
    </header>
  )
}
