import { submitApp } from '../appActions.ts'
import type { Lesson } from '#model/lesson.ts'
import { arrived, both, sent, task, told } from './events.ts'

/** Health, a rolling upgrade, and backoff. Source: docs/reference/marathon.md#apps, #backoff. */
export const ROLLING_UPGRADES: Lesson = {
  id: 'rolling-upgrades',
  title: both('Upgrades, health and backoff', '升级、健康与退避'),
  question: both('How is an app replaced without a gap?', '怎样更换版本而不中断服务？'),
  summary: both(
    'How Marathon replaces what runs, and slows down what fails.',
    'Marathon 如何替换运行中的实例，又如何放慢失败者。',
  ),
  faces: [],
  view: { figure: 'overview', folded: { master: true, executor: true } },
  opensAt: arrived('POST /v2/apps'),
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
  steps: [
    {
      ...told(
        null,
        both('An app with two instances', '一个有两个实例的应用'),
        both(
          'The client submits an app with two instances and a health check. Marathon turns every change into a deployment: a plan that leads to the new state.',
          '客户端提交了一个有两个实例并带健康检查的应用。Marathon 把每次变更都变成一次部署，即通向新状态的执行计划。',
        ),
      ),
      depth: 2,
    },
    told(
      arrived('deployment_info'),
      both('A deployment begins.', '部署开始。'),
      both(
        'It has a plan, one step: scale the app from none to two. Until it ends, a second change of this app is refused unless forced.',
        '它有一个计划，只有一步：把应用从零扩到两个实例。在它结束之前，对该应用的其他变更会被拒绝，除非强制执行。',
      ),
    ),
    {
      ...told(
        task('TASK_RUNNING', 'scheduler'),
        both('Running is not healthy.', '运行中不等于健康。'),
        both(
          'The task runs, but its check has not succeeded yet, so the deployment does not count it.',
          '任务在运行，但它的健康检查还没有成功，所以部署不把它算作完成。',
        ),
      ),
      subject: { kind: 'app', id: '/web' },
    },
    {
      ...told(
        arrived('deployment_success'),
        both('Both are healthy', '两个实例都健康'),
        both(
          'Both health checks have passed, and the deployment is complete. Now roll out a new release without downtime.',
          '两个健康检查都已通过，部署完成。现在发布新版本，并且不能中断服务。',
        ),
      ),
      goal: {
        text: both('Update the app /web: set the variable RELEASE to 2.', '更新应用 /web：把变量 RELEASE 设为 2。'),
        hint: both(
          'That is a PUT to /v2/apps/web. Add "env": { "RELEASE": "2" } to its JSON.',
          '即对 /v2/apps/web 发 PUT 请求。在 JSON 中加上 "env": { "RELEASE": "2" }。',
        ),
        event: sent('200', { from: 'marathon' }),
        solution: { do: 'updateApp', framework: 'marathon', app: { id: '/web', env: { RELEASE: '2' } } },
      },
    },
    {
      ...told(
        task('TASK_RUNNING', 'scheduler'),
        both('Old and new side by side.', '新旧并存。'),
        both(
          'By default Marathon keeps all old instances until new ones are healthy, and may run twice as many meanwhile. That needs room: without it the upgrade would wait for ever.',
          '默认情况下，Marathon 会保留所有旧实例，直到新实例健康，期间最多可运行两倍的数量。这需要空间：没有空间，升级就会一直等下去。',
        ),
      ),
      subject: { kind: 'agent', id: 'agent-1' },
    },
    told(
      sent('KILL'),
      both('One in, one out.', '一个进，一个出。'),
      both(
        'A new instance is healthy, so an old one may go: Marathon asks the master to kill it.',
        '一个新实例健康了，于是一个旧实例可以退出：Marathon 请求管理节点终止它。',
      ),
    ),
    {
      ...told(
        arrived('deployment_success'),
        both('Upgraded.', '升级完成。'),
        both(
          'Both new instances are healthy, and the old ones are gone. What if the next release is broken?',
          '两个新实例都健康，旧实例已全部退出。如果下一个版本有问题呢？',
        ),
      ),
      goal: {
        text: both('Update /web to the command exit 1.', '把 /web 的命令更新为 exit 1。'),
        hint: both('The same form has the command.', '命令也在同一个表单中。'),
        event: sent('200', { from: 'marathon' }),
        solution: { do: 'updateApp', framework: 'marathon', app: { id: '/web', cmd: 'exit 1' } },
      },
    },
    told(
      task('TASK_FAILED', 'scheduler'),
      both('It fails at once.', '立即失败。'),
      both(
        'The new process exited with code 1. The old instances keep serving, because no new one has become healthy.',
        '新进程以退出码 1 结束。由于没有新实例变为健康，旧实例继续提供服务。',
      ),
    ),
    told(
      { type: 'timer', where: { name: 'backoff', what: 'armed' } },
      both('Marathon backs off', 'Marathon 开始退避'),
      both(
        'After a failure, Marathon waits one second before it launches again. Each further failure makes the delay 1.15 times as long, up to 300 seconds.',
        '失败之后，Marathon 会等一秒再重新启动实例。此后每失败一次，延迟就变为 1.15 倍，最长 300 秒。',
      ),
    ),
    told(
      arrived('ACCEPT'),
      both('The next attempt', '下一次尝试'),
      both(
        'The delay is over, and Marathon accepts an offer for the same broken release. This repeats until someone steps in. Free play: force an update with a working command, or cancel the deployment.',
        '延迟结束，Marathon 为同一个有问题的版本再次接受邀约。如果没有人干预，这会一直重复。自由操作：强制更新为可用的命令，或取消部署。',
      ),
    ),
  ],
}
