/** Provides the app and the translations, which change with the language, to the page. */
import { loadDictionary } from '#content/locales/index.ts'
import { type Dictionary, type Lang, makeWords, type Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { AppContext, WordsContext } from '../widgets/context.ts'
import { PageEffects, Shell } from './Shell.tsx'

interface RootProps {
  readonly app: App
  /** The language in which the page opens. */
  readonly first: { readonly lang: Lang; readonly dictionary: Dictionary }
}

export function Root({ app, first }: RootProps): ReactNode {
  const lang = useStore(app.store, (session) => session.lang)
  const [words, setWords] = useState<Words>(() => makeWords(first.lang, first.dictionary))
  useEffect(() => {
    if (words.lang === lang) return
    // The user may switch again while the dictionary loads.
    void loadDictionary(lang).then((dictionary) => {
      if (app.store.getState().lang === lang) setWords(makeWords(lang, dictionary))
    })
  }, [app, lang, words.lang])
  return (
    <AppContext value={app}>
      <WordsContext value={words}>
        <PageEffects />
        <Shell />
      </WordsContext>
    </AppContext>
  )
}
