/** Log patterns for failures from task validation to executor registration. Rows: [pattern, source file, example]. */
import { guessedCause, provenCause, type CausePattern } from './pattern.ts'

/** Each group names a cause and the program that logs it (null: unspecified). pattern.ts expands `<…>`. */
export const LAUNCH_PATTERNS: readonly CausePattern[] = [
  ...provenCause('stale-offer', null, [
    [
      'ACCEPT call used invalid offers',
      'master.cpp',
      "ACCEPT call used invalid offers '[ O1 ]': Offer O1 is no longer valid",
    ],
    [
      'Task launched with invalid offers',
      'master.cpp',
      'Task launched with invalid offers: Offer O1 is no longer valid',
    ],
    ['REASON_INVALID_OFFERS', 'mesos.proto', 'job-1 TASK_LOST REASON_INVALID_OFFERS'],
  ]),
  ...provenCause('invalid-task', null, [
    [
      '(?:Task uses more resources|Total resources .{1,1000} is more than available)',
      'validation.cpp',
      'Task uses more resources cpus(*):2 than available cpus(*):1',
    ],
    [
      '(?:Task has duplicate ID|Task uses invalid (?:resources|agent|slave)|Task uses no resources)',
      'validation.cpp',
      'Task has duplicate ID: job-1',
    ],
    [
      '(?:Task has invalid ExecutorInfo|ExecutorInfo is not compatible with existing)',
      'validation.cpp',
      'ExecutorInfo is not compatible with existing ExecutorInfo',
    ],
    [
      'Task should have at least one \\(but not both\\)',
      'validation.cpp',
      'Task should have at least one (but not both) of CommandInfo or ExecutorInfo present',
    ],
    // For a task group, Mesos 1.11 omits the space before "launch".
    [
      '(?:Not authorized to launch as user|is not authorized to ?launch)',
      'master.cpp',
      "Not authorized to launch as user 'root'",
    ],
    ['REASON_TASK_(?:GROUP_)?(?:INVALID|UNAUTHORIZED)', 'mesos.proto', 'job-1 TASK_ERROR REASON_TASK_INVALID'],
  ]),
  ...provenCause('executor-timeout', null, [
    [
      'Terminating executor <EXECUTOR>.{0,300} did not register within',
      'slave.cpp',
      "Terminating executor 'e' of framework F1 because it did not register within 1mins",
    ],
    ['Executor did not register within', 'slave.cpp', 'Executor did not register within 1mins'],
    ['REASON_EXECUTOR_REGISTRATION_TIMEOUT', 'mesos.proto', 'job-1 TASK_FAILED REASON_EXECUTOR_REGISTRATION_TIMEOUT'],
  ]),
  // The agent destroyed the container in the middle of its launch: after the timeout, or for a kill.
  ...guessedCause('executor-timeout', null, [
    [
      '(?:failed to start|Failed to launch container): +(?:future discarded|discarded|Container is already destroyed)',
      'slave.cpp',
      'Failed to launch container: discarded',
    ],
    [
      'Container (?:was |is being )?destroyed (?:during|while) (?:provisioning|pulling|fetching|preparing|isolating|launch)',
      'containerizer.cpp',
      'Failed to launch container: Container destroyed during provisioning',
    ],
    [
      'Failed to fetch all URIs .{0,100}(?:signal Killed|exit status: 9\\b)',
      'fetcher.cpp',
      "Failed to fetch all URIs for container 'c': terminated with signal Killed",
    ],
  ]),
  ...provenCause('image-pull-failed', null, [
    [
      "Failed to (?:run 'docker|'docker) (?:-H \\S+ )?(?:--config\\S* (?:\\S+ )?)?pull ",
      'docker.cpp',
      "Failed to run 'docker -H unix:///d.sock pull shop:9': exited with status 1",
    ],
    ["Failed to perform 'curl'", 'fetchers/docker.cpp', "Failed to perform 'curl': curl: (6) Could not resolve host"],
    [
      'Unexpected HTTP response .{0,80}when trying to (?:get the manifest|download the blob|GET)',
      'fetchers/docker.cpp',
      "Unexpected HTTP response '401 Unauthorized' when trying to GET 'https://r/token'",
    ],
    [
      '(?:Failed to get WWW-Authenticate|Unsupported auth-scheme|unsupported auth-scheme|Unsupported manifest MIME type)',
      'fetchers/docker.cpp',
      'Unsupported manifest MIME type: application/vnd.oci.image.index.v1+json',
    ],
    [
      'Failed to find archive for image',
      'image_tar_puller.cpp',
      "Failed to find archive for image 'shop' at '/images/shop.tar'",
    ],
    [
      '(?:pull access denied for|Error: image \\S+ not found|manifest for \\S+ not found)',
      'Docker',
      'Error response from daemon: manifest for shop:9 not found',
    ],
  ]),
  ...provenCause('fetch-failed', null, [
    [
      "Failed to fetch(?: all URIs| URIs| '|: )",
      'fetcher.cpp',
      "Failed to fetch 'https://example.com/a.tgz': Error downloading resource",
    ],
    ['Failed to run mesos-fetcher', 'fetcher.cpp', 'Failed to run mesos-fetcher: exited with status 1'],
    [
      '(?:Error downloading resource|HDFS copyToLocal failed)',
      'launcher/fetcher.cpp',
      'Error downloading resource, received HTTP/FTP return code 404',
    ],
    [
      "Failed to extract(?: archive '| '|: command)",
      'launcher/fetcher.cpp',
      "Failed to extract archive 'a.tgz' to '/sandbox': Unrecognized archive format",
    ],
    [
      '(?:Fetcher could not execute|Could not create the fetcher cache)',
      'launcher/fetcher.cpp',
      "Fetcher could not execute `os::su()` for user 'shop'",
    ],
  ]),
  ...provenCause('container-start-failed', null, [
    [
      'None of the enabled containerizers',
      'slave.cpp',
      'None of the enabled containerizers (mesos) could create a container',
    ],
    [
      // Lines are searched by a pattern's literal beginning, so the common words before it are in a lookbehind.
      'failed to start: (?<=of framework \\S{1,200} failed to start: )',
      'slave.cpp',
      "Container 'c' for executor 'e' of framework F1 failed to start: Failed to fork",
    ],
    [
      '(?:Failed to launch container|failed to start: Failed to)',
      'slave.cpp',
      "Failed to launch container: Path '/data' in HOST_PATH volume does not exist",
    ],
    [
      'Failed to (?:create docker run options|run docker container)',
      'docker/executor.cpp',
      'Failed to create docker run options: Port [80] not included in resources',
    ],
    [
      "Failed to (?:run 'docker|'docker) (?:-H \\S+ )?run ",
      'docker.cpp 0.22',
      "Failed to 'docker run -d shop': exit status = exited with status 1",
    ],
    [
      'Container exited (?:on error: exited )?with status 125',
      'docker/executor.cpp',
      'Container exited with status 125',
    ],
    [
      '(?:docker: Error response from daemon|Error response from daemon: Cannot start container)',
      'Docker',
      'docker: Error response from daemon: network shop not found.',
    ],
    // "Failed to chown executor directory" (up to 1.5) is left out: it is only a warning, and the launch goes on.
    [
      'Failed to (?:get the uid of user|get the gid of user|change user to|chown directory to)',
      'mesos/launch.cpp',
      "Failed to get the uid of user 'shop': not found",
    ],
    [
      'Failed to (?:enter chroot|prepare mounts|execute pre-exec command|chdir into)',
      'mesos/launch.cpp',
      "Failed to prepare mounts: Failed to mount '/data'",
    ],
    ['(?:Executable path|Shell command) is not specified', 'mesos/launch.cpp', 'Executable path is not specified'],
    [
      'The CNI plugin .{1,200} failed to attach container',
      'cni.cpp',
      "The CNI plugin 'bridge' failed to attach container c to CNI network 'n'",
    ],
    ['REASON_CONTAINER_LAUNCH_FAILED', 'mesos.proto', 'job-1 TASK_FAILED REASON_CONTAINER_LAUNCH_FAILED'],
  ]),
  // Docker's command prints this hint after any reason for which it refuses to run a container.
  ...provenCause('container-start-failed', null, [
    ["(?:See '|Run ')\\S*docker\\S* run --help'", 'Docker', "See 'docker run --help'."],
  ]).map((pattern): CausePattern => ({ ...pattern, subject: 'docker run', followsReason: true })),
  ...provenCause('staging-timeout', 'scheduler', [
    [
      'Should kill: <TASK_OR_INSTANCE>.{0,300} was (?:staged|launched)',
      'OverdueInstancesActor.scala',
      'Should kill: task [t] was launched 301s ago and was not confirmed yet',
    ],
    [
      "Task '(?<task>[^']+)' was staged \\S+ ago",
      'TaskTracker.scala 0.8',
      "Task 't' was staged 61s ago and has not yet started",
    ],
  ]),
]
