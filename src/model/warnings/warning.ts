/** A valid part of a scenario that does not do what it says. The texts are `warning.REASON_CODE` in `locales/en/warnings.ts`. */
import type { ActionRefusal } from '../errors/refusal.ts'

export type WarningCode =
  | 'notSimulated'
  | 'needs'
  | 'notWith'
  | 'afterEnd'
  | 'sharedAgentId'
  | 'addedStart'
  | 'unknownAgent'
  | 'unknownMessage'
  | 'unknownKey'
  | 'unknownVariable'
  | 'badVariable'
  | 'pinnedToId'
  | 'servicePort'
  | 'portMappedTwice'
  | 'mappingsDropped'
  | 'unknownDependency'
  | 'dependencyOnApp'
  | 'killsAtOnce'
  | 'appRefused'
  | 'appRepeated'
  | 'didNothing'
  | 'requestRefused'

export interface Warning {
  readonly code: WarningCode
  /** JSON pointer into the scenario. */
  readonly path: string
  /** `meant`: a known name that is similar to the given one. `belongs`: where a key is known; empty for the top level. */
  readonly params: Readonly<Record<string, string | number>>
  /** Why an action did nothing. */
  readonly refusal?: ActionRefusal
}

export function warning(code: WarningCode, path: string, params: Warning['params'] = {}): Warning {
  return { code, path, params }
}

/** The parameter for a "did you mean" suggestion; empty if there is none. */
export function suggestionParam(name: string | null): Warning['params'] {
  return name === null ? {} : { meant: name }
}
