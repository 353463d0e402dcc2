/** A list of state changes. A click on one opens the machine's chart at that transition. */
import { INSPECTOR_TEXTS } from '#content/locales/features/inspector.ts'
import type { StateAt } from '#derive/trace/stateIndex.ts'
import { openMachine } from '#store/session/machineChoice.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { stateText } from '../../../widgets/names.ts'
import { machineName } from '../machine/choices.ts'
import styles from './inspector.module.css'

export function States({ states, title }: { readonly states: readonly StateAt[]; readonly title?: string }): ReactNode {
  const words = useWords(INSPECTOR_TEXTS)
  const { t } = words
  if (states.length === 0) return null
  return (
    <section className={styles.section}>
      <h3 className="subheading">{title ?? t('inspector.machines')}</h3>
      <ul className="stack">
        {states.map((state) => (
          <li key={`${state.of} ${state.ordinal}`}>
            <button type="button" className={styles.link} onClick={() => openMachine(state.of, state.ordinal)}>
              {machineName(words, state.of)}
            </button>
            <span className="flex-wrap muted">
              {state.before === '' ? null : (
                <>
                  <span className={styles.was}>{stateText(words, state.before)}</span>
                  <span aria-hidden="true">→</span>
                </>
              )}
              <span className={styles.is}>{state.state === '' ? t('state.gone') : stateText(words, state.state)}</span>
              <small title={t('inspector.event')}>{state.event}</small>
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}
