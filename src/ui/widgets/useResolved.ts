/** The result of a promise as state. */
import { useEffect } from 'react'
import { useStateFor } from './useStateFor.ts'

/** Undefined until the promise of the newest `load` resolves: the result of an older one is never shown. */
export function useResolved<T>(load: () => Promise<T>): T | undefined {
  const [result, setResult] = useStateFor<T>(load)
  useEffect(() => {
    let isWanted = true
    void load().then((value) => isWanted && setResult(value))
    return () => {
      isWanted = false
    }
  }, [load, setResult])
  return result
}
