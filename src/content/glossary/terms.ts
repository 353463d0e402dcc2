/** The terms of the glossary, each in all languages. Their texts are in `locales/<lang>/glossary.ts`. */
import { GLOSSARY_TEXTS } from '../locales/features/glossary.ts'
import { type Lang, LANGS } from '../locales/languages.ts'

type Translated = Readonly<Record<Lang, string>>

export interface Term extends Translated {
  readonly id: string
  readonly meaning: Translated
  /** The nearest term of Kubernetes, if it has one. */
  readonly kubernetes: string | undefined
}

/** Source: docs/glossary.md. Kubernetes has no offers, so nothing there matches their terms. */
const KUBERNETES: Readonly<Record<string, string>> = {
  agent: 'node, kubelet',
  app: 'Deployment',
  attribute: 'node label',
  backoff: 'CrashLoopBackOff',
  batch: 'Job controller',
  client: 'kubectl',
  constraint: 'nodeSelector, affinity',
  deployment: 'rollout',
  executor: 'kubelet, container runtime',
  failover: 'leader election',
  framework: 'controller, operator',
  grace: 'terminationGracePeriodSeconds, startup probe',
  health: 'liveness probe',
  heartbeat: 'node Lease',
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

function translated(key: string): Translated {
  const textIn = (lang: Lang): string => GLOSSARY_TEXTS[lang][key as keyof typeof GLOSSARY_TEXTS.en]
  return Object.fromEntries(LANGS.map((lang) => [lang, textIn(lang)])) as Translated
}

function idsAfter(prefix: string): readonly string[] {
  return Object.keys(GLOSSARY_TEXTS.en).flatMap((key) => (key.startsWith(prefix) ? [key.slice(prefix.length)] : []))
}

export const TERMS: readonly Term[] = idsAfter('term.').map((id) => ({
  id,
  ...translated(`term.${id}`),
  meaning: translated(`meaning.${id}`),
  kubernetes: KUBERNETES[id],
}))

/** The terms that captions explain, with the words by which they appear in the sentences of a language. */
export function termPatterns(lang: Lang): readonly (readonly [id: string, words: RegExp])[] {
  return idsAfter('pattern.').map((id) => [id, new RegExp(translated(`pattern.${id}`)[lang])])
}
