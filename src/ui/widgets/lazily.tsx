/** Loads a component on first render. React's `lazy` would show its fallback for at least 300 ms, even if cached. */
import { withLazyTexts } from '#content/locales/index.ts'
import { type ComponentType, type ReactNode, useLayoutEffect } from 'react'
import { createStore, useStore } from 'zustand'

/** `fallback` is shown until the component is loaded. */
export type Lazy<P> = (props: P & { readonly fallback?: ReactNode }) => ReactNode

interface Loading<P> {
  readonly Loaded?: ComponentType<P>
  readonly error?: Error
}

export function lazily<P extends object>(load: () => Promise<ComponentType<P>>): Lazy<P> {
  const loading = createStore<Loading<P>>(() => ({}))
  let started: Promise<void> | null = null
  const start = (): void => {
    started ??= withLazyTexts(load()).then(
      (Loaded) => loading.setState({ Loaded }),
      (error: Error) => loading.setState({ error }),
    )
  }
  return function Lazily(props) {
    const { Loaded, error } = useStore(loading)
    useLayoutEffect(() => start(), [])
    if (error) throw error
    return Loaded ? <Loaded {...props} /> : props.fallback
  }
}
