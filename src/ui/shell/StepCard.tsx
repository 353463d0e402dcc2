/** The detailed diagram on a phone: a card with the current step and large buttons. */
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { longWait } from '../panels/inspect/apps/longWait.ts'
import { Dots, NowText, useNarratedStep } from '../panels/inspect/narration/Narration.tsx'
import { useAtEnd } from '../widgets/atEnd.ts'
import { Button, CommandButton } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import { useMoment } from '../widgets/moment.ts'
import styles from './shell.module.css'

/** Note about a long wait at the displayed moment, or null. */
function useLongWait(): string | null {
  const { store } = useApp()
  const moment = useMoment()
  const { trace, scenario } = currentBranch(store.getState())
  return longWait({ trace, scenario, ordinal: Math.min(moment.ordinal, trace.count - 1), at: moment.at })
}

export function StepCard(): ReactNode {
  const { panels } = useApp()
  const waits = useLongWait()
  const { t } = useWords()
  const narrated = useNarratedStep()
  const atEnd = useAtEnd()
  const title = narrated.step === 0 ? t('narration.title') : t('narration.step', { n: narrated.step })
  return (
    <section aria-label={t('narration.title')}>
      <div className={styles.captionHead}>
        <h2>{title}</h2>
        <Dots narrated={narrated} />
      </div>
      <NowText narrated={narrated} short />
      <div className={styles.captionActions}>
        <Button data-tour="more" onClick={() => panels.setState({ sheet: { tab: 'explain', size: 'high' } })}>
          {t('caption.more')}
        </Button>
        {waits === null ? null : (
          <Button aria-label={t('apps.whyOf', { name: waits })} onClick={() => openDialog(panels, 'why', waits)}>
            {t('apps.why')}
          </Button>
        )}
        <CommandButton id="nextBeat" look={atEnd ? 'outline' : 'primary'} isOff={atEnd}>
          {t('narration.next')}
        </CommandButton>
      </div>
    </section>
  )
}
