import { type RefObject, useEffect, useRef } from 'react'

/** Returns a ref whose element scrolls into view when `isWanted` becomes true, and again when `contentKey` changes. */
export function useScrollIntoView<E extends Element>(isWanted: boolean, contentKey?: unknown): RefObject<E | null> {
  const element = useRef<E>(null)
  useEffect(() => {
    if (isWanted) element.current?.scrollIntoView({ block: 'nearest' })
  }, [isWanted, contentKey])
  return element
}
