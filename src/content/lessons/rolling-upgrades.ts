import { submitApp } from '../appActions.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { arrived, both, sent, task } from './events.ts'

/** Health, a rolling upgrade, and backoff. Source: docs/reference/marathon.md#apps, #backoff. */
export const ROLLING_UPGRADES: Lesson = {
  version: 1,
  kind: 'lesson',
  id: 'rolling-upgrades',
  title: both('Upgrades, health and backoff', '升级、健康与退避'),
  subtitle: both('How is an app replaced without a gap?', '怎样更换版本而不中断服务？'),
  summary: both(
    'How Marathon replaces what runs, and slows down what fails.',
    'Marathon 如何替换运行中的实例，又如何放慢失败者。',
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
  view: { figure: 'overview', folded: { master: true, executor: true } },
  parts: [
    {
      moment: arrived('POST /v2/apps'),
      view: { depth: 2 },
      title: both('An app with two instances', '一个有两个实例的应用'),
      text: both(
        'The client submits an app with two instances and a health check. Marathon turns every change into a deployment: a plan that leads to the new state.',
        '客户端提交了一个有两个实例并带健康检查的应用。Marathon 把每次变更都变成一次部署，即通向新状态的执行计划。',
      ),
      notes: both(
        'An app document says what should be, not what to do. The deployment is the way there.',
        '应用文档描述应有的状态，而不是要做的事。部署是通往它的路。',
      ),
    },
    {
      moment: arrived('deployment_info'),
      title: both('A deployment begins.', '部署开始。'),
      text: both(
        'It has a plan, one step: scale the app from none to two. Until it ends, a second change of this app is refused unless forced.',
        '它有一个计划，只有一步：把应用从零扩到两个实例。在它结束之前，对该应用的其他变更会被拒绝，除非强制执行。',
      ),
      notes: both(
        'Ask what a second change would get now: 409, the app is locked by one or more deployments.',
        '提问：此时再改会怎样？409，应用正被部署锁定。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler'),
      subject: { kind: 'app', id: '/web' },
      title: both('Running is not healthy.', '运行中不等于健康。'),
      text: both(
        'The task runs, but its check has not succeeded yet, so the deployment does not count it.',
        '任务在运行，但它的健康检查还没有成功，所以部署不把它算作完成。',
      ),
      notes: both(
        'Running is what Mesos knows, healthy what Marathon asks for. Keep them apart.',
        '运行中是 Mesos 知道的，健康是 Marathon 要求的。不要混淆。',
      ),
    },
    {
      moment: arrived('deployment_success'),
      title: both('Both are healthy', '两个实例都健康'),
      text: both(
        'Both health checks have passed, and the deployment is complete. Now roll out a new release without downtime.',
        '两个健康检查都已通过，部署完成。现在发布新版本，并且不能中断服务。',
      ),
      task: {
        text: both('Update the app /web: set the variable RELEASE to 2.', '更新应用 /web：把变量 RELEASE 设为 2。'),
        hint: both(
          'That is a PUT to /v2/apps/web. Add "env": { "RELEASE": "2" } to its JSON.',
          '即对 /v2/apps/web 发 PUT 请求。在 JSON 中加上 "env": { "RELEASE": "2" }。',
        ),
        event: sent('200', { from: 'marathon' }),
        solution: { do: 'updateApp', framework: 'marathon', app: { id: '/web', env: { RELEASE: '2' } } },
      },
      notes: both(
        'Before the update, ask how many instances will run at most.',
        '更新之前先问：最多会有几个实例在运行？',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler'),
      subject: { kind: 'agent', id: 'agent-1' },
      title: both('Old and new side by side.', '新旧并存。'),
      text: both(
        'By default Marathon keeps all old instances until new ones are healthy, and may run twice as many meanwhile. That needs room: without it the upgrade would wait for ever.',
        '默认情况下，Marathon 会保留所有旧实例，直到新实例健康，期间最多可运行两倍的数量。这需要空间：没有空间，升级就会一直等下去。',
      ),
      notes: both(
        'Four at the most. On a full cluster this is where an upgrade waits for ever: minimumHealthCapacity.',
        '最多四个。在满载的集群上，升级会在这里一直等待：minimumHealthCapacity。',
      ),
    },
    {
      moment: sent('KILL'),
      title: both('One in, one out.', '一个进，一个出。'),
      text: both(
        'A new instance is healthy, so an old one may go: Marathon asks the master to kill it.',
        '一个新实例健康了，于是一个旧实例可以退出：Marathon 请求管理节点终止它。',
      ),
      notes: both(
        'The kill goes through the master, like everything else, and the old task has its grace period.',
        '终止命令和其他一切一样经过管理节点，旧任务也有宽限期。',
      ),
    },
    {
      moment: arrived('deployment_success'),
      title: both('Upgraded.', '升级完成。'),
      text: both(
        'Both new instances are healthy, and the old ones are gone. What if the next release is broken?',
        '两个新实例都健康，旧实例已全部退出。如果下一个版本有问题呢？',
      ),
      task: {
        text: both('Update /web to the command exit 1.', '把 /web 的命令更新为 exit 1。'),
        hint: both('The same form has the command.', '命令也在同一个表单中。'),
        event: sent('200', { from: 'marathon' }),
        solution: { do: 'updateApp', framework: 'marathon', app: { id: '/web', cmd: 'exit 1' } },
      },
      notes: both(
        'Nobody was unserved: show both health states on the way. Now break it on purpose.',
        '服务没有中断：回看途中的健康状态。现在故意弄坏它。',
      ),
    },
    {
      moment: task('TASK_FAILED', 'scheduler'),
      title: both('It fails at once.', '立即失败。'),
      text: both(
        'The new process exited with code 1. The old instances keep serving, because no new one has become healthy.',
        '新进程以退出码 1 结束。由于没有新实例变为健康，旧实例继续提供服务。',
      ),
      notes: both(
        'The safety net is the old release: it stays until a new instance is healthy.',
        '安全网是旧版本：新实例健康之前它一直保留。',
      ),
    },
    {
      moment: { type: 'timer', where: { name: 'backoff', what: 'armed' } },
      title: both('Marathon backs off', 'Marathon 开始退避'),
      text: both(
        'After a failure, Marathon waits one second before it launches again. Each further failure makes the delay 1.15 times as long, up to 300 seconds.',
        '失败之后，Marathon 会等一秒再重新启动实例。此后每失败一次，延迟就变为 1.15 倍，最长 300 秒。',
      ),
      notes: both(
        'One second, then times 1.15. Ask after how many failures it reaches a minute: about thirty.',
        '先是一秒，之后每次乘 1.15。提问：失败多少次后达到一分钟？大约三十次。',
      ),
    },
    {
      moment: arrived('ACCEPT'),
      title: both('The next attempt', '下一次尝试'),
      text: both(
        'The delay is over, and Marathon accepts an offer for the same broken release. This repeats until someone steps in. Free play: force an update with a working command, or cancel the deployment.',
        '延迟结束，Marathon 为同一个有问题的版本再次接受邀约。如果没有人干预，这会一直重复。自由操作：强制更新为可用的命令，或取消部署。',
      ),
      question: {
        text: both('The new version fails again and again. What do you do?', '新版本一再失败。你怎么做？'),
        answers: [
          {
            text: both('Reset the delay', '取消延迟'),
            explanation: both(
              'It fails again, only sooner. The delay was never the cause.',
              '它又失败了，只是更早。延迟从来不是原因。',
            ),
            actions: [{ do: 'resetDelay', framework: 'marathon', app: '/web' }],
            moment: task('TASK_FAILED', 'scheduler'),
          },
          {
            text: both('Force the command that worked', '强制换回可用的命令'),
            explanation: both(
              'Two healthy instances have taken over. Until then the old ones served: nobody noticed.',
              '两个健康的实例已经接手。在此之前旧实例一直在服务，没有人察觉。',
            ),
            actions: [
              { do: 'updateApp', framework: 'marathon', force: true, app: { id: '/web', cmd: 'sleep infinity' } },
            ],
            moment: arrived('deployment_success'),
          },
        ],
      },
      notes: both(
        'In free play force a working command: watch the delay vanish and the deployment end.',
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
        'The task says TASK_RUNNING, and the deployment still waits. For what?',
        '任务已是 TASK_RUNNING，部署仍在等待。等什么？',
      ),
      explanation: both(
        'For its health check to succeed: running is not healthy.',
        '等健康检查通过：运行中不等于健康。',
      ),
    },
    {
      text: both(
        'A task fails again and again. How long are the first three delays before its next launch?',
        '任务反复失败。前三次重新启动之前的延迟各是多长？',
      ),
      explanation: both(
        '1 s, 1.15 s and about 1.32 s; each is 1.15 times the one before, up to 300 s.',
        '1 秒、1.15 秒、约 1.32 秒；每次为上一次的 1.15 倍，最长 300 秒。',
      ),
    },
  ],
}
