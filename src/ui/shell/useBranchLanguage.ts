/** Translates the names that the page gave to branches, after the user changed the language. */
import { useEffect } from 'react'
import { useApp, useSession, useWords } from '../widgets/context.ts'

export function useBranchLanguage(): void {
  const { store, intents } = useApp()
  const words = useWords()
  const { lang } = words
  const isForeign = useSession(({ branches }) =>
    Object.values(branches).some(({ made }) => made !== undefined && made.lang !== lang),
  )
  useEffect(() => {
    if (!isForeign) return
    let isOver = false
    const translate = async (): Promise<void> => {
      const { derivedBranchName } = await import('./derivedBranchName.ts')
      if (isOver) return
      const names = Object.values(store.getState().branches).flatMap(({ id, made }) =>
        made && made.lang !== lang ? [[id, derivedBranchName(words, made.from)] as const] : [],
      )
      intents.translateBranches(Object.fromEntries(names), lang)
    }
    // Without a network, the branches keep their names.
    translate().catch(() => {})
    return () => {
      isOver = true
    }
  }, [isForeign, store, intents, words, lang])
}
