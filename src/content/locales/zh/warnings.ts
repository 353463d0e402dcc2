export default {
  'warning.notSimulated': '此键可以写，但在模拟中没有作用',
  'warning.needs': '缺少 {key} 时没有作用',
  'warning.notWith': '与 {key} 同用时没有作用',
  'warning.afterEnd': '不会发生：它定在 {at} 秒，而运行在 {end} 秒结束；请调大 untilMs',
  'warning.sharedAgentId': '多个代理节点的 ID 都是 "{id}"，管理节点会把它们当成一个',
  'warning.addedStart': '没有作用：新加入的代理节点在其操作的 atMs 启动',
  'warning.attributeChanged': 'Mesos 把 {name} 的值 "{value}" 读作 "{inMesos}"，约束只能看到后者',
  'warning.attributeDiffers': '真实的代理节点会把 "{value}" 读作 "{inMesos}"，约束只能看到后者',
  'warning.attributeRefused':
    '代理节点遇到属性 "{entry}" 会拒绝启动。属性要有名称，值应为数字、[1-10] 这样的范围，或不含括号的文本',
  'warning.attributeName': 'Mesos 会保留名称 "{name}" 中的空格，因此针对 "{trimmed}" 的约束找不到这个属性；请去掉空格',
  'warning.unknownAgent': '没有名为 "{id}" 的代理节点',
  'warning.unknownMessage': '没有名为 "{name}" 的消息，此操作没有作用',
  'warning.unknownKey': 'Marathon 会忽略此键',
  'warning.repeatedKey': '这个键在第 {earlier} 行和第 {line} 行各写了一次；只有最后一个值生效',
  'warning.requiredPortZero':
    'Marathon 会把端口 0 换成服务端口（10000 起），而 "requirePorts" 随后要求主机提供这个端口；请写一个代理节点提供的端口，或去掉 "requirePorts"',
  'warning.residency':
    '没有持久卷时，这个键对不可达的实例不起作用；若不想让 Marathon 替换它们，请设置 "unreachableStrategy": "disabled"',
  'warning.unknownVariable': 'Mesoscope 不认识变量 {name}',
  'warning.badVariable': '{name} 的这个值会被忽略；有效值形如 {examples}',
  'warning.pinnedToId':
    '用标识 "{id}" 指定代理节点，但 Marathon 比较的是主机名，所以约束永远匹配不到该节点；请写 "{hostname}"',
  'warning.servicePort':
    '使用主机网络且未设置 "requirePorts": true 时，{port} 只是服务端口：任务得到的是随机的主机端口，客户端和健康检查都会访问那个端口；请设置 "requirePorts"，或监听 $PORT0',
  'warning.portMappedTwice':
    '主机端口 {port} 被映射了两次，管理节点会拒绝每个任务；要同时使用两种协议，请只写一个映射并设置 "protocol": "udp,tcp"',
  'warning.mappingsDropped':
    '使用主机网络时 Marathon 会删除端口映射；要保留它们，请把主机网络改为 "networks": [{"mode": "container/bridge"}]',
  'warning.portsIgnored':
    '不使用主机网络时，Marathon 会忽略 "requirePorts" 以及 "ports" 和 "portDefinitions" 中的端口号；要使用固定的主机端口，请在端口映射中设置 "hostPort"',
  'warning.unknownDependency': '这里没有 ID 为 "{id}" 的应用或组，而 Marathon 会忽略不存在的依赖',
  'warning.dependencyOnApp': 'Marathon 会忽略此依赖："{id}" 是应用，而组只能依赖组',
  'warning.checkWithoutPort': '这个检查没有指定端口，所以永远不会通过；请加上 "portIndex": 0',
  'warning.checkOnContainerNetwork':
    '在容器网络上，Marathon 检查的是容器地址上的主机端口，那里没有程序监听，所以在真实集群上检查会失败；请改用协议 MESOS_{protocol} 和 "portIndex"，或只检查 "port": {port}',
  'warning.checkOnHostPort':
    'Mesos 在容器内执行这个检查，而 {port} 是主机端口，所以检查会失败；请改用容器端口，或把 "port" 换成 "portIndex": {index}',
  'warning.checkPortUnmapped':
    '桥接模式下，Marathon 连接的是代理节点的端口 {port}，而它没有映射到容器，所以检查会失败；请把 "port" 换成 "portIndex": {index}，或改用协议 MESOS_{protocol}',
  'warning.customExecutor':
    '真实集群会把这个程序作为执行器启动，并把应用的命令作为它的参数。这里则由内置执行器运行命令',
  'warning.groupBy': '真实的 Marathon 1.11 找不到适合此应用的邀约；请为 GROUP_BY 写明取值的数量，例如 "3"',
  'warning.groupByScaled':
    '在真实的 Marathon 1.11 中，每个分组都有实例之后，使用 GROUP_BY 的应用扩容可能卡住，需要重启应用',
  'warning.noExecutable': '在真实的 Marathon 1.11 中，此应用每次启动都会失败：没有镜像的容器需要使用 cmd，而不是 args',
  'warning.twoProtocols':
    '对于 Mesos 容器，真实的 Marathon 1.11 会把 "udp,tcp" 当作一个协议发送，启动很可能失败。这里可以正常运行；请改用 DOCKER 类型的容器或 Pod',
  'warning.upgradeHangsAlone':
    '在真实的 Marathon 1.10 或 1.11 中，此应用升级会卡住；请在首次启动之前添加由 Mesos 执行的健康检查（MESOS_HTTP、MESOS_TCP 或 COMMAND）',
  'warning.upgradeHangs':
    '在真实的 Marathon 1.10 或 1.11 中，此应用升级会卡住；请调高 maximumOverCapacity，使其至少能多容纳一个实例。添加由 Mesos 执行的健康检查（MESOS_HTTP）只在首次启动之前有用，否则须同时留出这份余量',
  'warning.upgradeFailover':
    'Marathon 在这次重启后继续 {id} 的升级。真实的 Marathon 1.11 此时会忽略就绪检查，终止的旧实例可能比这里多；设置 "asImplemented": true 可以模拟这种行为',
  'warning.placeholder': '{name} 是模板中的占位符：请填入值',
  'warning.templateLogic': '{name} 是模板语法：请先渲染模板',
  'warning.groupMissing':
    '只有组 /{group} 已经存在并强制使用其角色，Marathon 才允许这个子组使用角色 {group}。这里可以运行；在真实集群上，请先创建 /{group}',
  'warning.groupPods': 'Marathon 会忽略组中的 Pod。请把每个 Pod 单独提交到 /v2/pods；Mesoscope 导入时就是这样做的',
  'warning.groupVersion':
    '组中的 "version" 与其他键同时出现时，Marathon 会拒绝。Mesoscope 导入时会去掉它；提交此文件前，请从每个组中删除它',
  'warning.groupRole':
    'DC/OS 2.1 及更高版本默认会拒绝：/{group} 中新建的应用或 Pod 的角色是 {group}，不能使用 {role}。这里和 DC/OS 1.x 都接受；请把它移出该组，或把该组的 "enforceRole" 设为 false',
  'warning.limitNotInherited': '{parent} 的上限约束不了 {role}：Mesos 把它的资源计入 {parent}，但不会削减给它的邀约',
  'warning.killsAtOnce':
    '在由 Mesos 执行的检查中，0 表示第一次失败就终止任务；只有对 HTTP、HTTPS 和 TCP 才表示“永不终止”',
  'warning.unusedRole': '没有作用：没有框架使用角色 "{role}"',
  'warning.untypedHolds': '没有 "type": {type} 和 "{key}" 时，BCS 会让任何值都通过 {operate}',
  'warning.untypedFails': '没有 "type": {type} 和 "{key}" 时，BCS 不会让任何代理节点通过 {operate}',
  'warning.numericHolds': '属性 {name}:{value} 是数字，而 BCS 会让任何数字都通过 {operate}；请给代理节点使用带字母的值',
  'warning.numericFails': '属性 {name}:{value} 是数字，而 BCS 不会让任何数字通过 {operate}；请给代理节点使用带字母的值',
  'warning.fixedPort':
    '同一主机上的两个实例都会使用 hostPort {port}。BCS 不会阻止，而真实的进程会冲突；请对 hostname 加上 UNIQUE 约束，或使用端口 0',
  'warning.fixedPortShared': '{other} 也使用 hostPort {port}。BCS 不会把两者分开，而真实的进程在同一主机上会冲突',
  'warning.appRefused': 'Marathon 拒绝应用 {id}：{errors}',
  'warning.appRepeated': '会被忽略：列表中已有 {id}',
  'warning.stoppedEarly': '运行在第 {at} 秒达到记录数上限而停止，之后的情况没有模拟',
  'warning.didNothing': '{at} 秒时的 {action} 没有作用：{reason}',
  'warning.requestRefused': '{at} 秒时的 {action} 被拒绝，状态码 {status}',
  'warning.meant': '{text}；是想写 "{meant}" 吗？',
  'warning.move': '{text}；请把它移到 {belongs} 中',
  'warning.moveToTop': '{text}；请把它移到顶层',
  sentence: '关于 {path} 的警告：{text}。',
  count: '{count} 条警告：',
}
