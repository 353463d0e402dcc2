/** Warnings about a valid scenario. Each follows the path of its value. */
export default {
  'warning.notSimulated': 'this key is accepted, but has no effect in the simulation',
  'warning.needs': 'has no effect without {key}',
  'warning.notWith': 'has no effect with {key}',
  'warning.afterEnd': 'never happens: it is due at {at} s, and the run ends at {end} s; raise untilMs',
  'warning.sharedAgentId': 'several agents have the id "{id}", so the master treats them as one agent',
  'warning.addedStart': 'has no effect: an added agent starts at the atMs of its action',
  'warning.attributeChanged': 'Mesos reads the value "{value}" of {name} as "{inMesos}", and constraints see only that',
  'warning.attributeDiffers': 'a real agent reads "{value}" as "{inMesos}", and constraints see only that',
  'warning.attributeRefused':
    'the agent refuses to start with the attribute "{entry}". Write a name and a number, ranges such as [1-10], or text without brackets',
  'warning.attributeName':
    'Mesos keeps the space in the name "{name}", so a constraint on "{trimmed}" does not find this attribute; remove the space',
  'warning.unknownAgent': 'there is no agent "{id}"',
  'warning.unknownMessage': 'no message is named "{name}", so the action has no effect',
  'warning.unknownKey': 'Marathon ignores this key',
  'warning.repeatedKey': 'this key is written twice, in line {earlier} and in line {line}; only the last value is used',
  'warning.requiredPortZero':
    'Marathon replaces a port of 0 by a service port (10000 and up), and "requirePorts" then demands that port on the host; name a port that the agents offer, or remove "requirePorts"',
  'warning.residency':
    'without a persistent volume, this key has no effect on unreachable instances; to keep Marathon from replacing them, set "unreachableStrategy": "disabled"',
  'warning.unknownVariable': 'Mesoscope knows no variable {name}',
  'warning.badVariable': 'this value of {name} is ignored; valid values look like {examples}',
  'warning.pinnedToId':
    'names the agent "{id}" by its id, but Marathon compares the host name, so the constraint never matches that agent; write "{hostname}"',
  'warning.servicePort':
    'with host networking and without "requirePorts": true, {port} is only a service port: the task gets a random host port, and clients and health checks go to that one; set "requirePorts", or listen on $PORT0',
  'warning.portMappedTwice':
    'host port {port} is mapped twice, so the master rejects every task; for both protocols write one mapping with "protocol": "udp,tcp"',
  'warning.mappingsDropped':
    'Marathon deletes port mappings with host networking; to keep them, replace the host network by "networks": [{"mode": "container/bridge"}]',
  'warning.portsIgnored':
    'outside host networking, Marathon ignores "requirePorts" and the port numbers in "ports" and "portDefinitions"; for a fixed port on the host, set "hostPort" in a port mapping',
  'warning.unknownDependency': 'no app or group here has the id "{id}", so Marathon ignores this dependency',
  'warning.dependencyOnApp':
    'Marathon ignores this dependency: "{id}" is an app, and a group can depend only on groups',
  'warning.checkWithoutPort': 'the check names no port, so it never passes; add "portIndex": 0',
  'warning.checkOnContainerNetwork':
    'on a container network, Marathon checks the host port at the container’s address, where nothing listens, so the check fails on a real cluster; use the protocol MESOS_{protocol} with "portIndex", or check only "port": {port}',
  'warning.checkOnHostPort':
    'Mesos runs this check inside the container, but {port} is a host port, so the check fails; use the container port, or replace "port" with "portIndex": {index}',
  'warning.checkPortUnmapped':
    'in bridge mode, Marathon connects to port {port} of the agent, which is not mapped to the container, so the check fails; replace "port" with "portIndex": {index}, or use the protocol MESOS_{protocol}',
  'warning.customExecutor':
    'a real cluster starts this program as the executor, with the app’s command as its arguments. Here the built-in executor runs the command',
  'warning.groupBy':
    'a real Marathon 1.11 finds no offer for this app; give GROUP_BY the number of values, such as "3"',
  'warning.groupByScaled':
    'on a real Marathon 1.11, scaling up an app with GROUP_BY can hang once every group has an instance, until you restart the app',
  'warning.noExecutable':
    'on a real Marathon 1.11, every launch of this app fails: a container without an image needs cmd instead of args',
  'warning.twoProtocols':
    'for a Mesos container, a real Marathon 1.11 sends "udp,tcp" as one protocol, so the launch probably fails. It works here; use the container type DOCKER, or a pod',
  'warning.upgradeHangsAlone':
    'on a real Marathon 1.10 or 1.11, upgrades of this app hang; add a Mesos health check (MESOS_HTTP, MESOS_TCP or COMMAND) before its first launch',
  'warning.upgradeHangs':
    'on a real Marathon 1.10 or 1.11, upgrades of this app hang; raise maximumOverCapacity to allow one more instance. Adding a Mesos health check (MESOS_HTTP) helps only before the first launch, or together with that spare capacity',
  'warning.upgradeFailover':
    'Marathon resumes the upgrade of {id} after this restart. A real Marathon 1.11 then ignores its readiness check, and may kill more old instances than here; set "asImplemented": true to simulate that',
  'warning.placeholder': '{name} is a placeholder of a template: fill it in',
  'warning.templateLogic': '{name} is part of a template: render it first',
  'warning.groupMissing':
    'Marathon allows the role {group} in this subgroup only if the group /{group} already exists and enforces its role. It works here; on a real cluster, create /{group} first',
  'warning.groupPods': 'Marathon ignores the pods in a group. Post each pod to /v2/pods, as Mesoscope does on import',
  'warning.groupVersion':
    'Marathon refuses a group that has "version" beside other keys. Mesoscope drops it on import; remove it from each group before you post this file',
  'warning.groupRole':
    'by default, DC/OS 2.1 and later refuse this: a new app or pod in /{group} gets the role {group}, and cannot use {role}. It works here and on DC/OS 1.x; move it out of the group, or set the group’s "enforceRole" to false',
  'warning.limitNotInherited':
    'the limit of {parent} does not apply to {role}: Mesos counts its resources toward {parent}, but does not restrict its offers',
  'warning.killsAtOnce':
    'in a check that Mesos runs, 0 kills the task at its first failure; it means "never kill" only for HTTP, HTTPS and TCP',
  'warning.unusedRole': 'has no effect: no framework has the role "{role}"',
  'warning.untypedHolds': 'without "type": {type} and "{key}", BCS lets any value pass {operate}',
  'warning.untypedFails': 'without "type": {type} and "{key}", BCS lets no agent pass {operate}',
  'warning.numericHolds':
    'the attribute {name}:{value} is a number, and BCS lets any number pass {operate}; give the agents values with a letter',
  'warning.numericFails':
    'the attribute {name}:{value} is a number, and BCS lets no number pass {operate}; give the agents values with a letter',
  'warning.fixedPort':
    'two instances on one host both use hostPort {port}. BCS does not prevent that, and real processes would collide; add the constraint UNIQUE on hostname, or use port 0',
  'warning.fixedPortShared':
    '{other} uses hostPort {port} too. BCS does not keep the two apart, and on one host real processes would collide',
  'warning.appRefused': 'Marathon refuses the app {id}: {errors}',
  'warning.appRepeated': 'is ignored: {id} is already in this list',
  'warning.stoppedEarly': 'the run stopped at {at} s, at its limit of records; nothing later was simulated',
  'warning.didNothing': '{action} at {at} s did nothing: {reason}',
  'warning.requestRefused': '{action} at {at} s was refused with status {status}',
  'warning.meant': '{text}; did you mean "{meant}"?',
  'warning.move': '{text}; move it into {belongs}',
  'warning.moveToTop': '{text}; move it to the top level',
  sentence: 'Warning about {path}: {text}.',
  count: { one: '{count} warning:', other: '{count} warnings:' },
} as const
