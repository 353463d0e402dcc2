/** Dialog with lessons, challenges, the twelve steps of a task launch with links into the run, and the glossary. */
import { termText } from '#content/glossary/termText.ts'
import { TERMS } from '#content/glossary/terms.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { launchStepsIn, LAUNCH_STEP_NUMBERS } from '#store/playback/launchSteps.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useState } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { DialogFrame } from '#ui/widgets/DialogFrame.tsx'
import { TextField } from '#ui/widgets/Field.tsx'
import { Tabs } from '#ui/widgets/Tabs.tsx'
import { TermList } from '#ui/widgets/TermList.tsx'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { Gallery } from '../gallery/Gallery.tsx'
import styles from './learn.module.css'
import { Lessons } from './Lessons.tsx'

function Steps(): ReactNode {
  const { playback, panels, store } = useApp()
  const { t } = useWords('lessons')
  const launchSteps = launchStepsIn(currentBranch(store.getState()).trace)
  const jumpTo = (ordinal: number): void => {
    closeDialog(panels)
    playback.jumpToRecord(ordinal)
  }
  return (
    <ol className={styles.steps}>
      {LAUNCH_STEP_NUMBERS.map((step) => {
        const ordinal = launchSteps.firstOf(step)
        return (
          <li key={step}>
            <h3>{t(`step.${step}.headline`)}</h3>
            <p>{t(`step.${step}.text`)}</p>
            {ordinal < 0 ? null : (
              <Button variant="bare" onClick={() => jumpTo(ordinal)}>
                {t('learn.show', { n: step })}
              </Button>
            )}
          </li>
        )
      })}
    </ol>
  )
}

function Glossary(): ReactNode {
  const words = useWords('lessons')
  const { t } = words
  const [query, setQuery] = useState('')
  const wanted = query.trim().toLowerCase()
  const found = TERMS.filter(({ id, en, zh, kubernetes = '' }) => {
    const { name, meaning } = termText(words, id)
    return `${name} ${en} ${zh} ${meaning} ${kubernetes}`.toLowerCase().includes(wanted)
  })
  return (
    <>
      <TextField
        type="search"
        className={styles.find}
        label={t('learn.find')}
        hidesLabel
        placeholder={t('learn.find')}
        value={query}
        onChange={setQuery}
      />
      <TermList isBilingual terms={found} className={styles.terms} />
      <p className={styles.note}>{t('learn.slave')}</p>
    </>
  )
}

const TABS = { lessons: Lessons, challenges: Gallery, steps: Steps, glossary: Glossary }

/** `about`: `challenges` opens that tab. */
export function Learn({ about }: { readonly about: string | null }): ReactNode {
  const { t } = useWords('lessons')
  const [tab, setTab] = useState<keyof typeof TABS>(about === 'challenges' ? about : 'lessons')
  const Shown = TABS[tab]
  return (
    <DialogFrame title={t('learn.title')} size="wide">
      <Tabs
        label={t('learn.title')}
        value={tab}
        options={['lessons', 'challenges', 'steps', 'glossary']}
        nameOf={(value) => t(`learn.${value}`)}
        onChange={setTab}
      >
        <Shown />
      </Tabs>
    </DialogFrame>
  )
}
