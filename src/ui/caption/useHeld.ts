import { useEffect, useState } from 'react'

/** Follows a text, but keeps each one that it returns for at least `minMs`. With 0 it returns the text itself. */
export function useHeld(text: string, minMs: number): string {
  const [held, setHeld] = useState({ text, isDue: true })
  if (minMs > 0 && held.isDue && held.text !== text) setHeld({ text, isDue: false })
  useEffect(() => {
    const timer = held.isDue ? undefined : setTimeout(() => setHeld({ ...held, isDue: true }), minMs)
    return () => clearTimeout(timer)
  }, [held, minMs])
  return minMs > 0 ? held.text : text
}
