import { submitApp } from '../appActions.ts'
import { arrived, nthSincePreviousPart, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson } from './parts.ts'

/** Health, a rolling upgrade, and backoff. Source: docs/reference/marathon.md#apps, #backoff. */
export const ROLLING_UPGRADES = lesson({
  id: 'rolling-upgrades',
  title: both('Upgrades, health and backoff', '升级、健康与退避'),
  subtitle: both('How is an app upgraded without downtime?', '怎样更换版本而不中断服务？'),
  summary: both(
    'How Marathon replaces running instances and slows down failing ones.',
    'Marathon 如何替换运行中的实例，又如何对反复失败的应用退避。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson 9: upgrades, health and backoff', '第 9 课：升级、健康与退避'),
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
      title: both('An app with two instances', '一个有两个实例的应用'),
      text: both(
        'You submit {app} with two instances and a health check. Marathon turns every change into a deployment: a plan for reaching the new state.',
        '你提交了 {app}，它有两个实例和一项健康检查。Marathon 把每次变更都变成一次部署，即达到新状态的计划。',
      ),
      notes: both(
        'An app definition describes the desired state. The deployment is how Marathon gets there.',
        '应用文档描述应有的状态，而不是要做的事。部署是通往它的路。',
      ),
    },
    {
      moment: { afterMs: 1000 },
      subjects: [highlight('track', '/web')],
      title: both('The deployment begins', '部署开始'),
      text: both(
        'The track of {app} is pale: no instance serves yet. Until this deployment has brought up both, Marathon rejects any other change to the app unless you force it.',
        '{app} 的轨道是浅色的：还没有实例在提供服务。在这次部署启动两个实例之前，除非强制执行，Marathon 会拒绝对该应用的任何其他变更。',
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
        '运行中是 Mesos 知道的，健康是 Marathon 要求的。不要混淆。',
      ),
    },
    {
      moment: arrived('deployment_success'),
      subjects: [CURRENT_ROW, highlight('track', '/web')],
      title: both('Both are healthy', '两个实例都健康'),
      text: both(
        'The pale bars were the wait for the health checks. Both have just passed, which completes the deployment. Now roll out a new release without downtime.',
        '浅色的时间条是等待健康检查的阶段。两个实例刚刚都通过了检查，部署随之完成。现在发布新版本，并且不能中断服务。',
      ),
      task: {
        text: both('Update the app /web: set the variable RELEASE to 2.', '更新应用 /web：把变量 RELEASE 设为 2。'),
        hint: both('Under “Environment”, enter RELEASE=2.', '在“环境”中填入 RELEASE=2。'),
        event: userAction('updateApp', { 'app.env.RELEASE': '*' }),
        solution: { do: 'updateApp', framework: 'marathon', app: { id: '/web', env: { RELEASE: '2' } } },
      },
      notes: both(
        'Before the update, ask how many instances will run at most.',
        '更新之前先问：最多会有几个实例在运行？',
      ),
    },
    {
      moment: { afterMs: 2000 },
      subjects: [highlight('track', '/web')],
      title: both('Old and new side by side', '新旧版本并存'),
      text: both(
        'Two bars of the new version have begun beside the two old ones. By default Marathon keeps all old instances until the new ones are healthy. That takes spare capacity: on a full cluster, the upgrade would wait forever.',
        '两条旧时间条旁边，新版本的两条已经开始。默认情况下，新实例健康之前 Marathon 会保留全部旧实例。这需要空闲容量：集群满载时，升级会一直等下去。',
      ),
      notes: both(
        'Four at most. On a full cluster, this is where an upgrade gets stuck: see minimumHealthCapacity.',
        '最多四个。在满载的集群上，升级会在这里一直等待：minimumHealthCapacity。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, sent('killTask', { to: 'executor:*' })),
      subjects: [CURRENT_ROW, highlight('track', '/web')],
      title: both('The old instances are killed', '终止旧实例'),
      text: both(
        'For each new instance that becomes healthy, Marathon kills an old one. Like everything else, the kill goes through the master.',
        '每有一个新实例变为健康，Marathon 就终止一个旧实例。和其他操作一样，终止指令也要经过管理节点。',
      ),
      notes: both('The old task gets its grace period.', '旧任务仍有自己的宽限期。'),
    },
    {
      moment: arrived('deployment_success'),
      subjects: [highlight('track', '/web')],
      title: both('Upgrade complete', '升级完成'),
      text: both(
        'The old bars end only after the new instances are healthy, so at least two served at every moment. What if the next release is broken?',
        '新实例健康之后，旧的时间条才结束，所以任何时刻都至少有两个在提供服务。如果下一个版本有问题呢？',
      ),
      task: {
        text: both('Change the command of /web to “exit 1”.', '把 /web 的命令改为“exit 1”。'),
        hint: both('The command is a field of the same form.', '命令就在同一个表单里。'),
        event: userAction('updateApp', { 'app.cmd': 'exit 1' }),
        solution: { do: 'updateApp', framework: 'marathon', app: { id: '/web', cmd: 'exit 1' } },
      },
      notes: both(
        'There was no downtime. Now break it on purpose.',
        '服务没有中断：回看途中的健康状态。现在故意弄坏它。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_FAILED', 'client')),
      subjects: [CURRENT_ROW, highlight('track', '/web')],
      title: both('The new release fails', '新版本启动失败'),
      text: both(
        'Both new processes started, and exited with code 1. The track of {app} stays solid: the old instances keep serving, because no new one has become healthy.',
        '两个新进程都启动了，又都以退出码 1 结束。{app} 的轨道仍是实色：没有新实例变得健康，所以旧实例继续提供服务。',
      ),
      notes: both(
        'The safety net is the old release: it stays until a new instance is healthy.',
        '安全网是旧版本：新实例健康之前它一直保留。',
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
      moment: taskStateSeenBy('TASK_FAILED', 'client'),
      subjects: [highlight('track', '/web')],
      title: both('It fails again', '再次失败'),
      text: both(
        '{elapsed} later, the same release has failed again. That is longer than the backoff, because Marathon then needs a new offer, and asks for one at most every 5 seconds. This repeats until someone steps in.',
        '{elapsed}后，同一个版本再次失败。这比退避时间长，因为之后 Marathon 还需要新的邀约，而它最多每 5 秒请求一次。没有人干预的话，这会一直重复。',
      ),
      question: {
        text: both('Which of these ends the failures?', '哪种做法能让失败停止？'),
        answers: [
          {
            text: both('Reset the delay', '取消延迟'),
            explanation: both(
              'It fails again, only sooner. The delay was never the cause.',
              '它又失败了，只是失败得更早。问题不在延迟。',
            ),
            actions: [{ do: 'resetDelay', framework: 'marathon', app: '/web' }],
            moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_FAILED', 'client')),
            subjects: [highlight('track', '/web')],
          },
          {
            text: both('Force an update to the working command', '强制换回可用的命令'),
            correct: true,
            explanation: both(
              'Two healthy instances take over. The old ones keep serving until then, so there is no downtime.',
              '两个健康的实例接替上来。在此之前旧实例一直在提供服务，没有中断。',
            ),
            actions: [
              { do: 'updateApp', framework: 'marathon', force: true, app: { id: '/web', cmd: 'sleep infinity' } },
            ],
            moment: arrived('deployment_success'),
            subjects: [highlight('track', '/web')],
          },
        ],
      },
      notes: both(
        'Force a working command, and watch the delay disappear and the deployment finish.',
        '自由操作时强制更新为可用的命令：延迟消失，部署结束。',
      ),
    },
  ],
  review: [
    {
      text: both(
        'An app has two instances and default upgrade settings. How many run at most during an upgrade, and why?',
        '一个应用有两个实例，采用默认升级设置。升级期间最多有几个在运行？为什么？',
      ),
      explanation: both(
        'Four: all old ones stay until new ones are healthy, and as many new ones may run beside them.',
        '四个：旧实例全部保留到新实例健康为止，同时可以再运行同样多的新实例。',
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
