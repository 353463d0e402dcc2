/** The terms of the glossary in English and Chinese, which lessons use. Their texts are in `locales/<lang>/glossary.ts`. */
import en from '../locales/en/glossary.ts'
import type { DocumentLang } from '../locales/languages.ts'
import zh from '../locales/zh/glossary.ts'

type Translated = Readonly<Record<DocumentLang, string>>

export interface Term extends Translated {
  readonly id: string
  /** The nearest term of Kubernetes, if it has one. */
  readonly kubernetes: string | undefined
}

/** Source: docs/glossary.md. Kubernetes has no offers, so nothing there matches their terms. */
const KUBERNETES: Readonly<Record<string, string>> = {
  agent: 'kubelet',
  app: 'Deployment',
  attribute: 'node label',
  backoff: 'CrashLoopBackOff',
  batch: 'Job controller',
  client: 'kubectl',
  constraint: 'nodeSelector, affinity',
  cpus: 'CPU request',
  deployment: 'rollout',
  failover: 'leader election',
  framework: 'controller, operator',
  grace: 'terminationGracePeriodSeconds, startup probe',
  health: 'liveness probe',
  heartbeat: 'node Lease',
  host: 'node',
  instance: 'replica',
  kill: 'Pod termination',
  marathon: 'Deployment controller, kube-scheduler',
  master: 'control plane',
  partition: 'node.kubernetes.io/unreachable',
  placement: 'scheduling, binding',
  quota: 'ResourceQuota',
  readiness: 'readiness probe',
  reservation: 'taint, toleration',
  role: 'namespace',
  rolling: 'rolling update',
  sandbox: 'emptyDir volume',
  scheduler: 'kube-scheduler',
  status: 'Pod status',
  task: 'container',
  group: 'Pod',
}

export const TERMS: readonly Term[] = (Object.keys(en) as (keyof typeof en)[])
  .filter((key) => key.startsWith('term.'))
  .map((key) => {
    const id = key.slice('term.'.length)
    return { id, en: en[key], zh: zh[key], kubernetes: KUBERNETES[id] }
  })
