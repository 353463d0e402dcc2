/** Name of a timer for users: `agent ping timeout` instead of `agentPingTimeout`. */
import type { Words } from '#content/locales/words.ts'

export function timerName({ maybe }: Pick<Words, 'maybe'>, name: string): string {
  const spaced = name.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase()
  return maybe(`timer.${name}`, {}, spaced)
}
