/**
 * Start flags of a Marathon, and the rules that depend on them. Source: MarathonConf.scala, Features.scala,
 * Validation.scala.
 */
import { type ValidationErrors } from './errors.ts'

/** Start flags of a Marathon that affect which documents it accepts. */
export interface Settings {
  /** Flag `mesos_role`. */
  readonly defaultRole: string
  /** Flag `enable_features`: `gpu_resources`, `secrets`, `external_volumes` … */
  readonly features: ReadonlySet<string>
  /** Flag `default_network_name`. */
  readonly defaultNetworkName: string | null
  /** Flags `local_port_min` and `local_port_max`, both included; absent for their defaults. */
  readonly servicePorts?: { readonly low: number; readonly high: number }
}

export function requireFeature(feature: string, settings: Settings, path: string, errors: ValidationErrors): void {
  const message = `Feature ${feature} is not enabled. Enable with --enable_features ${feature})` // the stray bracket is Marathon's
  errors.require(settings.features.has(feature), path, message)
}

/** Reports a use of secrets, unless the feature is enabled. */
export function requireSecretsFeature(settings: Settings, path: string, errors: ValidationErrors): void {
  errors.require(settings.features.has('secrets'), path, 'must be empty')
  requireFeature('secrets', settings, path, errors)
}

export function areUnique(items: readonly unknown[]): boolean {
  return new Set(items).size === items.length
}
