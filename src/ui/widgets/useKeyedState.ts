import { useCallback, useState } from 'react'

/** State that belongs to a key, such as the answer to a question. It is undefined while the key is another one. */
export function useKeyedState<T>(key: unknown): readonly [T | undefined, (value: T) => void] {
  const [state, setState] = useState<{ readonly key: unknown; readonly value: T }>()
  const set = useCallback((value: T) => setState({ key, value }), [key])
  return [state?.key === key ? state?.value : undefined, set]
}
