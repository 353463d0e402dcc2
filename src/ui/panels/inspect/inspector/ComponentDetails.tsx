/**
 * Details of a component at the cursor: its state, its history, and the state machines of the objects that it keeps.
 */
import { INSPECTOR_TEXTS } from '#content/locales/features/inspector.ts'
import { stateIndex } from '#derive/trace/stateIndex.ts'
import { openMachine } from '#store/session/machineChoice.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { componentName, stateText } from '../../../widgets/names.ts'
import styles from './inspector.module.css'
import { States } from './States.tsx'

const MAX_HISTORY = 8
const MAX_MACHINES = 12

export function ComponentDetails({ id, ordinal }: { readonly id: string; readonly ordinal: number }): ReactNode {
  const words = useWords(INSPECTOR_TEXTS)
  const { intents, store } = useApp()
  const { t, seconds } = words
  const { trace } = currentBranch(store.getState())
  const index = stateIndex(trace)
  const now = index.at(id, ordinal)
  const since = now ? (trace.at[now.ordinal] as number) : 0
  return (
    <div className={styles.inspector}>
      <header className={styles.head}>
        <h2>{componentName(words, id)}</h2>
        <IconButton icon="cross" label={t('inspector.unselect')} onClick={() => intents.select(null)} />
      </header>
      <section className={styles.section}>
        <p className={styles.sentence}>
          {now && now.state !== ''
            ? t('sentence.stands', { of: componentName(words, id), state: stateText(words, now.state) })
            : t('sentence.notThere', { of: componentName(words, id) })}
        </p>
        {now ? <p className={styles.meta}>{t('inspector.since', { s: seconds(since) })}</p> : null}
        <Button onClick={() => openMachine(id)}>{t('beside.machine')}</Button>
      </section>
      <States states={index.childMachineStates(id, ordinal, MAX_MACHINES)} title={t('inspector.tracks')} />
      <States states={index.history(id, ordinal, MAX_HISTORY)} title={t('inspector.history')} />
    </div>
  )
}
