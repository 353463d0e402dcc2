/**
 * Default cluster for apps that users import: DC/OS as its installer sets it up, with five private agents and one
 * public agent. Source: dcos/dcos, packages/marathon/extra/marathon.sh.
 */
import type { AgentDocument, MarathonDocument, ScenarioDocument } from '../scenario/document.ts'

export const DCOS_ROLE = 'slave_public'

export const DCOS_FEATURES = ['vips', 'task_killing', 'external_volumes', 'gpu_resources', 'secrets'] as const

/** Marathon's flags in `marathon.sh`, which include `--default_accepted_resource_roles "*"`. */
export const DCOS_FLAGS: NonNullable<MarathonDocument['flags']> = {
  declineOfferDurationMs: 300_000,
  maxInstancesPerOffer: 100,
  taskLaunchTimeoutMs: 86_400_000,
  acceptedResourceRolesDefaultBehavior: 'unreserved',
  enableFeatures: DCOS_FEATURES,
}

const PRIVATE: AgentDocument = {
  id: 'private',
  count: 5,
  resources: 'cpus:4;mem:16384;disk:40000;ports:[1025-2180,2182-3887,3889-5049,5052-8079,8082-8180,8182-32000]',
}

const PUBLIC: AgentDocument = {
  id: 'public',
  resources: ['cpus:4', 'mem:16384', 'disk:40000', 'ports:[1-21,23-5050,5052-32000]']
    .map((resource) => resource.replace(':', `(${DCOS_ROLE}):`))
    .join(';'),
  attributes: { public_ip: 'true' },
}

export const DCOS_CLUSTER: ScenarioDocument = {
  version: 1,
  title: 'DC/OS',
  agents: [PRIVATE, PUBLIC],
  frameworks: [{ id: 'marathon', kind: 'marathon', role: DCOS_ROLE, flags: DCOS_FLAGS }],
}
