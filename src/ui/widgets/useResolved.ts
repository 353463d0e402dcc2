/** The result of a promise as state. */
import { useEffect } from 'react'
import { useKeyedState } from './useKeyedState.ts'

/** Undefined until the promise of the newest `load` resolves: the result of an older one is never shown. */
export function useResolved<T>(load: () => Promise<T>): T | undefined {
  const [result, setResult] = useKeyedState<T>(load)
  useEffect(() => {
    let isWanted = true
    void load().then((value) => isWanted && setResult(value))
    return () => {
      isWanted = false
    }
  }, [load, setResult])
  return result
}
