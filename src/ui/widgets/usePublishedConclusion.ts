import { conclusionStore } from '#store/session/conclusion.ts'
import { useLayoutEffect } from 'react'

/** Makes a view's conclusion the headline of links and of the browser's tab, while the view is shown. */
export function usePublishedConclusion(headline: string | null): void {
  useLayoutEffect(() => {
    conclusionStore.setState({ headline })
    return () => conclusionStore.setState({ headline: null })
  }, [headline])
}
