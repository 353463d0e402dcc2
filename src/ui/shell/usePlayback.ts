/** Runs the player for as long as the lab is on the screen. */
import { useEffect } from 'react'
import { useApp } from '../widgets/context.ts'

export function usePlayback(): void {
  const { playback } = useApp()
  useEffect(() => playback.start(), [playback])
}
