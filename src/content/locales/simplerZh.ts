/**
 * Chinese translations of the receipts' texts on simplified rules. The English text exists once, next to its rule
 * (the command line prints it), and is the key here.
 */
const SENTENCES: Readonly<Record<string, string>> = {
  'clients read fast enough, so that no event is dropped': '客户端读取从不迟缓，因此不会丢弃事件',
  'a fixed or random delay stands for the real work': '此处的实际工作，以一段固定或随机抽取的时间代替',
  'a healthy process answers 200 (TCP: connected), an unhealthy one 503 (TCP: refused), an ended one not at all':
    '健康的进程答 200（TCP：connected），不健康的答 503（TCP：refused）；已不在的进程不作答',
  'the scheduler includes the API and the driver of BCS; the path is an addition of Mesoscope':
    'BCS 的 API 与转换用的 driver 并入调度器；路径是我们自定的',
  'a container gets its new resources after 1 ms': '容器在 1 毫秒后得到新的资源',
  'a rule of the plain frameworks of Mesoscope, not of Mesos': '我们的普通框架如此等待；Mesos 对此没有规定',
  'the SchedulerProcess receives messages during a slow callback': '回调进行期间，SchedulerProcess 仍继续接收消息',
  'from the design: the code has only an interface; HTTP, TCP and command checks use the same message':
    '出自设计：代码中只有接口；HTTP、TCP 与命令检查使用同一种消息',
  'from the design: the code does not dispatch MESSAGE; the route is an addition of Mesoscope':
    '出自设计：代码不分发 MESSAGE；路由是我们自定的',
  'both connections are opened at the same time': '两条连接同时建立',
  'without a grace period the design waits 1 s; the code waits 0 s, and its timer panics':
    '没有宽限期时，设计等待 1 秒；代码等待 0 秒，其定时器因此崩溃',
  'totals never change: neither resource providers nor oversubscription are simulated':
    '总量从不改变：既不模拟资源提供者，也不模拟超额分配',
  'the user repeats the request until Marathon answers': '用户反复询问，直到 Marathon 作答',
  'the scenario sets the duration of the transfer': '传输所需时间由场景给出',
  'the scenario sets the end of the task': '任务何时结束由场景给出',
  'the status is 9 for an executor that was killed or left live tasks behind':
    '凡是带着存活任务结束或被终止的，状态均为 9',
  'the scenario sets the end of the process': '进程何时结束由场景给出',
  'the name is resolved at once; opening the connection is not a separate message':
    '名称立即解析完成；建立连接不算一条单独的消息',
  'the MD5 sum is computed from the path, because packages have no contents': 'md5 由路径算出：这里的软件包没有内容',
  'the design runs a command with arguments; the code uses the whole text as a path':
    '设计执行带参数的命令；代码把整段文本当作路径',
  'the design passes on user and pull policy, the code does not; limits of CPU and memory are not enforced; the body sets the behaviour of the simulated process':
    '设计会传递用户与拉取策略，代码两者都不传；CPU 与内存上限无人强制，消息体说明模拟进程的行为',
  'with IfNotPresent the design sends no request for a known package; the code always sends one':
    '设计遵守 IfNotPresent，已有则不再询问；代码总是询问',
  'the design deletes the file too; the code keeps it, and a restarted daemon reads it':
    '设计连同文件一并删除；代码保留文件，重新启动的常驻进程会读到它',
  'the status of the container is known at once': '容器的状态立即查得',
  'takes as long as a message': '耗时与一条消息相同',
  'sandboxes have no size: only their age counts': '沙盒没有大小，因此只看其存在时间',
  'from the design: the code has the function, but no route and no caller; it is sent every 30 s and is valid for 600 s':
    '出自设计：代码有此函数，却没有路由与调用者；我们每 30 秒发送一次，有效期 600 秒',
  'from the design: the code never runs it': '出自设计：代码中从不执行',
  'a lost message is noticed only when the agent registers again; volumes have a name and a size, but no contents':
    '丢失的操作要等代理重新注册才会被察觉；卷只是一个有名字的数量，没有内容',
  'shuffles use a seeded random stream; entries of hash maps are in order of arrival or of ids':
    '洗牌取自带种子的随机流；哈希表的顺序就是到达顺序或标识顺序',
  'the resources of a host come from the scenario, not from the master': '主机的总资源来自场景，而不是向管理节点读取',
  "regular expressions have the syntax of Marathon's constraints, not of RE2":
    '正则表达式是 Marathon 约束所用的，而不是 RE2 的',
  'TASK_GONE_BY_OPERATOR removes the reservation of an instance, also of one to be deleted':
    'TASK_GONE_BY_OPERATOR 会移除实例的预留，待删除的实例也一样',
  'agents have only a root disk, and no disks of type path or mount':
    '代理只有根磁盘：类型为 path 和 mount 的卷找不到位置',
  'without authentication': '此前没有身份验证',
  'the design reports the exit code; in the code it is always 0': '设计中退出码可知，代码中始终为 0',
  'completed frameworks are not listed': '不列出已结束的框架',
  'the end of a process is noticed after a random delay of 0 to 100 ms':
    '进程结束后 0 到 100 毫秒才被察觉，每次重新抽取',
  'a random delay within the interval stands for the polling': '以间隔内的一次随机抽取代替轮询',
  'a nested container is started directly, without the agent': '嵌套容器也是一次 fork，中间不经过代理节点',
  'a command reports its end with a message; a SIGKILL is answered, whereas the code checks /proc; in the design the process reports its exit code':
    '命令以消息告知其结束；对 SIGKILL 直接作答，而不查看 /proc；设计中进程会告知退出码',
}

/** The Chinese sentence, or null if it has no translation. */
export function simplerInChinese(sentence: string): string | null {
  return SENTENCES[sentence] ?? null
}

/** English sentences with a translation. @internal */
export const SIMPLER: readonly string[] = Object.keys(SENTENCES)
