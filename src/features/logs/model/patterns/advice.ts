/** Chooses advice for a finding (a cause of failure found in a log) by the wording of the line that shows it. */
import { CAUSES, type LogCause, type Step } from '../causes.ts'
import { unmetConstraints } from '../quotedConstraints.ts'
import type { Finding } from '../report.ts'
import { SHELL_KILL } from './running.ts'

const START = ['container-start-failed'] as const
const DOWNLOAD = ['image-pull-failed', 'fetch-failed'] as const
const EXIT = ['command-failed', 'executor-exited'] as const
const DOCKER = ['agent-start-failed', 'image-pull-failed', 'container-start-failed'] as const

/** A row is [key of the advice’s text, causes it applies to, wording that the line must have]. The first match wins. */
export const ADVICE = [
  ['diskFull', ['master-exited', 'fetch-failed', ...DOCKER], /no space left on device/i],
  ['quorum', ['master-exited'], /Failed to perform (?:fetch|store) within/],
  ['missingId', ['scheduler-exited'], /Refusing to create a new Framework ID/],
  ['masterChanged', ['scheduler-exited'], /Disconnected \(/],
  [
    'leadership',
    ['master-exited', 'scheduler-exited'],
    /Lost (?:leadership|candidacy)|Conceded leadership|loss of leadership/,
  ],
  ['agentChanged', ['agent-start-failed'], /Incompatible (?:agent|slave) info|Configuration change not permitted/],
  ['dockerDown', DOCKER, /Cannot connect to the Docker daemon/],
  ['noDocker', ['agent-start-failed'], /--version': exited with status 127/],
  ['noCurl', DOWNLOAD, /perform 'curl'.*execvpe.*No such file/],
  ['noProgram', [...DOWNLOAD, ...START], /execvpe on path '[^']+': No such file/],
  ['cgroups', ['agent-start-failed'], /create Linux launcher: .*(?:cgroup|hierarchy)/],
  ['addressInUse', ['address-unusable'], /Address already in use/],
  ['hostname', ['address-unusable'], /obtain the IP address|get hostname/],
  ['zookeeperName', ['no-leader'], /getaddrinfo: |zookeeper_init(?: failed)?: No such file/],
  ['libmesos', ['scheduler-exited'], /Failed to load|java\.library\.path/],
  ['aborted', ['scheduler-exited'], /Asked to abort/],
  ['masterAddress', ['master-unreachable'], /master detector/],
  ['frameworkId', ['scheduler-refused'], /has been removed|Completed framework/],
  ['linkBroken', ['scheduler-refused'], /Framework disconnected/],
  ['failedOver', ['scheduler-refused'], /Framework failed over/],
  ['credentials', ['scheduler-refused', 'agent-refused'], /not authenticated|refused authentication/],
  ['role', ['scheduler-refused'], /not present in the master's --roles/],
  ['acls', ['scheduler-refused', 'agent-refused', 'invalid-task'], /not authorized|UNAUTHORIZED/i],
  ['loopback', ['scheduler-not-registered', 'agent-not-registered'], /bound to loopback|@127\.\d/],
  ['wayBack', ['scheduler-not-registered', 'agent-not-registered'], /resending acknowledgement/],
  [
    'unreachableHost',
    DOWNLOAD,
    /resolve host|no such host|Couldn't connect|connection refused|timed out|i\/o timeout/i,
  ],
  [
    'certificate',
    DOWNLOAD,
    /x509: |SSL certificate|[Pp]eer.{0,20}certificate|SSL connect error|HTTP response to HTTPS client|--insecure-registry/i,
  ],
  [
    'denied',
    DOWNLOAD,
    /(?:code:? |')40[13]\b|unauthorized: |access denied|authentication (?:is )?required|no basic auth/i,
  ],
  ['notFound', DOWNLOAD, /(?:code:? |')404\b|(?:image|manifest for|Tag) \S+ not found|manifest unknown/],
  ['containerizers', START, /None of the enabled containerizers/],
  ['portInUse', START, /port is already allocated|address already in use/i],
  [
    'user',
    [...START, 'fetch-failed'],
    /[ug]id of user|change user|chown directory to|No such user|get user information|os::su/,
  ],
  ['hostPath', START, /(?:HOST_PATH volume|Absolute host path '.*') does not exist/],
  ['noExecutor', ['executor-exited'], /with status 127\b/],
  [
    'noCommand',
    [...START, ...EXIT],
    /with status 127\b|executable file not found|execute (?:command|'[^']*'): No such file/,
  ],
  ['dockerRun', START, /with status 125\b/],
  ['notExecutable', EXIT, /with status 126\b/],
  ['sigkill', ['out-of-memory', 'command-failed'], /with status 137\b|signal Killed/],
  ['shellKill', ['out-of-memory'], new RegExp(SHELL_KILL.source, 'm')],
  ['sigterm', ['command-failed'], /with status 143\b|signal Terminated/],
  ['crash', EXIT, /with status 13[49]\b|signal (?:Segmentation|Aborted|Bus|Illegal)/],
  ['memoryLimit', ['out-of-memory'], /limit exceeded|limit of|cgroup|OOM detected|MEMCG|LIMIT/],
  ['hostMemory', ['out-of-memory'], /Out of memory: Kill/],
  ['agentRestart', ['executor-exited'], /re-?register within|REREGISTRATION|Recovery timeout/],
  // Mesos writes this line also if the executor has never registered. Source: exec.cpp, exited.
  ['agentLink', ['executor-exited'], /exited \.\.\. shutting/],
  ['pings', ['agent-lost'], /health check time/],
  ['tooLate', ['agent-lost'], /after removal|did not re-?register within/],
  ['operator', ['agent-lost'], /marked gone|BY_OPERATOR|Machine (?:is `)?DOWN/],
  ['agentDisconnected', ['agent-lost'], / disconnected\s*$/],
  ['checkRefused', ['health-check-failed'], /Connection refused|ConnectionAttemptFailed|Failed to connect/i],
  ['checkTimeout', ['health-check-failed'], /timed out|TimeoutException/],
  ['offerExpired', ['stale-offer'], /no\s*longer\s*valid/],
  ['noFailover', ['scheduler-gone'], / 0ns to failover/],
  ['overOffer', ['invalid-task'], /than available/],
  ['notConfirmed', ['staging-timeout'], /not confirmed/],
  ['portEnforced', ['port-limit'], /TASK_FAILED/],
  ['oldMismatch', ['insufficient-resources'], /No matching offer/],
  ['anyMismatch', ['insufficient-resources'], /Insufficient (?:resources )?for/],
  ['noneOffered', ['insufficient-resources'], /not in offer|> 0\.0\)/],
  ['unreservedNeeded', ['insufficient-resources'], /accept unreserved/],
  ['tooSmall', ['insufficient-resources'], /NOT SATISFIED/],
  ['fixedPort', ['port-unavailable'], /host port \d/],
  ['fewPorts', ['port-unavailable'], /find \d+ ports/],
  ['locked', ['app-refused'], /" 409/],
] as const satisfies readonly (readonly [string, readonly LogCause[], RegExp])[]

export type LogAdvice = (typeof ADVICE)[number][0]

export function adviceFor({ cause, line, context = '' }: Finding): LogAdvice | null {
  const text = `${line.text}\n${context}`
  const row = ADVICE.find(([, causes, evidence]) => causes.some((one) => one === cause) && evidence.test(text))
  return row?.[0] ?? null
}

/** The step at which a finding stops a launch. One that was never confirmed may have stopped at any step. */
export function stepFor(finding: Finding): Step | null {
  return adviceFor(finding) === 'notConfirmed' ? null : CAUSES[finding.cause].step
}

/** Wording and dates of Marathon before 1.4 (February 2017), whose /v2/queue does not list unused offers. */
const BEFORE_UNUSED_OFFERS = /No matching offer|App ports are not|for app \[|\bcpu (?:NOT|SAT|not)|\[201[3-6]-\d\d-/

/** Errors of the Mesos containerizer, which pulls images without Docker. Source: uri/fetchers/docker.cpp. */
const PULL_BY_MESOS = /perform 'curl'|Unexpected HTTP response|WWW-Authenticate|auth-scheme|MIME type|find archive/

/** Whether a finding has Docker's own message, while another has only its exit code 125. */
export function explainsDockerExit(finding: Finding, other: Finding): boolean {
  return (
    finding.cause === other.cause &&
    adviceFor(other) === 'dockerRun' &&
    finding.line.text.startsWith('docker: ', finding.offset)
  )
}

/** The log or page at which the user should look next. */
export function nextLogFor(finding: Finding) {
  const advice = adviceFor(finding)
  if (advice === 'dockerRun') return 'sandbox'
  if (advice === 'zookeeperName') return 'zookeeperAddress'
  if (advice === 'agentLink' || PULL_BY_MESOS.test(finding.line.text)) return 'agent'
  if (advice === 'masterChanged' || advice === 'notConfirmed') return 'master'
  if (unmetConstraints(finding.context ?? '').length > 0) return 'agents'
  const { nextLog } = CAUSES[finding.cause]
  return nextLog === 'queue' && BEFORE_UNUSED_OFFERS.test(finding.line.text) ? 'agents' : nextLog
}
