/**
 * The second question of the page “Now you decide”: an agent joins, and the user guesses which framework the allocator
 * offers it to. After a wrong guess, the user can set a role weight that makes the guess come true.
 */
import {
  type Contenders,
  contendersAt,
  nextOfferedFramework,
  WEIGHT_AHEAD_MS,
  weightToBeFirst,
} from '#views/decide/contenders.ts'
import { freeOnAgent } from '#narration/launchSteps/amount.ts'
import type { Decision } from '#model/offerExplanations.ts'
import { currentBranch } from '#store/session/session.ts'
import { branchWithDecision } from '#store/session/userDecision.ts'
import { type ReactNode, useMemo, useState } from 'react'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { useDecideWords } from './decideWords.ts'
import { Holdings, sharesText } from './Holdings.tsx'
import { useFirstDecision, useTraceAfter } from './useDecisionRun.ts'
import styles from './decide.module.css'
import { Intro, type NavigationProps, NextButtons } from './pageParts.tsx'

/** The agent that joins late in the page's scenario, `you-decide`. */
const NEW_AGENT = 'agent-3'
/** A decision of the kind `framework` is the allocator's choice of who gets an agent's resources. */
const isGrantOfNewAgent = ({ kind, agent }: Decision): boolean => kind === 'framework' && agent === NEW_AGENT

/** The agent may register this much earlier in a changed run, as the latencies are different. */
const REGISTRATION_SLACK_MS = 1000

interface Allocation {
  readonly decision: Decision
  /** The competing frameworks, with their shares. */
  readonly contenders: Contenders
  readonly atMs: number
}

/**
 * The allocation to decide; undefined while it is searched, null if there is none. Kept when the user's weight
 * changes the run.
 */
function useAllocation(): Allocation | null | undefined {
  const { store } = useApp()
  const decision = useFirstDecision(isGrantOfNewAgent)
  return useMemo(() => {
    if (!decision) return decision
    const { trace } = currentBranch(store.getState())
    return { decision, contenders: contendersAt(trace, decision.ordinal), atMs: trace.at[decision.ordinal] as number }
  }, [store, decision])
}

/** Result of the run with the user's weight: the framework that gets the first offer. */
function WeightResult({ atMs, weight }: { readonly atMs: number; readonly weight: number }): ReactNode {
  const { t } = useDecideWords()
  const trace = useTraceAfter(atMs)
  const first = trace && nextOfferedFramework(trace, trace.ordinalAt(atMs - REGISTRATION_SLACK_MS), NEW_AGENT)
  if (first === null) return <p>{t('computing')}</p>
  return <p>{t('weight.done', { weight, framework: frameworkName(first) })}</p>
}

/** Reruns the cluster with a role weight that gets the `guessed` framework the offer, and then shows the result. */
function WeightButton({ contenders, atMs, guessed }: Allocation & { readonly guessed: string }): ReactNode {
  const app = useApp()
  const words = useDecideWords()
  const { t } = words
  const scenario = useBranch((branch) => branch.scenario)
  const [appliedWeight, setAppliedWeight] = useState<number | null>(null)
  if (appliedWeight !== null) return <WeightResult atMs={atMs} weight={appliedWeight} />
  const weight = weightToBeFirst(contenders, guessed, scenario)
  const role = contenders.frameworks.find(({ framework }) => framework === guessed)?.role
  if (weight === null || role === undefined || atMs < WEIGHT_AHEAD_MS) return null
  const textParams = { framework: frameworkName(guessed), weight }
  const applyWeight = (): void => {
    const action = { atMs: Math.floor(atMs) - WEIGHT_AHEAD_MS, do: 'setWeight', role, weight } as const
    if (branchWithDecision(app, action, branchNameFromFeatureText(words, 'decide', 'weight.branch', textParams)))
      setAppliedWeight(weight)
  }
  return (
    <>
      <p>{t('weight.about', textParams)}</p>
      <Button onClick={applyWeight}>{t('weight', textParams)}</Button>
    </>
  )
}

export function AllocatorQuestion(navigation: NavigationProps): ReactNode {
  const app = useApp()
  const words = useDecideWords()
  const { t } = words
  const allocation = useAllocation()
  const [guess, setGuess] = useState<string | null>(null)
  if (allocation === undefined) return <output className={styles.message}>{t('loading')}</output>
  if (allocation === null) return <p className={styles.message}>{t('failed')}</p>
  const { decision, contenders, atMs } = allocation
  const { trace } = currentBranch(app.store.getState())
  const free = freeOnAgent(trace, NEW_AGENT, trace.ordinalAt(atMs)) ?? { cpus: 0, memMb: 0 }
  const correctName = frameworkName(decision.framework)
  return (
    <div className={styles.told}>
      <Intro icon="master" title={t('allocator.title')}>
        <p>{t('allocator.about', { agent: NEW_AGENT, amount: words.amount(free) })}</p>
      </Intro>
      <Holdings
        contenders={contenders}
        first={guess === null ? null : decision.framework}
        button={(framework) => (
          <Button
            aria-pressed={guess === framework}
            disabled={guess !== null && guess !== framework}
            onClick={() => (guess === null ? setGuess(framework) : undefined)}
          >
            {t('ask', { framework: frameworkName(framework) })}
          </Button>
        )}
      />
      <section className={styles.result} aria-live="polite">
        {guess === null ? null : (
          <>
            <p>
              <strong>
                {t(guess === decision.framework ? 'allocator.right' : 'allocator.wrong', { framework: correctName })}
              </strong>
              {words.gap + t('allocator.why', { shares: sharesText(words, contenders) })}
            </p>
            {guess === decision.framework ? null : <WeightButton {...allocation} guessed={guess} />}
            <h3>{t('end')}</h3>
            <p>{t('conclusion')}</p>
            <NextButtons label={t('seeRunInLab')} {...navigation} />
          </>
        )}
      </section>
    </div>
  )
}
