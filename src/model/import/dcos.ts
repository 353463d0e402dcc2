/**
 * Default cluster for imported apps and the live cluster: DC/OS as its installer sets it up, with five private agents
 * and one public agent. Source: dcos/dcos, gen/dcos-config.yaml, gen/calc.py, packages/marathon/extra/marathon.sh.
 */
import type { AgentDocument, MarathonDocument, ScenarioDocument } from '../scenario/document.ts'

export const DCOS_ROLE = 'slave_public'
/** SSH, and the services on every DC/OS agent. Source: dcos/dcos, gen/build_deploy/bash.py. */
export const DCOS_PORTS: ReadonlySet<number> = new Set([
  22, 53, 179, 61_001, 61_091, 62_020, 62_080, 62_091, 62_501, 64_000,
])

export const DCOS_FEATURES = ['vips', 'task_killing', 'external_volumes', 'gpu_resources', 'secrets'] as const

/** The flags that a dump's Marathon gets. State files store imported dumps, so this list must not change. */
export const DCOS_COMMON_MARATHON_FLAGS = {
  declineOfferDurationMs: 300_000,
  maxInstancesPerOffer: 100,
  taskLaunchTimeoutMs: 86_400_000,
  acceptedResourceRolesDefaultBehavior: 'unreserved',
  enableFeatures: DCOS_FEATURES,
} as const satisfies MarathonDocument['flags']

/** Where the installer departs from the defaults of Mesos and Marathon. docs/import.md lists what is left out. */
export const DCOS_FLAGS = {
  master: {
    offerTimeoutMs: 120_000,
    maxAgentPingTimeouts: 20,
    agentRemovalRateLimit: '100/1mins',
    registryStoreTimeoutMs: 60_000,
  } satisfies ScenarioDocument['master'],
  agent: {
    executorRegistrationTimeoutMs: 600_000,
    executorReregistrationTimeoutMs: 10_000,
    dockerStopTimeoutMs: 20_000,
    recoveryTimeoutMs: 86_400_000,
    reconfigurationPolicy: 'additive',
  } satisfies AgentDocument['flags'],
  marathon: {
    ...DCOS_COMMON_MARATHON_FLAGS,
    taskLaunchConfirmTimeoutMs: 1_800_000,
    taskReservationTimeoutMs: 1_800_000,
  } satisfies MarathonDocument['flags'],
} as const

const PRIVATE_AGENTS: AgentDocument = {
  id: 'private',
  count: 5,
  resources: 'cpus:4;mem:16384;disk:40000;ports:[1025-2180,2182-3887,3889-5049,5052-8079,8082-8180,8182-32000]',
}

const PUBLIC_AGENT: AgentDocument = {
  id: 'public',
  resources: ['cpus:4', 'mem:16384', 'disk:40000', 'ports:[1-21,23-5050,5052-32000]']
    .map((resource) => resource.replace(':', `(${DCOS_ROLE}):`))
    .join(';'),
  attributes: { public_ip: 'true' },
}

export function dcosClusterOf(agents: readonly AgentDocument[]): ScenarioDocument {
  return {
    version: 1,
    title: 'DC/OS',
    master: DCOS_FLAGS.master,
    agents: agents.map((agent) => ({ ...agent, flags: DCOS_FLAGS.agent })),
    frameworks: [{ id: 'marathon', kind: 'marathon', role: DCOS_ROLE, flags: DCOS_FLAGS.marathon }],
  }
}

export const DCOS_CLUSTER = dcosClusterOf([PRIVATE_AGENTS, PUBLIC_AGENT])

/** The default cluster for processes without apps: agents of the size of DC/OS' private ones, with Mesos' defaults. */
export const BCS_CLUSTER: ScenarioDocument = {
  version: 1,
  title: 'BCS',
  agents: [{ ...PRIVATE_AGENTS, id: 'agent' }],
  frameworks: [{ id: 'bcs', kind: 'bcs' }],
}
