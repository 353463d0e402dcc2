/**
 * How the simulation differs from the real programs, as notes on the source citations (`receipts.ts`). The command line
 * prints these texts; their translations are in `content/locales/<lang>/simplifications.ts`.
 * BCS is Tencent's Mesos framework. "The design" is its documentation, and "the code" its published source.
 */
import type { Receipt } from './messages/catalogue.ts'

export const SIMPLIFIED = {
  noEventBuffer: 'clients read fast enough, so that no event is dropped',
  takesTime: 'a fixed or random delay stands for the real work',
  healthAnswer:
    'a healthy process answers 200 (TCP: connected), an unhealthy one 503 (TCP: refused), an ended one not at all',
  bcsApi: 'the scheduler includes the API and the driver of BCS; the path is an addition of Mesoscope',
  resizeDelay: 'a container gets its new resources after 1 ms',
  batchFrameworks: 'a rule of the batch frameworks of Mesoscope, not of Mesos',
  slowCallback: 'the SchedulerProcess receives messages during a slow callback',
  bcsHealthCheck: 'from the design: the code has only an interface; HTTP, TCP and command checks use the same message',
  bcsMessageRoute: 'from the design: the code does not dispatch MESSAGE; the route is an addition of Mesoscope',
  twoConnections: 'both connections are opened at the same time',
  bcsGracePeriod: 'without a grace period the design waits 1 s; the code waits 0 s, and its timer panics',
  fixedTotals: 'totals never change: neither resource providers nor oversubscription are simulated',
  userRetries: 'the user repeats the request until Marathon answers',
  transferTime: 'the scenario sets the duration of the transfer',
  taskEnd: 'the scenario sets the end of the task',
  executorStatus: 'the status is 9 for an executor that was killed or left live tasks behind',
  processEnd: 'the scenario sets the end of the process',
  nameLookup: 'the name is resolved at once; opening the connection is not a separate message',
  packageChecksum: 'the MD5 sum is computed from the path, because packages have no contents',
  bcsCommand: 'the design runs a command with arguments; the code uses the whole text as a path',
  bcsCreate:
    'the design passes on user and pull policy, the code does not; limits of CPU and memory are not enforced; the body sets the behaviour of the simulated process',
  bcsPackageCache: 'with IfNotPresent the design sends no request for a known package; the code always sends one',
  bcsDelete: 'the design deletes the file too; the code keeps it, and a restarted daemon reads it',
  containerStatus: 'the status of the container is known at once',
  messageTime: 'takes as long as a message',
  sandboxSize: 'sandboxes have no size: only their age counts',
  bcsHeartbeat:
    'from the design: the code has the function, but no route and no caller; it is sent every 30 s and is valid for 600 s',
  bcsNeverRuns: 'from the design: the code never runs it',
  lostOperation:
    'a lost message is noticed only when the agent registers again, and unlike in Mesos the master then keeps its own view of the reservations; volumes have a name and a size, but no contents',
  shuffles: 'shuffles use a seeded random stream; entries of hash maps are in order of arrival or of ids',
  hostResources: 'the resources of a host come from the scenario, not from the master',
  regexSyntax: "regular expressions have the syntax of Marathon's constraints, not of RE2",
  goneReservation: 'TASK_GONE_BY_OPERATOR removes the reservation of an instance, also of one to be deleted',
  plainDisks: 'disks have no profiles, and a quota does not limit path and mount disks',
  noAuthentication: 'without authentication',
  bcsExitCode: 'the design reports the exit code; in the code it is always 0',
  completedFrameworks: 'completed frameworks are not listed',
  reapDelay: 'the end of a process is noticed after a random delay of 0 to 100 ms',
  pollDelay: 'a random delay within the interval stands for the polling',
  nestedContainer: 'a nested container is started directly, without the agent',
  commandEnd:
    'a simulated command reports its end with a message, and the simulated process confirms a SIGKILL. The real daemon checks /proc. In the design, the process reports its exit code',
} as const

export type Simplification = keyof typeof SIMPLIFIED

export function receiptOf(source: Receipt['source'], simplified?: Simplification): Receipt {
  return simplified === undefined ? { source } : { source, simplified: SIMPLIFIED[simplified] }
}
