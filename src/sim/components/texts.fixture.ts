/**
 * Messages that Mesos writes, each with the function that writes it, below `src/` of its source. Read at c1b42f79,
 * December 2026.
 */
export const TEXTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'master/validate.ts': {
    'ID must not be empty': 'common/validation.cpp: validateID',
    'ID must not be greater than': 'common/validation.cpp: validateID',
    "' is disallowed": 'common/validation.cpp: validateID',
    "' contains invalid characters": 'common/validation.cpp: validateID',
    'Task has duplicate ID:': 'master/validation.cpp: validateUniqueTaskID',
    'Task reuses the ID of an unreachable task:': 'master/validation.cpp: validateUniqueTaskID',
    'Task uses invalid agent': 'master/validation.cpp: validateSlaveID',
    "Task's 'kill_policy.grace_period' must be non-negative": 'master/validation.cpp: validateKillPolicy',
    "Task's `max_completion_time` must be non-negative": 'master/validation.cpp: validateMaxCompletionTime',
    'Task uses invalid health check:': 'master/validation.cpp: validateHealthCheck',
    "Task's `ContainerInfo` is invalid:": 'master/validation.cpp: validateContainerInfo',
    "' to be non-negative": 'common/validation.cpp: validateHealthCheck',
    'Task uses no resources': 'master/validation.cpp: validateResources',
    "Task mixes revocable and non-revocable resources: Cannot use both revocable and non-revocable '":
      'master/validation.cpp: validateResources',
    "DockerInfo 'docker' is not set for DOCKER typed ContainerInfo": 'common/validation.cpp: validateContainerInfo',
    'Task should have at least one (but not both) of CommandInfo or ExecutorInfo present':
      'master/validation.cpp: validateExecutor',
    "'ExecutorInfo.type' must be 'CUSTOM'": 'master/validation.cpp: validateExecutor',
    "'ExecutorInfo.command' must be set": 'master/validation.cpp: validateType',
    "ExecutorInfo's 'shutdown_grace_period' must be non-negative": 'master/validation.cpp: validateShutdownGracePeriod',
    'ExecutorInfo is not compatible with existing ExecutorInfo with same ExecutorID.':
      'master/validation.cpp: validateCompatibleExecutorInfo',
    "'ExecutorInfo.command' must not be set for 'DEFAULT' executor": 'master/validation.cpp: validateType',
    "'ExecutorInfo.command' must be set for 'CUSTOM' executor": 'master/validation.cpp: validateType',
    'ExecutorInfo has an invalid FrameworkID (Actual:': 'master/validation.cpp: validateFrameworkID',
    'more than available': 'master/validation.cpp: validateExecutor',
    'Docker ContainerInfo is not supported on the task': 'master/validation.cpp: validateTask',
    "' is invalid:": 'master.cpp: suppress',
    "'ExecutorInfo.type' must be set": 'master/validation.cpp: validateExecutor',
    "The `ExecutorInfo` of task '": 'master/validation.cpp: validateExecutor',
    "' uses no disk": 'master/validation.cpp: validateExecutor',
    ') than the minimum required (': 'master/validation.cpp: validateExecutor',
  },
  'master/subscribe.ts': {
    "'FrameworkInfo.roles' contains duplicate items:": 'master/validation.cpp: validateRoles',
    "'FrameworkInfo.roles' contains invalid role:": 'master/validation.cpp: validateRoles',
    'The framework failover_timeout (': 'master/validation.cpp: validateFailoverTimeout',
    'Framework has been removed': 'master.cpp: validateFramework',
    'are not contained in the set of roles': 'master/validation.cpp: validateSuppressedRoles',
    "Offer constraints specify `role_constraints` for a role '": 'master/validation.cpp: validateOfferConstraintsRoles',
    'Offer constraints are not valid:': 'master.cpp: createAllocatorFrameworkOptions',
    "Changing framework's principal is not allowed.": 'master/validation.cpp: validateUpdate',
    "has an invalid 'AttributeConstraint': Failed to construct regex from pattern '":
      'master/allocator/mesos/offer_constraints_filter.cpp: create',
  },
  'driver/library.ts': {
    "Received unexpected '": 'scheduler/scheduler.cpp: __send',
  },
  'agent/kill.ts': {
    'Killed before delivery to the executor': 'slave.cpp: killPendingTask',
    'A task within the task group was killed before delivery to the executor': 'slave.cpp: killPendingTask',
    'Cannot find executor': 'slave.cpp: killTask',
  },
  'agent/launch.ts': {
    'Master wants to launch executor, but one already exists': 'slave.cpp: __run',
    'Task was received while agent was already draining': 'slave.cpp: __run',
    'Cannot reuse an already existing executor for a command task': 'slave.cpp: __run',
    'No executor is expected to launch and there is none running': 'slave.cpp: __run',
    'The checkpointed resources being used by the task or task group are unknown to the agent': 'slave.cpp: __run',
    'The checkpointed resources being used by the executor are unknown to the agent': 'slave.cpp: __run',
  },
  'agent/executorHandshake.ts': {
    'Task launched during agent restart': 'slave.cpp: subscribe',
  },
  'agent/executorTermination.ts': {
    'Executor terminated': 'slave.cpp: sendExecutorTerminatedStatusUpdate',
    'Container killed': 'slave/containerizer/docker.cpp: ____destroy',
    'Container terminated': 'slave/containerizer/docker.cpp: ____destroy',
    'Executor did not register within': 'slave.cpp: registerExecutorTimeout',
    'Executor did not reregister within': 'slave.cpp: reregisterExecutorTimeout',
  },
  'agent/launchFailures.ts': {
    'Failed to launch container:': 'slave.cpp: executorLaunched',
    'Container destroyed during': 'slave/containerizer/mesos/containerizer.cpp: _launch',
    'Container is being destroyed during isolating': 'slave/containerizer/mesos/containerizer.cpp: fetch',
    'Container is already destroyed': 'slave/containerizer/docker.cpp: launchExecutorProcess',
    'Abnormal executor termination: unknown container': 'slave.cpp: sendExecutorTerminatedStatusUpdate',
    "Failed to fetch all URIs for container '": 'slave/containerizer/fetcher.cpp: run',
    "Failed to run '": 'docker/docker.cpp: ___pull',
    'when trying to get the manifest': 'uri/fetchers/docker.cpp: __fetch',
    'Failed to fork executor:': 'slave/containerizer/docker.cpp: launchExecutorProcess',
    'Failed to fork: Failed to clone child process:': 'slave/containerizer/mesos/containerizer.cpp: _launch',
  },
  'executor/forcedFailures.ts': {
    'Memory limit exceeded: Requested:': 'slave/containerizer/mesos/isolators/cgroups/subsystems/memory.cpp: oomWaited',
  },
  'agent/recovery.ts': {
    'Abnormal executor termination: unknown container': 'slave.cpp: sendExecutorTerminatedStatusUpdate',
  },
  'agent/registration.ts': {
    'Reconciliation: task unknown to the agent': 'slave.cpp: reregistered',
  },
  'master/agents.ts': {
    disconnected: 'master.cpp: exited',
  },
  'master/maintenance.ts': {
    'Machine is `DOWN`': 'master.cpp: _registerSlave',
  },
  'master/departures.ts': {
    "Operator initiated 'Machine DOWN'": 'master/http.cpp: _startMaintenance',
    ' removed: ': 'master.cpp: __removeSlave',
    'Agent has been marked gone': 'master.cpp: reregisterSlave',
  },
  'master/callers.ts': {
    'Framework cannot be found': 'master.cpp: receive',
    "The stream ID included in this request didn't match the stream ID currently associated with framework ID":
      'master/http.cpp: scheduler',
  },
  'master/schedulerCalls.ts': {
    'Reconciliation: Latest task state': 'master.cpp: reconcile',
    'Reconciliation: Task is unknown to the agent': 'master.cpp: reconcile',
    'Reconciliation: Task is unreachable': 'master.cpp: reconcile',
    'Reconciliation: Task is gone': 'master.cpp: reconcile',
    'Reconciliation: Task is unknown': 'master.cpp: reconcile',
    'Supplied FrameworkInfo is not valid:': 'master.cpp: updateFramework',
    'FrameworkInfo update is not valid:': 'master.cpp: updateFramework',
    "'UpdateFramework' call is not valid:": 'master.cpp: updateFramework',
    "Updating 'FrameworkInfo.user' is unsupported; attempted to update from '": 'master/validation.cpp: validateUpdate',
    "Updating 'FrameworkInfo.checkpoint' is unsupported; attempted to update from '":
      'master/validation.cpp: validateUpdate',
  },
  'master/accept.ts': {
    'No offers specified': 'master.cpp: accept',
    'Duplicate offer': 'master.cpp: addOffer',
    'is no longer valid': 'master.cpp: accept',
    'has invalid framework': 'master/validation.cpp: validateFramework',
    'Aggregated offers must be allocated to the same role. Offer': 'master/validation.cpp: validateAllocationRole',
    'Aggregated offers must belong to one single agent. Offer': 'master/validation.cpp: validateSlave',
    'Task launched with invalid offers:': 'master.cpp: accept',
    'is invalid: Invalid ranges resource: overlapping ranges': 'resources.cpp: validate',
  },
}
