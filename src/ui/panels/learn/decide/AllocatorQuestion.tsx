/**
 * The second question of the page “Now you decide”: an agent joins, and the user guesses which framework the allocator
 * offers it to. After a wrong guess, the user can set a role weight that makes the guess come true.
 */
import { DECIDE_TEXTS } from '#content/locales/features/decide.ts'
import {
  type Contenders,
  contendersAt,
  nextOfferedFramework,
  WEIGHT_AHEAD_MS,
  weightToBeFirst,
} from '#derive/decide/contenders.ts'
import { freeOnAgent } from '#derive/story/amount.ts'
import type { Decision } from '#model/offerAnswers.ts'
import { branchWithDecision } from '#store/learning/userDecision.ts'
import { currentBranch } from '#store/session/session.ts'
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
const EARLIER_MS = 1000

interface Allocation {
  readonly decision: Decision
  readonly contenders: Contenders
  readonly atMs: number
}

/**
 * The allocation to decide; undefined while it is searched, null if there is none. Kept when the user's answer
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
  const first = trace && nextOfferedFramework(trace, trace.ordinalAt(atMs - EARLIER_MS), NEW_AGENT)
  if (first === null) return <p>{t('computing')}</p>
  return <p>{t('weight.done', { weight, framework: frameworkName(first) })}</p>
}

/** Reruns the cluster with a role weight that gets the `wanted` framework the offer, and then shows the result. */
function WeightButton({ contenders, atMs, wanted }: Allocation & { readonly wanted: string }): ReactNode {
  const app = useApp()
  const words = useDecideWords()
  const { t } = words
  const scenario = useBranch((branch) => branch.scenario)
  const [givenWeight, setGivenWeight] = useState<number | null>(null)
  if (givenWeight !== null) return <WeightResult atMs={atMs} weight={givenWeight} />
  const weight = weightToBeFirst(contenders, wanted, scenario)
  const role = contenders.frameworks.find(({ framework }) => framework === wanted)?.role
  if (weight === null || role === undefined || atMs < WEIGHT_AHEAD_MS) return null
  const names = { framework: frameworkName(wanted), weight }
  const give = (): void => {
    const action = { atMs: Math.floor(atMs) - WEIGHT_AHEAD_MS, do: 'setWeight', role, weight } as const
    if (branchWithDecision(app, action, branchNameFromFeatureText(words, DECIDE_TEXTS, 'weight.branch', names)))
      setGivenWeight(weight)
  }
  return (
    <>
      <p>{t('weight.about', names)}</p>
      <Button onClick={give}>{t('weight', names)}</Button>
    </>
  )
}

export function AllocatorQuestion(navigation: NavigationProps): ReactNode {
  const app = useApp()
  const words = useDecideWords()
  const { t } = words
  const allocation = useAllocation()
  const [answer, setAnswer] = useState<string | null>(null)
  if (allocation === undefined) return <output className={styles.page}>{t('loading')}</output>
  if (allocation === null) return <p className={styles.page}>{t('failed')}</p>
  const { decision, contenders, atMs } = allocation
  const { trace } = currentBranch(app.store.getState())
  const free = freeOnAgent(trace, NEW_AGENT, trace.ordinalAt(atMs)) ?? { cpus: 0, memMb: 0 }
  const correctName = frameworkName(decision.framework)
  return (
    <div className={styles.told}>
      <Intro title={t('allocator.title')}>
        <p>{t('allocator.about', { agent: NEW_AGENT, amount: words.amount(free) })}</p>
      </Intro>
      <Holdings
        contenders={contenders}
        first={answer === null ? null : decision.framework}
        button={(framework) => (
          <Button
            aria-pressed={answer === framework}
            disabled={answer !== null && answer !== framework}
            onClick={() => (answer === null ? setAnswer(framework) : undefined)}
          >
            {t('ask', { framework: frameworkName(framework) })}
          </Button>
        )}
      />
      <section className={styles.result} aria-live="polite">
        {answer === null ? null : (
          <>
            <p>
              <strong>
                {t(answer === decision.framework ? 'allocator.right' : 'allocator.wrong', { framework: correctName })}
              </strong>
              {words.gap + t('allocator.why', { shares: sharesText(words, contenders) })}
            </p>
            {answer === decision.framework ? null : <WeightButton {...allocation} wanted={answer} />}
            <h3>{t('end')}</h3>
            <p>{t('conclusion')}</p>
            <NextButtons label={t('seeRunInLab')} {...navigation} />
          </>
        )}
      </section>
    </div>
  )
}
