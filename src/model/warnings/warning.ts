/**
 * A warning points at a part of a scenario that is valid, but does not do what its author probably meant. Its text is
 * looked up by its code, as `warning.<code>` in `content/locales/en/warnings.ts`.
 */
import type { ActionRefusal } from '../errors/refusal.ts'
import type { ReleaseBug } from '../marathon/releaseBugs.ts'

export type WarningCode =
  | ReleaseBug
  | 'upgradeFailover' // After a failover, a real Marathon counts unready instances, and so kills more old ones.
  | 'customExecutor' // An app names an executor, which is not simulated.
  | 'notSimulated'
  | 'needs' // The key has no effect without another key.
  | 'notWith' // The key has no effect together with another key.
  | 'afterEnd' // Something is due after the end of the run.
  | 'sharedAgentId'
  | 'addedStart' // An agent that an action adds has a start time, which is ignored.
  | `attribute${'Changed' | 'Differs'}` // Mesos changes a value: here too in the string form, but not in the object form.
  | 'attributeRefused'
  | 'attributeName' // A name has a space around it.
  | 'unknownAgent'
  | 'unknownMessage'
  | 'unknownKey'
  | 'repeatedKey'
  | 'requiredPortZero'
  | 'residency' // Without a persistent volume, the key does not keep an unreachable instance.
  | 'unknownVariable'
  | 'badVariable'
  | 'pinnedToId' // A constraint names an agent by its id instead of its host name.
  | 'servicePort' // The port is only a service port; the task gets a random host port.
  | 'portMappedTwice'
  | 'mappingsDropped' // Marathon deletes port mappings with host networking.
  | 'portsIgnored' // Outside host networking, `ports`, `portDefinitions` and `requirePorts` give no host port.
  | 'unknownDependency'
  | 'dependencyOnApp' // A group depends on an app, which Marathon ignores.
  | 'killsAtOnce' // In a health check that Mesos runs, a limit of 0 failures does not mean "never kill".
  | 'checkWithoutPort'
  | 'checkOnContainerNetwork' // Marathon's own check goes to the container's address, but to a host port.
  | 'checkOnHostPort' // A check by Mesos, which runs inside the container, goes to a mapping's host port.
  | 'checkPortUnmapped' // In bridge mode, Marathon's own check goes to a host port that is not mapped.
  | 'placeholder' // A variable of a template was not filled in.
  | 'templateLogic' // A section or condition of a template was not rendered.
  | 'groupMissing' // A subgroup's app has the role of a top-level group that does not exist yet.
  | 'groupRole' // DC/OS 2 gives a new app the role of its top-level group.
  | 'groupPods' // Marathon ignores the pods in a group's document.
  | 'groupVersion' // Marathon takes a group's `version` for a rollback, and refuses it beside other keys.
  | 'limitNotInherited' // A role's limit does not bind the roles below it.
  | 'unusedRole'
  | `untyped${'Holds' | 'Fails'}` // The `type` of a BCS constraint does not name its operand.
  | `numeric${'Holds' | 'Fails'}` // A BCS constraint for text meets a numeric attribute.
  | 'fixedPort'
  | 'fixedPortShared'
  | 'appRefused'
  | 'appRepeated'
  | 'didNothing' // An action was impossible when it was due.
  | 'requestRefused'
  | 'stoppedEarly' // The run has reached its budget of records.

export interface Warning {
  readonly code: WarningCode
  /** JSON pointer into the scenario. */
  readonly path: string
  /**
   * Values for the placeholders in the text. Two optional ones append advice to it: `meant` adds "did you mean …?", and
   * `belongs` adds "move it into …", or "move it to the top level" if it is empty.
   */
  readonly params: Readonly<Record<string, string | number>>
  /** For `didNothing`: why the action was impossible. */
  readonly refusal?: ActionRefusal
}

export function warning(code: WarningCode, path: string, params: Warning['params'] = {}): Warning {
  return { code, path, params }
}

/** The parameter for a "did you mean" suggestion; empty if there is none. */
export function suggestionParam(name: string | null): Warning['params'] {
  return name === null ? {} : { meant: name }
}
