/**
 * Stories for the two rarest messages, which need a Marathon and an undisturbed start. They use a random stream of their
 * own, so that they do not make the other stories rarer.
 */
import { makeRng } from '#base/rng.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { idsOf } from './actions.ts'
import { chance, pick } from './cluster.ts'
import { step, timed, type TimedStep } from './story.ts'

export function extraSteps(document: ScenarioDocument): readonly TimedStep[] {
  const rng = makeRng(document.seed ?? 0, 'extra')
  const ids = idsOf(document, 'marathon')
  if (ids.length === 0) return []
  const framework = pick(rng, ids)
  const welcome = { from: 'master', to: `driver:${framework}`, name: 'FrameworkRegisteredMessage', count: 1 }
  // The first answer of a new master is lost, so that Marathon re-registers.
  const reregistration = [
    step(rng, [3000, 5000], 'crashMaster'),
    step(rng, [0, 0], 'loseNext', welcome),
    step(rng, [200, 1000], 'restartMaster'),
  ]
  const healthChecks = [{ protocol: 'TCP', portIndex: 0, intervalSeconds: 1, timeoutSeconds: 1, gracePeriodSeconds: 2 }]
  const env = { MESOSCOPE_HEALTHY_AFTER: pick(rng, ['3', 'never']) }
  // A process that does not listen yet refuses the connection of a health check.
  const app = { id: '/deaf', cmd: 'sleep 600', cpus: 0.1, mem: 32, env, healthChecks }
  const refusal = [step(rng, [1000, 3000], 'submitApp', { framework, app })]
  // A driver finds a new master only through ZooKeeper, and only after the old one's session has expired.
  const canReregister = document.master?.detector === 'leader' && (document.untilMs ?? 0) >= 30_000
  return [
    ...(chance(rng, 20) && canReregister ? timed(reregistration) : []),
    ...(chance(rng, 10) ? timed(refusal) : []),
  ]
}
