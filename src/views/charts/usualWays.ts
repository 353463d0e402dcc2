/** The states through which a machine usually goes on. A test checks each step against its XState definition. */

const SCHEDULER = ['running.unregistered running.subscribing running.registered']

/** By kind of machine. The first way is that of a new machine. Where a way ends, another may continue. */
export const USUAL_WAYS: Readonly<Record<string, readonly string[]>> = {
  marathon: ['leading.starting leading.registered'],
  batch: SCHEDULER,
  bcs: SCHEDULER,
  external: ['connected subscribed'],
  master: ['recovering leading', 'contending recovering'],
  allocator: ['idle queued idle'],
  agent: [
    'recovering.containers disconnected.noMaster disconnected.registering running',
    'recovering.executors disconnected.noMaster',
  ],
  driver: ['running.noMaster running.connecting running.connected', 'notStarted running.noMaster'],
  updates: ['paused forwarding'],
  'marathon/deployment': ['planned deploying succeeded'],
  'marathon/launcher': ['idle matching idle', 'backingOff matching'],
  'marathon/kill': ['queued issued done'],
  'master/framework': ['connected.active'],
  'master/agent': ['registering registered.connected.active'],
  'master/offer': ['outstanding accepted'],
  'updates/task': ['idle pending.sent idle', 'pending.held pending.sent'],
  'command-executor': ['starting idle running', 'killing ended gone'],
  'docker-executor': ['starting idle inspecting running', 'stopping ended gone'],
  'default-executor': ['starting serving'],
  'default-executor/container': ['pulling starting', 'fetching starting'],
  'process-executor': ['unknown launching running', 'shutdown.busy.stopping shutdown.busy.waiting finish exited'],
  'bcs/app': ['staging deploying running'],
  'custom-executor': ['starting serving'],
  'marathon/instance': ['Scheduled Provisioned Starting Running', 'Staging Starting', 'Killing Killed'],
  'master/task': ['live.staging live.starting live.running', 'absent live.staging', 'live.killing terminal.killed'],
  'agent/executor': [
    'registering.starting registering.waiting running',
    'registering.pulling registering.starting',
    'registering.fetching registering.starting',
    'registering.returning running',
    'terminating.asked terminated removed',
    'terminating.destroyed terminated',
  ],
  task: ['created running', 'ended reaped'],
  'bcs/taskgroup': ['staging starting running'],
  'process-executor/task': ['staging starting running'],
  'daemon/process': [
    'staging.metadata staging.downloading staging.unpacking staging.executing starting running',
    'known staging.locking staging.metadata',
    'stopping.command stopping.polling stopped deleted',
    'stopping.killing stopped',
  ],
  process: ['created launching running'],
}

/** The states after `state`, or with null those of a machine that has not begun. */
export function usualWayOn(kind: string, state: string | null): readonly string[] {
  const ways = (USUAL_WAYS[kind] ?? []).map((way) => way.split(' '))
  const after = (from: string) => ways.flatMap((way) => way.filter((_, n) => way[n - 1] === from))[0]
  const ahead: string[] = []
  let next = state === null ? ways[0]?.[0] : after(state)
  while (next !== undefined && next !== state && !ahead.includes(next)) {
    ahead.push(next)
    next = after(next)
  }
  return ahead
}
