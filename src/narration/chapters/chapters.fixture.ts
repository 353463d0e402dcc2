/** Small Marathon clusters, and their chapters. */
import { overviewOfRun } from './overview.fixture.ts'

export const submit = (atMs, app) => ({
  atMs,
  do: 'submitApp',
  framework: 'marathon',
  app: { cmd: 'sleep 1000', ...app },
})
export const act = (atMs, name, keys) => ({ atMs, do: name, framework: 'marathon', ...keys })

export function cluster(actions, untilMs = 70_000) {
  const agents = [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }]
  return { version: 1, title: 'test', agents, frameworks: [{ id: 'marathon', kind: 'marathon' }], actions, untilMs }
}

export function read(document, lang) {
  const run = overviewOfRun(typeof document === 'string' ? document : JSON.parse(JSON.stringify(document)), lang)
  const of = (subject) => run.chapters.filter((chapter) => chapter.subject === subject)
  const body = ({ id }, cursor = run.end) => run.overview.bodyAt(id, cursor)
  const settled = ({ id }) => run.overview.chaptersAt(run.overview.settledAt(id)).find((chapter) => chapter.id === id)
  return { ...run, of, body, settled }
}
