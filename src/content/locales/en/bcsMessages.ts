/** What happens in each message of BCS that do not pass through Mesos, and its purpose. */
export default {
  // Requests
  'happens.createProcess': 'You ask {scheduler} to run {app}',
  'purpose.createProcess':
    'BCS runs plain processes, without an image. It looks for an offer once a second, and gives up after ten misses in a row.',
  'happens.deleteProcess': 'You ask {scheduler} to stop {app}',
  'purpose.deleteProcess':
    'Each instance has an executor of its own. BCS has Mesos shut these down, instead of killing single tasks.',
  'happens.reloadProcess': 'You ask {scheduler} to reload {app}',
  'purpose.reloadProcess':
    'The process should read its settings again without stopping. Mesos has no call for that, so BCS sends its own message.',
  'happens.restartProcess': 'You ask {scheduler} to restart {app}',
  'purpose.restartProcess':
    'The process should start again on the same host. For Mesos the task stays the same, so no offer is needed.',
  // The executor and the daemon
  'happens.onLaunchProcesses': 'The executor of BCS reads the task group',
  'purpose.onLaunchProcesses':
    'Mesos has no fields for settings such as a stop command. BCS packs them into each task’s data, which only this executor understands.',
  'happens.sendPolled': 'The executor announces {state}',
  'purpose.sendPolled':
    'It knows the process only from polling the daemon. It reports each change that it finds, and the current state every 30 s.',
  'happens.daemonCreate': 'The executor asks the daemon to start {task}',
  'purpose.daemonCreate':
    'In BCS the executor starts nothing itself. A daemon on the host does, so the process lives outside the Mesos container.',
  'happens.daemonInspect': 'The executor asks the daemon about {task}',
  'purpose.daemonInspect':
    'The process is not its child, and the daemon never calls. So the executor learns of a change only by asking, once a second.',
  'happens.daemonStop': 'The executor asks the daemon to stop {task}',
  'purpose.daemonStop':
    'The process would outlive the executor’s container. The timeout says how long after the stop command the daemon kills it.',
  'happens.daemonDelete': 'The executor asks the daemon to forget {task}',
  'purpose.daemonDelete':
    'The daemon keeps its record so that the end can be polled. It deletes the record only if the process has stopped.',
  'happens.daemonHeartbeat': 'The executor tells the daemon that it is alive',
  'purpose.daemonHeartbeat':
    'A process outlives a dead executor. By BCS’ design, the daemon stops such an orphan after ten minutes of silence.',
  'happens.daemonReload': 'The executor asks the daemon to reload {task}',
  'purpose.daemonReload':
    'By BCS’ design, the daemon runs the reload command, as it does those to start and stop. The task’s state does not change.',
  'happens.daemonRestart': 'The executor asks the daemon to restart {task}',
  'purpose.daemonRestart':
    'By BCS’ design, the daemon stops and starts it in place. The task keeps its ID and resources.',
  'happens.daemonAnswer': 'The daemon confirms the request',
  'purpose.daemonAnswer':
    'The executor makes such calls one after the other, and waits for each answer. The state of the process needs a poll of its own.',
  'happens.daemonStatus': 'The daemon says that the process is {status}',
  'purpose.daemonStatus':
    'It answers from its record, and checks a running process only every 5 s. The executor turns a new state into a status update.',
  'happens.daemonRefusal': 'The daemon reports an error',
  'purpose.daemonRefusal':
    'Its HTTP status is always 200. Only the body tells what failed, such as a stop of a process that is still starting.',
  // Packages
  'happens.askChecksum': 'The daemon asks for the package’s checksum',
  'purpose.askChecksum':
    'The program comes as an archive from a package store. If the host has a copy with the same checksum, no download is needed.',
  'happens.download': 'The daemon downloads the package',
  'purpose.download':
    'The host has no copy that it may use. Mesos knows nothing of this download: the task just stays “staging”.',
  'happens.checksum': 'The package store sends the checksum',
  'purpose.checksum':
    'A file name does not prove that a copy is current. The daemon compares the sums to decide whether to download.',
  'happens.package': 'The package store sends the package',
  'purpose.package':
    'The daemon keeps the archive and unpacks it once. All processes of this package on the host share the files.',
  // The process
  'happens.startCommand': 'The daemon runs the start command of {task}',
  'purpose.startCommand':
    'The command must put the program into the background, write its process ID to a pid file, and exit. The daemon waits for that.',
  'happens.stopCommand': 'The daemon runs the stop command of {task}',
  'purpose.stopCommand':
    'The program’s own script knows how to stop it cleanly. The time until SIGKILL counts from the end of that script.',
  'happens.reloadCommand': 'The daemon runs the reload command of {task}',
  'purpose.reloadCommand': 'The program can take up new settings while it keeps running. Mesos notices nothing.',
  'happens.daemonKill': 'The daemon ends {task} by force',
  'purpose.daemonKill': 'The stop command has not ended the process in time. This signal cannot be caught or ignored.',
  'happens.processProbe': 'The executor checks the health of {task}',
  'purpose.processProbe':
    'The daemon sees only whether the process exists. By BCS’ design, the executor tests whether it works.',
  'happens.processProbed': 'The health check of {task} has a result',
  'purpose.processProbed':
    'By BCS’ design, the executor reports a change in a status update. Too many failures in a row end the whole task group.',
  'happens.commandExit': 'The daemon sees its command end',
  'purpose.commandExit':
    'A command’s exit code does not prove what became of the process. For that, the daemon looks up the ID from the pid file.',
  'happens.startExit': 'The daemon sees the start command succeed',
  'purpose.startExit':
    'That does not prove that the program stays up. The daemon calls it “starting” until a check after the grace period finds it.',
  'happens.startFailed': 'The daemon sees the start command fail',
  'purpose.startFailed':
    'It records the process as stopped, and does not try again. The executor finds that out at its next poll.',
  'happens.processGone': 'The process of {task} has ended',
  'purpose.processGone':
    'Mesos does not know yet. The daemon has to record it as stopped, and the executor has to find that in a poll.',
} as const
