import { submitApp } from '#content/appActions.ts'
import { arrived, nthSincePreviousPart, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

/** Health, a rolling upgrade, and backoff. Source: docs/reference/marathon.md#apps, #backoff. */
export const ROLLING_UPGRADES = lesson({
  id: 'rolling-upgrades',
  title: both('Health checks and backoff', '健康检查与退避'),
  subtitle: both('What does a deployment wait for, and how long?', '部署在等什么？要等多久？'),
  summary: both(
    'How Marathon replaces running instances and slows down failing ones.',
    'Marathon 如何替换运行中的实例，应用反复失败时又如何退避。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson: upgrades, health and backoff', '课程：升级、健康与退避'),
    seed: 9,
    agents: [{ id: 'agent-1', resources: 'cpus:8;mem:8192;disk:10240;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      submitApp(1500, {
        id: '/web',
        cmd: 'sleep infinity',
        cpus: 1,
        mem: 128,
        instances: 2,
        healthChecks: [
          {
            protocol: 'MESOS_HTTP',
            path: '/',
            portIndex: 0,
            gracePeriodSeconds: 10,
            intervalSeconds: 5,
            timeoutSeconds: 2,
            maxConsecutiveFailures: 3,
          },
        ],
      }),
    ],
  },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: arrived('201'),
      title: both('An app with two instances', '一个应用，两个实例'),
      text: both(
        'You submit {app} with two instances and a health check. Marathon turns every change into a deployment: a plan for reaching the new state.',
        '你提交了 {app}，它有两个实例和一项健康检查。每次变更都会触发一次部署，也就是让应用达到目标状态的执行计划。',
      ),
      notes: both(
        'An app definition describes the desired state. The deployment is how Marathon gets there.',
        '应用定义只描述目标状态，具体步骤由部署来执行。',
      ),
    },
    {
      moment: { afterMs: 1000 },
      subjects: [highlight('track', '/web')],
      title: both('The deployment begins', '部署开始'),
      text: both(
        'The {app} track is a dashed outline: no instance is serving yet. Until this deployment finishes, Marathon rejects any other change to the app unless you force it.',
        '{app} 的轨道是虚线框：还没有实例在提供服务。部署完成前，Marathon 不接受该应用的其他变更，除非强制执行。',
      ),
      notes: both(
        'Ask what a second change would get now: 409, the app is locked by one or more deployments.',
        '提问：此时再改会怎样？409，应用正被部署锁定。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_RUNNING', 'client')),
      subjects: [CURRENT_ROW, highlight('app', '/web')],
      title: both('Running is not the same as healthy', '运行中不等于健康'),
      text: both(
        'Mesos reports both tasks as running. But neither has passed its health check, so neither counts yet, and the deployment keeps waiting.',
        'Mesos 报告两个任务都在运行。但它们都还没通过健康检查，所以都不算数，部署继续等待。',
      ),
      notes: both(
        'Running is what Mesos reports; healthy is what Marathon requires. Keep the two apart.',
        'Mesos 报告任务在运行，Marathon 还要求它健康，这是两回事。',
      ),
    },
    {
      moment: arrived('deployment_success'),
      subjects: [CURRENT_ROW],
      title: both('Both are healthy', '两个实例都健康'),
      text: both(
        'Both have just passed their health checks, which completes the deployment.',
        '两个实例刚刚都通过了健康检查，部署随之完成。',
      ),
      question: prediction({
        text: both(
          'You roll out a new release. How many instances will run at most?',
          '发布新版本时，最多会有几个实例同时运行？',
        ),
        answers: [
          both('Two: stop one, start one', '两个：先停后启'),
          both('Three: one extra at a time', '三个：每次多一个'),
          both('Four: all old and all new', '四个：新旧全在'),
        ],
        correct: 2,
        explanation: both('That is Marathon’s default.', '这是 Marathon 的默认行为。'),
      }),
      task: {
        text: both('Update the app /web: set the variable RELEASE to 2.', '更新应用 /web：把变量 RELEASE 设为 2。'),
        hint: both('Under “Environment”, click “Add a variable”.', '在“环境”中点击“添加变量”。'),
        event: userAction('updateApp', { 'app.env.RELEASE': '*' }),
        solution: { do: 'updateApp', framework: 'marathon', app: { id: '/web', env: { RELEASE: '2' } } },
      },
      notes: both(
        'Before the update, ask how many instances will run at most.',
        '更新之前先问：最多会有几个实例在运行？',
      ),
    },
    {
      moment: { afterMs: 7000 },
      subjects: [highlight('track', '/web'), highlight('agent', 'agent-1')],
      title: both('Old and new side by side', '新旧版本并存'),
      text: both(
        'maximumOverCapacity is 1 (100%), so two extra instances may start. minimumHealthCapacity is also 1 (100%), so both old ones stay until new ones are healthy. On a full cluster, this upgrade would wait forever.',
        'maximumOverCapacity 为 1（100%），所以可以多启动两个实例。minimumHealthCapacity 也是 1（100%），所以新实例健康之前，旧实例全部保留。集群满载时，这样的升级会一直等下去。',
      ),
      notes: both(
        'Four at most. On a full cluster, this is where an upgrade gets stuck: see minimumHealthCapacity.',
        '最多四个。在满载的集群上，升级会在这里卡住，原因就是 minimumHealthCapacity。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_KILLED', 'client')),
      subjects: [lastRowOf(sent('KILL')), highlight('track', '/web')],
      title: both('The old instances are killed', '终止旧实例'),
      text: both(
        'For each new instance that becomes healthy, Marathon kills an old one. Like a launch, the kill goes through the master.',
        '每有一个新实例通过健康检查，Marathon 就终止一个旧实例。和启动一样，终止指令也要经过管理节点。',
      ),
      notes: both('The old task gets its grace period.', '终止旧任务时，仍会给它留出宽限期。'),
    },
    {
      moment: arrived('deployment_success'),
      subjects: [highlight('track', '/web')],
      title: both('Upgrade complete', '升级完成'),
      text: both('At least two instances were always serving.', '任何时刻都至少有两个实例在提供服务。'),
      question: prediction({
        text: both(
          'The next release exits as soon as it starts. What happens to /web?',
          '下一个版本一启动就退出。/web 会怎样？',
        ),
        answers: [
          both('Both keep serving', '两个实例继续服务'),
          both('One instance is lost', '损失一个实例'),
          both('It goes down altogether', '整个应用中断服务'),
        ],
        correct: 0,
        explanation: both('No new instance becomes healthy.', '新实例都通不过健康检查。'),
      }),
      task: {
        text: both('Change the command of /web to “exit 1”.', '把 /web 的命令改为“exit 1”。'),
        event: userAction('updateApp', { 'app.cmd': 'exit 1' }),
        solution: { do: 'updateApp', framework: 'marathon', app: { id: '/web', cmd: 'exit 1' } },
      },
      notes: both(
        'There was no downtime. Now break it on purpose.',
        '服务没有中断：可以回看升级期间的健康状态。接下来故意发布一个有问题的版本。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_FAILED', 'client')),
      subjects: [CURRENT_ROW, highlight('agent', 'agent-1')],
      title: both('The new release fails', '新版本启动失败'),
      text: both(
        'Both new processes exited with code 1. The two old instances are still serving on agent-1.',
        '两个新进程都以退出码 1 结束。两个旧实例仍在 agent-1 上提供服务。',
      ),
      notes: both(
        'The safety net is the old release: it stays until a new instance is healthy.',
        '有旧版本兜底：新实例通过健康检查之前，旧实例一直保留。',
      ),
    },
    {
      moment: arrived('instance_changed_event'),
      subjects: [lastRowOf({ type: 'timer', where: { name: 'backoff*', what: 'armed' } })],
      title: both('Marathon backs off', 'Marathon 开始退避'),
      text: both(
        'After a failure, Marathon delays the next launch by 1 second. Each further failure makes the delay 1.15 times as long, up to 300 seconds. Here two instances have failed, which makes 1.15 seconds, shown as 1.2.',
        '失败之后，Marathon 把下一次启动推迟 1 秒。之后每失败一次，延迟变为 1.15 倍，最长 300 秒。这里已有两个实例失败，所以是 1.15 秒，显示为 1.2 秒。',
      ),
      notes: both(
        'One second, then times 1.15. Ask after how many failures it reaches a minute: about thirty.',
        '先是一秒，之后每次乘 1.15。提问：失败多少次后达到一分钟？大约三十次。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_FAILED', 'client')),
      subjects: [highlight('track', '/web')],
      title: both('It fails again', '再次失败'),
      text: both(
        'Two more launches have failed. The gaps exceed the backoff, as Marathon revives offers at most every 5 seconds.',
        '又有两次启动失败。实际间隔比退避时间长，因为 Marathon 每 5 秒最多发一次 REVIVE。',
      ),
      question: prediction({
        text: both('What will Marathon do if you wait?', '如果无人干预，Marathon 会怎么做？'),
        answers: [
          both('It rolls the release back', '回滚到上一个版本'),
          both('It keeps on launching it', '继续启动这个版本'),
          both('It stops after three tries', '尝试三次之后放弃'),
        ],
        correct: 1,
        experiment: { moment: { afterMs: 120_000 }, subjects: [highlight('track', '/web')] },
        explanation: both(
          'A deployment has no deadline and no limit on failures. It lasts until you roll it back or force another update.',
          '部署没有期限，也不限失败次数。它会一直持续，直到你回滚或强制再次更新。',
        ),
      }),
      notes: both(
        'Afterwards, roll /web back from its menu, and watch the failures end.',
        '之后从 /web 的菜单回滚，观察失败随之停止。',
      ),
    },
  ],
  takeaways: [
    both(
      'A deployment waits for healthy instances, not just running ones.',
      '实例光运行起来还不够，通过健康检查后部署才会继续。',
    ),
    both(
      'In an upgrade, minimumHealthCapacity sets how many instances stay healthy, and maximumOverCapacity how many extra may run.',
      '升级时，minimumHealthCapacity 决定至少保留多少健康实例，maximumOverCapacity 决定最多多运行多少。',
    ),
    both(
      'Marathon retries a broken release with growing delays. Rolling back is up to you.',
      '版本有问题时，Marathon 只会拉长间隔不断重试，不会自动回滚。',
    ),
  ],
  next: { setting: 'minimumHealthCapacity', part: 7, challenge: 'second-seat' },
  review: [
    {
      text: both(
        'An app has two instances and default upgrade settings. How many run at most during an upgrade, and why?',
        '一个应用有两个实例，采用默认升级设置。升级期间最多有几个在运行？为什么？',
      ),
      explanation: both(
        'Four: minimumHealthCapacity 1 (100%) keeps both old ones until new ones are healthy, and maximumOverCapacity 1 (100%) allows two extra.',
        '四个：minimumHealthCapacity 为 1（100%），旧实例全部保留到新实例健康为止；maximumOverCapacity 为 1（100%），允许多运行两个。',
      ),
    },
    {
      text: both(
        'A task is in TASK_RUNNING, but the deployment is still waiting. For what?',
        '任务已是 TASK_RUNNING，部署仍在等待。等什么？',
      ),
      explanation: both(
        'For its health check to pass: running is not the same as healthy.',
        '等健康检查通过：运行中不等于健康。',
      ),
    },
    {
      text: both(
        'A task keeps failing. How long are the first three delays before its next launch?',
        '任务反复失败。前三次重新启动之前的延迟各是多长？',
      ),
      explanation: both(
        '1 s, 1.15 s and about 1.32 s; each is 1.15 times the one before, up to 300 s.',
        '1 秒、1.15 秒、约 1.32 秒；每次为上一次的 1.15 倍，最长 300 秒。',
      ),
    },
  ],
})
