/** Messages and timers that the built-in scenarios must cover together, and those that are left out. */

/**
 * Messages of docs/reference/mesos.md#messages by heading, as `SENDER > RECEIVER NAME`, for both API generations if
 * they differ.
 */
export const MESSAGES: Readonly<Record<string, readonly string[]>> = {
  'Scheduler to master': [
    'SUBSCRIBE',
    'TEARDOWN',
    'DeactivateFrameworkMessage',
    'ACCEPT',
    'DECLINE',
    'ACCEPT_INVERSE_OFFERS',
    'DECLINE_INVERSE_OFFERS',
    'REVIVE',
    'SUPPRESS',
    'KILL',
    'SHUTDOWN',
    'ACKNOWLEDGE',
    'RECONCILE',
    'MESSAGE',
    'REQUEST',
    'UPDATE_FRAMEWORK',
  ].map((name) => `driver > master ${name}`),
  'Master to scheduler': [
    'FrameworkRegisteredMessage',
    'FrameworkReregisteredMessage',
    'ResourceOffersMessage',
    'RescindResourceOfferMessage',
    'InverseOffersMessage',
    'RescindInverseOfferMessage',
    'StatusUpdateMessage',
    'LostSlaveMessage',
    'ExitedExecutorMessage',
    'FrameworkErrorMessage',
    'SUBSCRIBED',
    'OFFERS',
    'RESCIND',
    'INVERSE_OFFERS',
    'RESCIND_INVERSE_OFFER',
    'UPDATE',
    'FAILURE',
    'MESSAGE',
    'ERROR',
    'HEARTBEAT',
  ].map((name) => `master > driver ${name}`),
  'Registration and health of agents': [
    'agent > master RegisterSlaveMessage',
    'master > agent SlaveRegisteredMessage',
    'agent > master ReregisterSlaveMessage',
    'master > agent SlaveReregisteredMessage',
    'agent > master UpdateSlaveMessage',
    'master > agent UpdateFrameworkMessage',
    'observer > agent PingSlaveMessage',
    'agent > observer PongSlaveMessage',
    'agent > master UnregisterSlaveMessage',
    'master > agent ShutdownMessage',
    'master > agent DrainSlaveMessage',
  ],
  'Master to agent': [
    'RunTaskMessage',
    'RunTaskGroupMessage',
    'KillTaskMessage',
    'ShutdownExecutorMessage',
    'ShutdownFrameworkMessage',
    'StatusUpdateAcknowledgementMessage',
    'FrameworkToExecutorMessage',
    'ApplyOperationMessage',
    'AcknowledgeOperationStatusMessage',
  ].map((name) => `master > agent ${name}`),
  'Agent to master': [
    'agent > master StatusUpdateMessage',
    'agent > master UpdateOperationStatusMessage',
    'agent > master ExitedExecutorMessage',
    'agent > master ExecutorToFrameworkMessage',
    // These messages go directly to a v0 scheduler, and from a v0 driver directly to the agent.
    'agent > driver ExecutorToFrameworkMessage',
    'driver > agent FrameworkToExecutorMessage',
  ],
  'Agent and executor': [
    ...[
      'RegisterExecutorMessage',
      'StatusUpdateMessage',
      'ExecutorToFrameworkMessage',
      'ReregisterExecutorMessage',
      'SUBSCRIBE',
      'UPDATE',
      'MESSAGE',
      'HEARTBEAT',
    ].map((name) => `execdriver > agent ${name}`),
    ...[
      'ExecutorRegisteredMessage',
      'RunTaskMessage',
      'StatusUpdateAcknowledgementMessage',
      'KillTaskMessage',
      'FrameworkToExecutorMessage',
      'ShutdownExecutorMessage',
      'ReconnectExecutorMessage',
      'ExecutorReregisteredMessage',
      'SUBSCRIBED',
      'LAUNCH',
      'LAUNCH_GROUP',
      'ACKNOWLEDGED',
      'KILL',
      'MESSAGE',
      'SHUTDOWN',
      'HEARTBEAT',
    ].map((name) => `agent > execdriver ${name}`),
  ],
}

/**
 * Simulated timers of docs/reference/mesos.md#timers by heading, as `OWNER NAME`; docs/reference/differences.md lists the others.
 */
export const TIMERS: Readonly<Record<string, readonly string[]>> = {
  'Master timers': [
    'allocator allocationInterval',
    'master offerTimeout',
    'allocator filter',
    'observer agentPingTimeout',
    'master agentRemovalRateLimit',
    'master agentReregisterTimeout',
    'allocator allocatorRecoveryTimeout',
    'master failoverTimeout',
    'master heartbeat',
    'master registryGcInterval',
    'master registryFetchTimeout',
    'master registryStoreTimeout',
    'driver zkSessionTimeout',
  ],
  'Agent timers': [
    'agent registrationBackoff',
    'agent pingWatchdog',
    'agent executorRegistrationTimeout',
    'agent executorReregistrationTimeout',
    'agent executorReregistrationRetry',
    'agent executorShutdownGrace',
    'execdriver recoveryTimeout',
    'updates statusUpdateRetry',
    'agent heartbeat',
    'execdriver heartbeat',
    'agent gcDelay',
    'agent diskWatchInterval',
    'task reap',
  ],
  'Scheduler and executor timers': [
    'driver subscribeBackoff',
    'driver connectDelay',
    'execdriver subscribeRetry',
    'executor killGrace',
    'executor selfExit',
    'executor healthCheck',
    'executor maxCompletionTime',
  ],
}

/**
 * Messages that no scenario contains, by feature. No other message may be missing. For ERROR to executors, the
 * reference itself states that an agent never sends it.
 */
export const LEFT_OUT: Readonly<Record<string, readonly string[]>> = {
  'operation feedback': ['ACKNOWLEDGE_OPERATION_STATUS', 'RECONCILE_OPERATIONS', 'UPDATE_OPERATION_STATUS'],
  'resource providers': ['CheckpointResourcesMessage'],
  authentication: ['AuthenticateMessage'],
}

/** Rows of docs/reference/mesos.md#timers without a simulated timer. */
export const ROWS_LEFT_OUT: readonly string[] = [
  'v0 authentication timeout',
  'operator event stream subscribers',
  'whitelist re-read',
  'orphan operation adoption',
  'authentication',
  'check (no kill)',
]
