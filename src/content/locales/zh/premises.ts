export default {
  begin: '点“播放”，或点“下一步”逐步查看。',
  edited: '此场景已被修改，运行结果可能不同。',
  'premise.first-app':
    'Marathon 按 DC/OS 文档中的十二个步骤，在一个代理节点上启动一个应用。请留意 Marathon 如何等待邀约：它不能自取资源，只能接受邀约。',
  'premise.racks': '/web 和 /db 按机架限制实例数，分布在机架 a 和 b。/api 每台主机一个实例，却全在机架 a。',
  'premise.running-cluster':
    'Marathon 在四台主机上启动两个服务，批处理任务大约每 40 秒到达一个。集群运行时，你可以提交自己的应用，或让一台主机断电。',
  'premise.playground': '这是你自己的集群。提交一个应用，看它启动，再制造点故障。',
  'premise.docker-app':
    'Marathon 在一个资源充裕的代理节点上用 Docker 镜像运行 nginx。请留意邀约中未用的部分如何退回，以及任务如何等待镜像拉取。',
  'premise.you-decide':
    '四个应用在等同一份邀约，而它容不下全部。请留意 Marathon 放置了哪些应用，以及 30 秒时加入的代理节点先提供给哪个框架。',
  'premise.two-frameworks':
    '两个框架共享 9 个 CPU 和 18 GB 内存，一个主要需要内存，另一个主要需要 CPU。请留意每份邀约都给主导份额较低的一方，直到双方各占三分之二。',
  'premise.decline-then-launch':
    '一个批处理框架起初无事可做，于是拒绝邀约；11 秒时它有了一个短任务。请留意这个任务的等待：每次拒绝都会让该代理节点在 5 秒内不再被提供。',
  'premise.agent-unreachable':
    '一个运行着三个框架任务的代理节点崩溃，88 秒后重启。请留意各框架何时得知了什么，以及哪些任务其实一直在运行。',
  'premise.weighted-roles':
    '权重为 1 和 2 的两个角色争用六个代理节点，每个节点只容得下一个任务。请留意权重较高的角色每一轮都得到其中四个。',
  'premise.idea-1-who-asks':
    '一个框架向管理节点请求资源，却得不到答复。请留意邀约按分配器自己的节奏到来，在框架暂停邀约后停止，在恢复后再次出现。',
  'premise.idea-2-who-launches':
    '一个框架启动任务，给执行器发一条消息，再终止任务。请留意启动和终止都经过管理节点，而那条消息直接发往代理节点。',
  'premise.idea-3-hoarding':
    '一个框架占着所有邀约，却什么也不运行。请留意另一个框架在空闲的集群上得不到资源，直到 12 秒时有新的代理节点加入。',
  'premise.idea-3-offer-timeout':
    '一个框架占着邀约却什么也不运行，但这个管理节点设置了邀约超时。请留意它在 10 秒后撤回邀约，让另一个框架得到机会。',
  'premise.idea-4-declining-costs':
    '一个框架刚拒绝邀约就有了工作。请留意它的两个任务守着空闲资源等待：被拒绝或未用完的资源，5 秒内不会再提供给它。',
  'premise.idea-5-whole-agents':
    '两个框架共享一大两小三个代理节点。请留意每份邀约都交出一个节点上的全部空闲资源，所以份额要经过多轮分配才能趋于均衡。',
  'premise.idea-6-two-acknowledgements':
    '状态更新由代理节点和调度器各确认一次，而这里调度器的确认丢失了。请留意 TASK_RUNNING 在代理节点上排队，直到 10 秒后 TASK_STARTING 被重发。',
  'premise.idea-7-freed-before-ack':
    '一个反应很慢的调度器的任务占满了唯一的代理节点，另一个框架在等待。请留意慢调度器还没确认 TASK_FINISHED，管理节点就已再次提供这些资源。',
  'premise.idea-8-lost-messages':
    '网络丢失了三条消息：一条状态更新、一条发往代理节点的启动消息和一条 ACCEPT。请留意哪种丢失能自行恢复：只有状态更新会被重发。',
  'premise.idea-9-lost-is-not-dead':
    '管理节点与一个代理节点之间的链路中断两分钟。请留意其任务被报告为丢失或不可达，却仍在运行，并随链路恢复而回来。',
  'premise.idea-10-crashes':
    '管理节点崩溃后重启，随后两个调度器也崩溃。请留意任务不受管理节点崩溃的影响，但调度器崩溃后，只能存活到其故障转移超时为止。',
  'premise.resident-app':
    '一个数据库把数据存放在某个代理节点的持久卷上。请留意 Marathon 先预留资源，在崩溃、更新和停止之后都回到原处，直到应用被删除才释放。',
  'premise.resident-agent-lost':
    '存放数据库持久卷的代理节点失联了。请留意 Marathon 一直等它，直到运维人员把该节点标记为永久下线，才在别处用空卷启动。',
  'premise.operators-day':
    '运维人员预留资源、设置权重和配额，并让一些代理节点退出服务。请留意管理节点如何撤回碍事的邀约，以及任务受到什么影响。',
  'premise.http-apis':
    '两个框架使用 Mesos 的 v1 HTTP API 半小时，其间有一个 pod、一次终止和一次执行器崩溃。请留意调度器先订阅，再发送调用，并持续接收事件和心跳。',
  'premise.timers-run-out':
    '执行器启动太慢，任务运行太久，代理节点迟迟不归。请留意谁在等谁，以及各自在超时之后做了什么。',
  'premise.bcs-launch':
    'BCS（腾讯蓝鲸容器管理平台）是一个 Mesos 框架，由每台主机上的守护进程启动普通进程。请留意其执行器如何轮询守护进程，在进程启动很久之后才报告它在运行。',
  'premise.bcs-stop':
    'BCS（腾讯蓝鲸容器管理平台）要停止一个不理会停止命令的进程。请留意主机上的守护进程在 10 秒后发送 SIGKILL；由于该代理节点给执行器一分钟时间，任务正常结束。',
  'premise.bcs-stop-short-grace':
    'BCS（腾讯蓝鲸容器管理平台）给进程 10 秒来停止，但代理节点只给其执行器 5 秒。请留意代理节点先销毁了执行器，任务因此以失败告终。',
  'premise.bcs-crash':
    'BCS（腾讯蓝鲸容器管理平台）运行着一个反复崩溃的进程。请留意消息如何从主机上的守护进程传到执行器和调度器，调度器每次都等得更久才重新启动它。',
  'premise.bcs-orphan':
    'BCS（腾讯蓝鲸容器管理平台）被要求停止一个程序包还在下载的进程。请留意任务已经结束，主机上的守护进程却照样启动了它，而 Mesos 并不知情。',
  'premise.large':
    '五十个框架共享 10,000 个代理节点，整个运行约有一百万个事件。请留意一轮分配就分出数千个代理节点，每个都给份额最低的框架。',
  'premise.no-room': '三个代理节点各有 4 个 CPU，共 12 个。/web 要其中的 10 个：四个实例，每个 2.5 个 CPU。',
  'premise.slow-start': '/web 启动需要大约一分钟。它的健康检查宽限期是 10 秒。',
  'premise.crash-loop': '所有代理节点都无法启动 /web 的容器。故障在第 155 秒修复，但没有人通知 Marathon。',
  'premise.rolling-upgrade':
    '/web 要升级到新版本，新实例需要 18 秒才能就绪。四个实例中必须有三个保持健康，且不能多运行实例。',
  'premise.fair-shares':
    '两个框架都想从 9 个 CPU 和 18 GB 内存中尽量多拿，拒绝邀约时都不设过滤器。analytics 的任务需要 1 个 CPU 和 4 GB，builds 的任务需要 3 个 CPU 和 1 GB。',
  'premise.weights': '两个任务大小相同的框架争用 12 个 CPU。builds 的角色权重为 2，reports 的为 1。',
  'premise.declined-offers':
    'reports 的调度器还没有工作，于是拒绝每份邀约，并要求 30 秒内不再提供。第 13 秒它有了一个任务。',
  'premise.held-offers': 'analytics 的调度器加入一个空闲的集群，对邀约既不接受也不拒绝。随后你向 Marathon 提交 /web。',
  'premise.dead-host': '/web 的三个实例都在 agent-1 上，而它即将断电。另外两个代理节点是空的。',
  'premise.spread-out': '/web 有三个实例，每台主机最多放两个。agent-1 上有两个，而它即将断电。',
  'premise.short-partition':
    '/web 运行在 agent-1 上，它与管理节点的链路即将中断一分钟。只要 ping 连续超时两次，这个管理节点就会把代理节点标记为不可达。',
  'premise.scheduler-crash': 'Marathon 运行着 /web 的三个实例。它即将崩溃，一分钟后重启。',
}
