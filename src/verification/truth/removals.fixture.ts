/** For each cause of a wait, the change of the scenario that removes it, or the reason why there can be none. */
import type { Explanation, Why } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { NEVER } from './causes.fixture.ts'

/** `document` has no actions after `atMs`, the time of the question. */
type Edit = (document: ScenarioDocument, atMs: number) => object
/** False for a variant of the cause that ends by itself, or that needs several changes. */
type Removal = (facts: WhyFacts, asked: Explanation) => Edit | false

function act(action: object): Edit {
  return (document, atMs) => ({ ...document, actions: [...(document.actions ?? []), { atMs: atMs + 1, ...action }] })
}

/** Changes the values of these keys wherever they occur, so that the cause never arises. */
function rewrite(keys: readonly string[], change: (value: unknown) => unknown): Edit {
  return (document) =>
    JSON.parse(JSON.stringify(document, (key, value) => (keys.includes(key) ? change(value) : value)))
}

const omit = (...keys: readonly string[]): Edit => rewrite(keys, () => undefined)
const configure = (key: 'master' | 'flags', settings: object): Edit =>
  rewrite([key], (value) => Object.assign({}, value, settings))

/** Leaves out the actions that have one of these names, or that name this agent. */
function undo(...names: readonly string[]): Edit {
  const isNamed = (action: object): boolean => names.some((name) => JSON.stringify(action).includes(`"${name}"`))
  return (document) => ({ ...document, actions: document.actions?.filter((action) => !isNamed(action)) })
}

function addAgent(moreResources = ''): Removal {
  const agent = { id: 'huge', resources: `cpus:64;mem:65536;disk:100000;ports:[80-80,31000-32000]${moreResources}` }
  return ({ together, disk, gaveUp }, { agents }) =>
    !together &&
    !disk &&
    !gaveUp &&
    agents.every(({ misfits }) => misfits.length === 1) &&
    act({ do: 'addAgent', agent })
}

const dropQuota = (role?: string): Edit => act({ do: 'setQuota', role, guarantees: '', limits: 'cpus:1000' })
const dropReservations = rewrite(['resources'], (text) =>
  typeof text === 'string' ? text.replace(/\(\w+\)/g, '') : text,
)
/** Only a duration of 0 sets no filter: any other one lasts at least one allocation interval. */
const keepAskingForOffers = configure('flags', { disableSuppressOffers: true, declineOfferDurationMs: 0 })

export const REMOVALS: Readonly<Record<Why, Removal | string>> = {
  ...NEVER,
  NotDeployed: ({ how }) => how === 'refused' && rewrite(['mem'], (mem) => Math.abs(Number(mem))),
  SchedulerGone: ({ framework, how }) =>
    how === 'ended' ? act({ do: 'restartScheduler', framework }) : undo(how === 'removed' ? 'teardown' : 'crashMaster'),
  MasterGone: () => undo('crashMaster'),
  MasterUnreachable: ({ how }) => how === 'cut' && undo('cutLink', 'cutOneWay'),
  DeploymentWaits: ({ app }) => Boolean(app) && omit('dependencies'),
  NotRescheduled: ({ how, state }) =>
    how !== 'gaveUp' &&
    state !== 'killed' &&
    state !== 'error' &&
    rewrite(['process'], (process) =>
      typeof process === 'object' ? { ...process, restartPolicy: { policy: 'Always' } } : process,
    ),
  Backoff: ({ how, untilMs = 0 }, asked) =>
    'app' in asked &&
    asked.scheduler === 'marathon' &&
    how !== 'over' &&
    untilMs > asked.at + 7000 &&
    act({ do: 'resetDelay', framework: 'marathon', app: asked.app }),
  LaunchTokens: () => omit('launchTokens'),
  OffersSuppressed: (_facts, { scheduler }) => scheduler === 'marathon' && keepAskingForOffers,
  Filtered: ({ untilMs = 0 }, { scheduler, at }) =>
    scheduler === 'marathon' && untilMs > at + 2000 && keepAskingForOffers,
  HeldByOthers: ({ framework = '', how }) =>
    how !== 'passed' && !framework.includes(',') && act({ do: 'teardown', framework }),
  AgentsUnavailable: ({ agent = '', standing }) =>
    standing === 'ignored' ? omit('domain') : standing === 'unlisted' ? omit('whitelist') : undo(agent),
  OtherRole: () => dropReservations,
  QuotaLimit: ({ role }) => dropQuota(role),
  Headroom: ({ others }) => dropQuota(others),
  Gpus: () => configure('master', { filterGpuResources: false }),
  Region: () => omit('domain'),
  OfferConstraints: () => omit('offerConstraints'),
  MinAllocatable: () => omit('minAllocatableResources'),
  ClusterFull: addAgent(),
  InsufficientCpus: addAgent(),
  InsufficientMemory: addAgent(),
  InsufficientDisk: addAgent(),
  InsufficientPorts: addAgent(),
  InsufficientGpus: addAgent(';gpus:16'),
  UnfulfilledRole: () => omit('acceptedResourceRoles'),
  UnfulfilledConstraint: () => omit('constraints', 'constraint'),
  NoCorrespondingReservationFound: () => omit('volumes'),
  DeclinedScarceResources: () => configure('flags', { gpuSchedulingBehavior: 'unrestricted' }),
  Pulling: () => rewrite(['imagePullMs'], () => 1),
  Starting: ({ how }) =>
    how === 'unheard' || how === 'idle' || how === 'started'
      ? undo('loseNext', 'loseMessage', 'cutLink', 'cutOneWay', 'crashMaster', 'crashAgent', 'powerOff')
      : omit('containerLaunchMs'),
  Unhealthy: () => omit('healthChecks', 'healthCheck'),
  NotReady: () => omit('readinessChecks'),
  Unreachable: ({ agent = '', how }) => how !== 'missed' && undo(agent),
  KillUnanswered: ({ agent = '', how, check }) =>
    how === undefined || check ? undo(agent) : omit('taskKillGracePeriodSeconds'),
  OldVersion: ({ how, task }, asked) =>
    how
      ? act({ do: 'failTask', task })
      : 'app' in asked && act({ do: 'restartApp', framework: 'marathon', app: asked.app }),
  NoOffers: ({ agent, how }, asked) =>
    how === 'unanswered' || how === 'acceptLost'
      ? undo('loseNext', 'loseMessage', 'cutLink', 'cutOneWay')
      : !agent && !how && addAgent()({}, asked),
}
