/** Chooses the id, such as `spark`, under which a real scheduler that subscribes over HTTP appears in the scenario. */
import type { FrameworkInfo } from '#model/messages/objects.ts'
import { driverIdOf } from '#sim/components/external/external.ts'
import type { MasterData } from '#sim/components/master/data.ts'
import type { Session } from '../session.ts'

const MAX_LENGTH = 40

/** Ids of a framework's two possible simulated connections. `~2` is the second scheduler process in a failover. */
export const bothDriverIdsOf = (scenarioId: string): readonly string[] =>
  [`${scenarioId}~2`, scenarioId].map(driverIdOf)

/** A returning scheduler keeps its scenario id. Any other gets a free one, derived from the framework's name. */
export function scenarioIdFor(session: Session, master: MasterData, { id: mesosId, name }: FrameworkInfo): string {
  const scenarioId = session.externalFrameworks.scenarioIdByMesosId.get(mesosId ?? '')
  const isReturning = scenarioId !== undefined && session.externalFrameworks.latestMesosId(scenarioId) === mesosId
  return isReturning ? scenarioId : freeIdFromName(name, (id) => isIdTaken(session, master, id))
}

/** An external framework's id is free again once the master has removed that framework. */
function isIdTaken(session: Session, master: MasterData, scenarioId: string): boolean {
  const { frameworks, agents } = session.view().scenario
  const simulated = [...agents, ...frameworks.filter(({ kind }) => kind !== 'external')]
  const mesosId = session.externalFrameworks.latestMesosId(scenarioId)
  const mayReturn = mesosId !== undefined && !master.completedFrameworks.has(mesosId)
  return (
    mayReturn || simulated.some(({ id }) => id === scenarioId) || bothDriverIdsOf(scenarioId).some(session.isRunning)
  )
}

/** `My Framework 1.0` becomes `my-framework-1.0`, or `my-framework-1.0-2` if that is taken. */
function freeIdFromName(name: string, isTaken: (id: string) => boolean): string {
  const slug = name
    .toLowerCase()
    .replace(/[^a-z0-9.]+/g, '-')
    .replace(/^[-.]+|[-.]+$/g, '')
    .slice(0, MAX_LENGTH)
  const id = slug === '' ? 'framework' : slug
  for (let n = 1; ; n += 1) {
    const candidate = n === 1 ? id : `${id}-${n}`
    if (!isTaken(candidate)) return candidate
  }
}
