import { useOpenPanels, useSession } from './context.ts'

/** Whether the play button shows Pause. A lesson that plays by itself also does while a part is being read. */
export function useIsPlaying(): boolean {
  const isAutoplaying = useOpenPanels((panels) => panels.isAutoplaying)
  return useSession(({ playing }) => playing) || isAutoplaying
}
