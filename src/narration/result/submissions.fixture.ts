import { randomLcg } from 'd3'
import { submit } from './result.fixture.ts'

const framework = 'marathon'
const resources = 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]'
const docker = (image: string) => ({ cmd: undefined, container: { type: 'DOCKER', docker: { image } } })

function diceOf(seed: number) {
  // Neighbouring seeds of a linear generator begin alike.
  const random = randomLcg((Math.imul(seed, 2654435761) >>> 0) / 2 ** 32)
  const int = (least: number, most: number): number => least + Math.floor(random() * (most - least + 1))
  const pick = <T>(list: readonly T[]): T => list[int(0, list.length - 1)] as T
  return { int, pick }
}

const plain = (value) => JSON.parse(JSON.stringify(value))

/** The same two or three submissions of apps or a group at one moment, in every order. */
export function submissionOrders(seed: number) {
  const { int, pick } = diceOf(seed)
  const kinds = [{}, {}, {}, docker('nginx'), { cmd: 'exit 1' }, { cpus: 64 }, { cpus: -1 }, { instances: 0 }]
  const group = () => ({ id: '/g', apps: ['/g/x', '/g/y'].map((id) => submit(id, pick(kinds.slice(0, -2))).app) })
  const apps = ['/a', '/b', '/c'].slice(0, int(2, 3)).map((id) => submit(id, pick(kinds)))
  const requests = seed % 3 === 0 ? [...apps.slice(0, 1), { do: 'submitGroup', framework, group: group() }] : apps
  const actions = requests.map((request) => ({ atMs: 5000, ...request }))
  const orders = (list) =>
    list.length < 2
      ? [list]
      : list.flatMap((one) => orders(list.filter((x) => x !== one)).map((rest) => [one, ...rest]))
  const cluster = { agents: [{ id: 'agent', count: 3, resources }], frameworks: [{ id: framework, kind: 'marathon' }] }
  return orders(actions).map((order) => plain({ version: 1, seed, ...cluster, actions: order }))
}
