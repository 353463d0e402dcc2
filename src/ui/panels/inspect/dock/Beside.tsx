/** Panel beside the diagram, or in its place on a small screen: the same run as a transcript or a state chart. */
import { BESIDE_TEXTS } from '#content/locales/features/beside.ts'
import { BESIDE_TABS, type BesideTab, openBeside } from '#store/session/lowerPanel.ts'
import { type ReactNode, useRef } from 'react'
import { IconButton } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import { type Lazy, lazily } from '../../../widgets/lazily.tsx'
import { useFocusKept } from '../../../widgets/focus.ts'
import { Tabs } from '../../../widgets/Tabs.tsx'
import styles from './beside.module.css'

const CONTENTS: Readonly<Record<BesideTab, Lazy<object>>> = {
  transcript: lazily(async () => (await import('../transcript/Transcript.tsx')).Transcript),
  machine: lazily(async () => (await import('../machine/Machine.tsx')).Machine),
}

export function BesidePanel({ tab }: { readonly tab: BesideTab }): ReactNode {
  const { t, maybe } = useWords(BESIDE_TEXTS)
  const part = useRef<HTMLElement>(null)
  useFocusKept(part)
  const Shown = CONTENTS[tab]
  return (
    <section ref={part} className={styles.beside} aria-label={t('beside.title')}>
      <Tabs
        label={t('beside.title')}
        value={tab}
        options={BESIDE_TABS}
        nameOf={(value) => maybe(`beside.${value}`, {}, value)}
        onChange={openBeside}
        aside={<IconButton icon="cross" label={t('beside.close')} onClick={() => openBeside(null)} />}
      >
        <h2 className="unseen">{maybe(`beside.${tab}`, {}, tab)}</h2>
        <Shown fallback={<output className={styles.loading}>{t('dialog.loading')}</output>} />
      </Tabs>
    </section>
  )
}
