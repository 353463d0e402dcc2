/** The ExecutorInfo that the agent creates for a task with a command. Source: slave.cpp, getExecutorInfo. */
import { NANOS_PER_MS } from '#base/units.ts'
import type { CommandInfo, ExecutorInfo, TaskInfo } from '#model/messages/objects.ts'

/** Added to the grace period of a kill policy: time for the executor to send SIGKILL and to exit. */
const GRACE_MARGIN_MS = 2000
/** Resources that the agent adds for the executor. Source: slave/constants.hpp. */
const OVERHEAD = 'cpus:0.1;mem:32'
/** The agent's `launcher_dir` in an installation below `/usr`. */
const LAUNCHER_DIR = '/usr/libexec/mesos'
const EXECUTOR_COMMAND: CommandInfo = {
  shell: false,
  value: `${LAUNCHER_DIR}/mesos-executor`,
  arguments: ['mesos-executor', `--launcher_dir=${LAUNCHER_DIR}`],
}

/** A Docker task gets the same description, although its containerizer then starts `mesos-docker-executor`. */
export function executorForCommand(task: TaskInfo, frameworkId: string): ExecutorInfo {
  const { taskId, command = { shell: true }, killPolicy, container } = task
  return {
    executorId: taskId,
    frameworkId,
    command: { ...command, ...EXECUTOR_COMMAND }, // Keeps the task's URIs, environment and user.
    ...(container ? { container } : {}),
    resources: OVERHEAD,
    name: `Command Executor (Task: ${taskId}) (Command: ${commandSummary(command)})`,
    ...(killPolicy ? { shutdownGracePeriod: killPolicy.gracePeriod + GRACE_MARGIN_MS * NANOS_PER_MS } : {}),
  }
}

const shortened = (text: string): string => (text.length > 15 ? `${text.slice(0, 12)}...` : text)

function commandSummary({ shell, value, arguments: args = [] }: CommandInfo): string {
  if (value === undefined) return shell ? 'NO COMMAND' : 'NO EXECUTABLE'
  return shell ? `sh -c '${shortened(value)}'` : `[${shortened(`${value}, ${args.join(', ')}`)}]`
}
