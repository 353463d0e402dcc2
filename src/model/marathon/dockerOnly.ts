/** The settings that only Docker's containerizer applies. Source: ContainerConversion.scala, appContainerRamlReader. */
import { fieldOf, listOf } from '#base/json.ts'
import { valueAt } from '../pointer.ts'

export const DOCKER_ONLY_SETTINGS = ['privileged', 'parameters'] as const
export type DockerOnlySetting = (typeof DOCKER_ONLY_SETTINGS)[number]

/** The keys of an app's `container.docker` that are set, and that Marathon ignores if the container's type is MESOS. */
export function dockerOnlySettings(app: unknown): readonly DockerOnlySetting[] {
  const docker = valueAt(app, ['container', 'docker'])
  const isSet = (key: string): boolean => fieldOf(docker, key) === true || listOf(docker, key).length > 0
  return DOCKER_ONLY_SETTINGS.filter(isSet)
}
