/** The box or task of Flow whose popover is open. A link has it as `open=agent-1` or `open=task:FRAMEWORK:ID`. */
import { showsFlow } from './flow.ts'
import type { OpenBox, Session } from './session.ts'

export const shownBox = (session: Session): OpenBox | null =>
  session.openBox && showsFlow(session) ? session.openBox : null

export const openBoxText = ({ id, framework }: OpenBox): string => (framework ? `task:${framework}:${id}` : id)

export function parseOpenBox(text: string | undefined): OpenBox | null {
  if (text === undefined) return null
  const [, framework, id] = /^task:([^:]+):(.+)$/.exec(text) ?? []
  return framework && id ? { id, framework } : { id: text }
}
