/**
 * Button shown after the user chose another framework than the allocator: reruns the cluster with a weight that leads
 * to the user's choice.
 */
import { DECIDE_TEXTS } from '#content/locales/features/decide.ts'
import { type Contenders, WEIGHT_AHEAD_MS, weightToBeFirst } from '#derive/decide/contenders.ts'
import { branchWithDecision } from '#store/learning/userDecision.ts'
import type { ReactNode } from 'react'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { useDecideWords } from './decideWords.ts'

interface WeightButtonProps {
  readonly contenders: Contenders
  readonly wanted: string
  /** Virtual ms of the allocation. */
  readonly atMs: number
  readonly onDone: (weight: number) => void
}

export function WeightButton({ contenders, wanted, atMs, onDone }: WeightButtonProps): ReactNode {
  const app = useApp()
  const words = useDecideWords()
  const { t } = words
  const scenario = useBranch((branch) => branch.scenario)
  const weight = weightToBeFirst(contenders, wanted, scenario)
  const role = contenders.frameworks.find(({ framework }) => framework === wanted)?.role
  if (weight === null || role === undefined || atMs < WEIGHT_AHEAD_MS) return null
  const names = { framework: frameworkName(wanted), weight }
  const give = (): void => {
    const action = { atMs: Math.floor(atMs) - WEIGHT_AHEAD_MS, do: 'setWeight', role, weight } as const
    if (branchWithDecision(app, action, branchNameFromFeatureText(words, DECIDE_TEXTS, 'weight.branch', names)))
      onDone(weight)
  }
  return (
    <>
      <p>{t('weight.about', names)}</p>
      <Button onClick={give}>{t('weight', names)}</Button>
    </>
  )
}
