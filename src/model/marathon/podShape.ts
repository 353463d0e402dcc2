/** A pod document with its defaults. Source: pod.raml, podContainer.raml. */
import type { Json } from './jsonText.ts'
import type { App, Artifact, Command, Labels, Network, ResourceLimits } from './shape.ts'

export interface PodResources {
  readonly cpus: number
  readonly mem: number
  readonly disk: number
  readonly gpus: number
}

export interface Endpoint {
  readonly name: string
  readonly containerPort: number | null
  /** 0: any port of the offer; null: none. */
  readonly hostPort: number | null
  readonly protocol: readonly string[]
  readonly labels: Labels | null
}

export interface PodHealthCheck {
  readonly http: { readonly endpoint: string; readonly path: string | null; readonly scheme: string | null } | null
  readonly tcp: { readonly endpoint: string } | null
  readonly exec: { readonly command: Command } | null
  readonly gracePeriodSeconds: number
  readonly intervalSeconds: number
  readonly maxConsecutiveFailures: number
  readonly timeoutSeconds: number
  readonly delaySeconds: number
}

export interface PodContainer {
  readonly name: string
  readonly exec: { readonly command: Command; readonly overrideEntrypoint: boolean | null } | null
  readonly resources: PodResources
  readonly resourceLimits: ResourceLimits | null
  readonly endpoints: readonly Endpoint[]
  readonly image: { readonly kind: string; readonly id: string; readonly forcePull: boolean | null } | null
  readonly environment: App['env']
  readonly user: string | null
  readonly healthCheck: PodHealthCheck | null
  readonly volumeMounts: readonly {
    readonly name: string
    readonly mountPath: string
    readonly readOnly: boolean | null
  }[]
  readonly artifacts: readonly Artifact[]
  readonly labels: Labels
  readonly lifecycle: { readonly killGracePeriodSeconds: number | null } | null
}

export interface PodVolume {
  readonly name: string
  readonly host: string | null
  readonly secret: string | null
  readonly persistent: Json
}

export interface PodConstraint {
  readonly fieldName: string
  readonly operator: string
  readonly value: string | null
}

export interface PodScheduling {
  readonly backoff: { readonly backoff: number; readonly backoffFactor: number; readonly maxLaunchDelay: number }
  readonly upgrade: App['upgradeStrategy']
  readonly placement: {
    readonly constraints: readonly PodConstraint[]
    readonly acceptedResourceRoles: readonly string[]
  }
  readonly killSelection: App['killSelection']
  readonly unreachableStrategy: App['unreachableStrategy']
}

/** A pod without its number of instances, so that two pods are equal if only their scale differs. */
export interface Pod {
  readonly id: string
  readonly labels: Labels
  readonly user: string | null
  readonly environment: App['env']
  readonly containers: readonly PodContainer[]
  readonly secrets: App['secrets']
  readonly volumes: readonly PodVolume[]
  readonly networks: readonly Network[]
  readonly scheduling: PodScheduling
  readonly executorResources: Omit<PodResources, 'gpus'>
  readonly role: string | null
}
