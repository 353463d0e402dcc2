import { hostsAt } from '#views/flow/bars.ts'
import { playbackMoment } from '#store/session/session.ts'
import { useMemo } from 'react'
import { useBranch, useSession, useWords } from '../widgets/context.ts'
import { componentName } from '../widgets/names.ts'
import { widthOf } from '../widgets/textWidth.ts'
import { type Lanes, layOutLanes } from './lanes.ts'

export function useLanes(width: number): Lanes {
  const words = useWords()
  // As text, so that an action on the same cluster keeps the lanes, and with them the rows that are drawn.
  const frameworks = useBranch(({ scenario }) => JSON.stringify(scenario.frameworks.map(({ id }) => id)))
  const hosts = useSession((session) => JSON.stringify(hostsAt(playbackMoment(session))))
  return useMemo(() => {
    const nameWidthOf = (id: string): number => widthOf(componentName(words, id), '600 12px')
    return layOutLanes(JSON.parse(frameworks), JSON.parse(hosts), width, nameWidthOf)
  }, [frameworks, hosts, width, words])
}
