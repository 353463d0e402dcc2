/** The state of an open comparison, which all its parts get as their props. */
import { COMPARE_TEXTS } from '#content/locales/features/compare.ts'
import type { App } from '#store/app.ts'
import { keepBeside } from '#store/compare/comparedRun.ts'
import { comparing } from '#store/compare/comparing.ts'
import { useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { useBranchName } from '../../../shell/BranchMenu.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import type { Labels } from './differenceText.ts'
import type { Laid } from './pairing.ts'
import { activeSide, focusLeft, makeSides, sideApp, type SidesStore } from './sides.ts'
import { useDifferences } from './useDifferences.ts'
import { type Pair, usePair } from './usePair.ts'

export type Tab = 'diagrams' | 'list' | 'details'

/** Keeps the other branch simulated as far as this one, and makes playback use the common layout. */
function useTogether(other: string, pair: Pair | null): void {
  const app = useApp()
  const { playback } = app
  useEffect(() => keepBeside(app, other), [app, other])
  const models = pair?.models
  useEffect(() => {
    playback.share(models?.left ?? null)
    comparing.setState({ models: models ? [models.left, models.right] : [] })
    return () => {
      playback.share(null)
      comparing.setState({ models: [] })
    }
  }, [playback, models])
}

/** Translations of the comparison, and the names of both branches. */
function useLabels(current: string, other: string): Labels {
  const words = useWords()
  const say = useWords(COMPARE_TEXTS).t
  const nameOf = useBranchName()
  const [left, right] = [nameOf(current), nameOf(other)]
  return useMemo<Labels>(() => ({ words, say, names: { left, right } }), [words, say, left, right])
}

/** The selections on both sides, and the `App` of the other branch. Commands and Esc act on the focused side. */
function useSides(laid: Laid | null, other: string): { sides: SidesStore; beside: App } {
  const app = useApp()
  const [sides] = useState(makeSides)
  const beside = useMemo(() => sideApp(app, other, sides), [app, other, sides])
  useLayoutEffect(() => sides.setState({ laid }), [sides, laid])
  useEffect(() => {
    const isRight = (): boolean => activeSide(sides.getState(), app.store.getState()) === 'right'
    const unselect = (): boolean => {
      const was = isRight() && sides.getState().right !== null
      focusLeft(sides)
      return was
    }
    comparing.setState({ acting: () => (isRight() ? beside : app), unselect })
    return () => comparing.setState({ acting: null, unselect: null })
  }, [app, beside, sides])
  return { sides, beside }
}

export function useComparison(current: string, other: string) {
  const labels = useLabels(current, other)
  const [open, setOpen] = useState<readonly number[]>([])
  const [tab, setTab] = useState<Tab>('diagrams')
  const { pair, part } = usePair(current, other, open)
  const { sides, beside } = useSides(pair?.laid ?? null, other)
  const navigation = useDifferences(pair, sides)
  useTogether(other, pair)
  return { current, other, labels, pair, part, sides, beside, navigation, setOpen, tab, setTab }
}

export type Comparison = ReturnType<typeof useComparison>

/** A comparison whose first pairing is done. */
export type Paired = Comparison & { readonly pair: Pair }
