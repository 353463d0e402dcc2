/** Loads a component on first render. React's `lazy` would show its fallback for at least 300 ms, even if cached. */
import { once } from '#base/once.ts'
import { withLazyTexts } from '#content/locales/index.ts'
import { type ComponentType, type ReactNode, useLayoutEffect } from 'react'
import { createStore, useStore } from 'zustand'

export interface Lazy<P> {
  /** `fallback` is shown until the component is loaded. */
  (props: P & { readonly fallback?: ReactNode }): ReactNode
  /** Loads it before its first render. A failure shows when it is rendered. */
  readonly preload: () => Promise<void>
}

interface Loading<P> {
  readonly Loaded?: ComponentType<P>
  readonly error?: Error
}

/** For a component that uses only the initial texts. */
export function lazilyWithoutTexts<P extends object>(load: () => Promise<ComponentType<P>>): Lazy<P> {
  const loading = createStore<Loading<P>>(() => ({}))
  const preload = once(() =>
    load().then(
      (Loaded) => loading.setState({ Loaded }),
      (error: Error) => loading.setState({ error }),
    ),
  )
  function Lazily(props: P & { readonly fallback?: ReactNode }): ReactNode {
    const { Loaded, error } = useStore(loading)
    useLayoutEffect(() => void preload(), [])
    if (error) throw error
    return Loaded ? <Loaded {...props} /> : props.fallback
  }
  return Object.assign(Lazily, { preload })
}

export function lazily<P extends object>(load: () => Promise<ComponentType<P>>): Lazy<P> {
  return lazilyWithoutTexts(() => withLazyTexts(load()))
}
