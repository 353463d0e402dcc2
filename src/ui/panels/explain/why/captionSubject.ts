/** The app or framework whose wait the caption explains, so that the dialog does not say the same again. */
import { useEffect } from 'react'
import { create } from 'zustand'

export const useCaptionSubject = create<string | null>(() => null)

export function useAnnounceCaptionSubject(id: string): void {
  useEffect(() => {
    useCaptionSubject.setState(id)
    return () => useCaptionSubject.setState(null)
  }, [id])
}
