import { useMedia } from '../widgets/media.ts'

/** The same limit as in `frame.css`. */
export const useIsOneColumn = (): boolean => useMedia('(max-width: 760px)')
