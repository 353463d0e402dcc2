/** Marathon's `GET /v2/info`. `served` is set if the simulator listens on a real port. Source: InfoResource.scala. */
import { INFO_FLAGS } from '#model/marathon/infoFlags.ts'
import { hostAndPort } from '../../served.ts'
import type { MarathonData } from '../data.ts'
import type { MarathonView } from './view.ts'

export function infoJson({ id, spec, store }: MarathonData) {
  const { flags } = spec
  return {
    name: 'marathon',
    version: '1.11.24',
    buildref: 'unknown',
    elected: true,
    leader: `${id}:8080`,
    frameworkId: store.frameworkId,
    marathon_config: {
      mesos_role: spec.roles[0] ?? '*',
      checkpoint: true,
      failover_timeout: flags.failoverTimeoutMs / 1000,
      decline_offer_duration: flags.declineOfferDurationMs,
      min_revive_offers_interval: flags.minReviveOffersIntervalMs,
      local_port_min: flags.localPortMin,
      local_port_max: flags.localPortMax,
      features: flags.enableFeatures,
    },
  }
}

/** Address of the leading instance. Source: LeaderResource.scala, index. */
export function leaderOf({ data, served }: MarathonView): string {
  return served ? hostAndPort(served.ip, served.port) : `${data.id}:8080`
}

/** The full response, for real HTTP clients. Simulated clients get only `infoJson`. */
export function infoAnswer(view: MarathonView): object {
  const { data, served } = view
  const { marathon_config: config, ...rest } = infoJson(data)
  const { flags } = data.spec
  return {
    ...rest,
    leader: leaderOf(view),
    marathon_config: {
      ...config,
      framework_name: data.framework,
      ha: true,
      executor: '//cmd',
      hostname: served?.ip ?? data.id,
      mesos_leader_ui_url: `http://${served ? leaderOf(view) : 'master:5050'}/`,
      master: 'zk://zk-1:2181/mesos',
      ...Object.fromEntries(Object.entries(INFO_FLAGS).map(([name, flag]) => [name, flags[flag]])),
    },
    zookeeper_config: {
      zk: 'zk://zk-1:2181/marathon',
      zk_max_versions: 50,
      zk_session_timeout: 10_000,
      zk_timeout: 10_000,
    },
    http_config: { http_port: served?.port ?? 8080, https_port: 8443 },
  }
}
