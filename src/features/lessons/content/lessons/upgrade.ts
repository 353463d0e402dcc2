import { submitApp } from '#content/appActions.ts'
import { userAction } from './events.ts'
import { both, docker, highlight, host, lesson, prediction } from './parts.ts'

const HOSTS = [highlight('agent', 'agent-1'), highlight('agent', 'agent-2')]
const MARATHON = highlight('lane', 'marathon')

const HEALTH_CHECK = {
  protocol: 'MESOS_HTTP',
  path: '/',
  portIndex: 0,
  gracePeriodSeconds: 60,
  intervalSeconds: 2,
  timeoutSeconds: 1,
  maxConsecutiveFailures: 3,
}

/** Images are named after months, because a rollback gives an old image a new version number. */
const release = (month: string, changes = {}) =>
  ({
    do: 'updateApp',
    framework: 'marathon',
    app: { id: '/shop', container: docker(`shop:${month}`), ...changes },
  }) as const

/** A good release, a broken one, its rollback, and a full cluster. `figures.test.ts` checks its figures. */
export const UPGRADE = lesson({
  id: 'upgrade',
  title: both('Upgrade without downtime', '不停机升级'),
  subtitle: both('What if a release is broken, or the cluster full?', '新版本有缺陷，或者集群已满，怎么办？'),
  summary: both(
    'A good release, a broken one, a rollback, and an upgrade on a full cluster.',
    '一次顺利的发布、一次失败的发布、一次回滚，以及在已满的集群上升级。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson: upgrade without downtime', '课程：不停机升级'),
    seed: 0,
    agents: [host('agent-1', 4), host('agent-2', 4)],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      submitApp(3000, {
        id: '/shop',
        cpus: 2,
        mem: 2048,
        instances: 2,
        container: docker('shop:april'),
        healthChecks: [HEALTH_CHECK],
      }),
      { atMs: 30_000, ...release('may') },
      { atMs: 60_000, ...release('june', { cmd: 'exit 1' }) },
      { atMs: 80_000, do: 'cancelDeployment', framework: 'marathon', app: '/shop' },
      submitApp(110_000, { id: '/search', cmd: './serve', cpus: 2, mem: 2048, instances: 2 }),
    ],
  },
  view: { figure: 'flow' },
  parts: [
    {
      moment: { atMs: 28_000 },
      subjects: HOSTS,
      title: both('The shop must stay open', '网店不能停'),
      text: both(
        '/shop takes orders on 2 instances. If none is serving, customers buy elsewhere. You have a new image, shop:may.',
        '/shop 用 2 个实例接单。一旦没有实例提供服务，顾客就会去别家。你有一个新镜像 shop:may。',
      ),
      question: prediction({
        text: both('How does Marathon begin the upgrade?', 'Marathon 会怎样开始升级？'),
        answers: [
          both('It stops an old instance', '先停止一个旧实例'),
          both('It starts one new instance', '先启动一个新实例'),
          both('It starts two new instances', '先启动两个新实例'),
        ],
        correct: 2,
      }),
      button: both('Deploy shop:may', '部署 shop:may'),
      notes: both(
        'Let the room vote. Point out that half of the cluster is free: that will matter later.',
        '请大家表决。提醒大家集群有一半是空闲的，这一点稍后很重要。',
      ),
    },
    {
      moment: { atMs: 39_000 },
      subjects: HOSTS,
      progress: both('Marathon starts the new version', 'Marathon 启动新版本'),
      title: both('Running is not yet healthy', '运行中还不等于健康'),
      text: both(
        'Two started, since maximumOverCapacity allows 100% extra by default. The old ones serve until the new ones pass their health check, and any readiness check.',
        'maximumOverCapacity 默认允许多出 100% 的实例，所以启动了两个。新实例通过健康检查和就绪检查（如果有）之前，旧实例继续提供服务。',
      ),
      notes: both(
        'Without a health check, Marathon would stop the old instances now, while the new ones are still warming up. /shop has no readiness check; the last part explains it.',
        '如果没有健康检查，Marathon 现在就会停止旧实例，而新实例还在预热。/shop 没有就绪检查，本课最后会介绍它。',
      ),
    },
    {
      moment: { atMs: 55_000 },
      subject: MARATHON,
      progress: both('The new instances warm up', '新实例正在预热'),
      title: both('Only now do the old ones stop', '旧实例现在才停止'),
      text: both(
        'Marathon killed one old instance for each healthy new one. DC/OS gives a Docker container 20 seconds to shut down, and plain Mesos 5.',
        '每有一个新实例变得健康，Marathon 就终止一个旧实例。DC/OS 给 Docker 容器 20 秒退出，原生 Mesos 给 5 秒。',
      ),
      question: prediction({
        text: both('shop:june crashes as it starts. What happens?', 'shop:june 一启动就崩溃。部署它会怎样？'),
        answers: [
          both('Marathon retries for ever', 'Marathon 会一直重试'),
          both('Marathon rolls back by itself', 'Marathon 会自动回滚'),
          both('The shop goes down', '网店会中断'),
        ],
        correct: 0,
      }),
      button: both('Deploy shop:june', '部署 shop:june'),
      notes: both(
        'At least 2 instances were serving all the time. Let the room vote: many expect an automatic rollback.',
        '全程至少有 2 个实例在提供服务。请大家表决：很多人以为会自动回滚。',
      ),
    },
    {
      moment: { atMs: 78_000 },
      subject: MARATHON,
      progress: both('shop:june keeps crashing', 'shop:june 不断崩溃'),
      title: both('Marathon never gives up', 'Marathon 从不放弃'),
      text: both(
        'No new instance became healthy, so the old ones keep serving. After each crash, Marathon waits longer before the next launch: “launch delayed”. Rolling back is your job.',
        '没有新实例变得健康，所以旧实例继续提供服务。每崩溃一次，Marathon 下次启动前就等得更久：“启动被推迟”。回滚要由你来做。',
      ),
      button: both('Roll back', '回滚'),
      notes: both(
        'This delay is the backoff. It is one more reason why an app can wait while CPUs are free.',
        '这段延迟叫作退避。CPU 空闲而应用仍在等待，这又是一个原因。',
      ),
    },
    {
      moment: { atMs: 107_000 },
      subjects: HOSTS,
      progress: both('Marathon rolls back', 'Marathon 正在回滚'),
      title: both('A rollback is another upgrade', '回滚也是一次升级'),
      text: both(
        'Marathon deployed shop:may again, as version 4, in the same safe way. Now a colleague needs the free CPUs for /search.',
        'Marathon 用同样安全的方式重新部署了 shop:may，作为版本 4。现在同事要用空闲的 CPU 运行 /search。',
      ),
      button: both('Submit /search', '提交 /search'),
      notes: both(
        'GET /v2/deployments lists an unfinished upgrade. DELETE on that deployment rolls it back.',
        'GET /v2/deployments 会列出未完成的升级。对该部署发送 DELETE 即可回滚。',
      ),
    },
    {
      moment: { atMs: 116_000 },
      subjects: HOSTS,
      progress: both('/search starts', '/search 正在启动'),
      title: both('The cluster is full', '集群已满'),
      text: both(
        'All {totalCpus} CPUs are in use. Your next image, shop:july, fixes the crash.',
        '{totalCpus} 个 CPU 全部用完了。你的下一个镜像 shop:july 修复了崩溃问题。',
      ),
      question: prediction({
        text: both('You deploy shop:july. What happens?', '你部署 shop:july。会怎样？'),
        answers: [
          both('It replaces one instance at a time', '每次替换一个实例'),
          both('The upgrade waits for ever', '升级会一直等待'),
          both('/search is stopped for it', '/search 被停止，腾出资源'),
        ],
        correct: 1,
        experiment: { actions: [release('july')], moment: { afterMs: 30_000 }, subjects: [MARATHON] },
        explanation: both(
          'No old instance stops before a new one is healthy, and no new one has CPUs to start.',
          '新实例健康之前，旧实例不会停止；而新实例没有 CPU，无法启动。',
        ),
      }),
      notes: both(
        'Marathon reports no error, and the shop stays open, so a stuck upgrade is easy to miss. Next returns to the time before it.',
        'Marathon 不会报错，网店也照常营业，所以卡住的升级很容易被忽略。点击“下一步”会回到升级之前。',
      ),
    },
    {
      moment: { atMs: 118_000 },
      subject: MARATHON,
      title: both('Let an old instance stop first', '让一个旧实例先停止'),
      text: both(
        'Suppose that you have not deployed shop:july yet. minimumHealthCapacity is the fraction of instances that must stay healthy, by default 1.',
        '假设你还没有部署 shop:july。minimumHealthCapacity 是必须保持健康的实例比例，默认值为 1。',
      ),
      task: {
        text: both(
          'Edit /shop: set the image to shop:july, and the minimum health capacity to 0.5.',
          '编辑 /shop：把镜像改为 shop:july，把最小健康容量设为 0.5。',
        ),
        event: userAction('updateApp', {
          'app.container.docker.image': 'shop:july',
          'app.upgradeStrategy.minimumHealthCapacity': 0.5,
        }),
        solution: release('july', { upgradeStrategy: { minimumHealthCapacity: 0.5, maximumOverCapacity: 1 } }),
      },
      notes: both(
        'Ask what 0 would do: Marathon would stop both old instances at once, and the shop would be down.',
        '提问：设为 0 会怎样？Marathon 会同时停止两个旧实例，网店就会中断。',
      ),
    },
    {
      moment: { afterMs: 12_000 },
      subjects: [MARATHON, highlight('agent', 'agent-1')],
      progress: both('Marathon stops an old instance', 'Marathon 停止一个旧实例'),
      title: both('The price: half the capacity', '代价：容量减半'),
      text: both(
        'An old instance stopped, and a new one got its CPUs. Until that is healthy, only 1 instance is serving.',
        '一个旧实例停止了，它的 CPU 给了新实例。在新实例健康之前，只有 1 个实例在提供服务。',
      ),
      notes: both('Ask whether one instance could carry the load.', '提问：一个实例扛得住全部流量吗？'),
    },
    {
      moment: { afterMs: 30_000 },
      subjects: HOSTS,
      progress: both('Marathon replaces the other instance', 'Marathon 替换另一个实例'),
      title: both('The shop never closed', '网店一刻也没有停'),
      text: both(
        'Both instances are running shop:july. If an app warms up slowly, add a readiness check: a deployment then also waits until a URL of the app reports ready.',
        '现在两个实例运行的都是 shop:july。如果应用预热较慢，可以加上就绪检查：部署还会等到应用的某个 URL 报告已就绪。',
      ),
      notes: both(
        'An upgrade needs either spare capacity or a time with fewer serving instances. A failing health check kills a task; a failing readiness check only holds up the deployment.',
        '升级要么需要空闲容量，要么要接受一段时间内提供服务的实例变少。健康检查失败会终止任务；就绪检查失败只会让部署一直等待。',
      ),
    },
  ],
  takeaways: [
    both(
      'An upgrade waits for healthy instances, so it needs spare capacity.',
      '升级要等新实例健康，所以需要空闲容量。',
    ),
    both(
      'Marathon retries a broken release until you roll it back.',
      '版本有缺陷时，Marathon 会一直重试，直到你回滚。',
    ),
    both(
      'At work: on a full cluster, set minimumHealthCapacity to 0.5 if the app has two or more instances.',
      '工作中：集群已满时，如果应用至少有两个实例，把 minimumHealthCapacity 设为 0.5。',
    ),
  ],
  next: { setting: 'minimumHealthCapacity' },
  review: [
    {
      text: both('By default, when does Marathon stop an old instance?', '默认情况下，Marathon 什么时候停止旧实例？'),
      explanation: both('When a new one has passed its health check.', '在一个新实例通过健康检查之后。'),
    },
    {
      text: both(
        'A new release crashes as it starts. What do customers notice, and what must you do?',
        '新版本一启动就崩溃。顾客会察觉到什么？你需要做什么？',
      ),
      explanation: both(
        'They notice nothing, because the old instances keep serving. You must roll back, or deploy a fix with force.',
        '顾客察觉不到，因为旧实例仍在提供服务。你需要回滚，或者用 force 部署修复后的版本。',
      ),
    },
    {
      text: both('How can you upgrade on a full cluster, and at what price?', '怎样在已满的集群上升级？代价是什么？'),
      explanation: both(
        'Lower minimumHealthCapacity, so that old instances stop first. Fewer instances serve during the upgrade.',
        '调低 minimumHealthCapacity，让旧实例先停止。升级期间提供服务的实例会变少。',
      ),
    },
  ],
})
