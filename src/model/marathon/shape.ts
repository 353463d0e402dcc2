/** Types of Marathon's definitions. Most are inferred from the readers that parse them. */
import type * as app from './read.ts'
import type * as container from './readContainer.ts'
import type { Read } from './reader.ts'
import type { Pod } from './readPod.ts'

export type Labels = Read<typeof container.labels>
export type Network = Read<typeof container.network>
export type PortDefinition = Read<typeof container.portDefinition>
export type PortMapping = Read<typeof container.portMapping>
export type PersistentVolume = Read<typeof container.persistent>
export type CsiVolume = Read<typeof container.csi>
export type Volume = Read<typeof container.volume>
export type LinuxInfo = Read<typeof container.linuxInfo>
export type RawContainer = Read<typeof container.container>
export type EngineType = RawContainer['type']
export type HealthCheck = Read<typeof app.healthCheck>
export type ReadinessCheck = Read<typeof app.readinessCheck>
export type Command = Read<typeof app.command>
export type Artifact = Read<typeof app.artifact>
export type UpgradeStrategy = Read<typeof app.upgradeStrategy>
export type UnreachableStrategy = Read<typeof app.unreachableStrategy>

export type Docker = Omit<NonNullable<RawContainer['docker']>, 'credential' | 'network' | 'portMappings'>

export interface Container extends Omit<RawContainer, 'docker'> {
  readonly docker: Docker | null
}

/** A partial document: a null member keeps the app's current value. */
export type AppUpdate = Readonly<Read<typeof app.appUpdateDocument>>

/** An app as submitted, with defaults for omitted fields, before normalization and validation. */
export type RawApp = ReturnType<typeof app.withDefaults>

/** The app as Marathon stores it. Source: AppDefinition.scala. */
export interface App extends Omit<RawApp, 'container' | 'ports' | 'ipAddress' | 'uris' | 'version' | 'residency'> {
  /** Only in the run spec of a pod (`pod.ts`). */
  readonly pod?: Pod
  readonly role: string
  readonly container: Container | null
  /** Empty outside host mode. The ports are assigned service ports. */
  readonly portDefinitions: readonly PortDefinition[]
  readonly upgradeStrategy: UpgradeStrategy
  readonly unreachableStrategy: UnreachableStrategy
}
