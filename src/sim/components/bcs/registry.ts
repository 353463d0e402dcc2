/** The HTTP server from which BCS' daemons get packages and their md5. Source: docs/reference/bcs.md#packages. */
import type { SentBy } from '#model/messages/channels.ts'
import { hashText } from '#base/rng.ts'
import type { Api, Definition, Effects } from '../../kernel/definition.ts'
import { receiver } from '../../kernel/handlers.ts'
import { setupMachine, defineComponent } from '../define.ts'

/** A fake md5 made of four 32-bit hashes of the path, because simulated packages have no contents. */
export function md5Of(path: string): string {
  return [0, 1, 2, 3].map((part) => hashText(`${part} ${path}`).toString(16).padStart(8, '0')).join('')
}

export const registryMachine = setupMachine<typeof EFFECTS>().createMachine({
  id: 'registry',
  initial: 'serving',
  states: {
    serving: {
      on: {
        'GET /api/storage{path}': { actions: 'answerMetadata' },
        'GET {path}': { actions: 'startTransferTimer' },
        transfer: { actions: 'answerPackage' },
      },
    },
  },
})

type RegistryApi = Api<object, SentBy['registry']>

const on = receiver<RegistryApi, 'registry'>()

const EFFECTS = {
  answerMetadata: on('GET /api/storage{path}', (api, { from = '', body: { process, path } }) => {
    api.send(from, '200', { process, of: 'metadata', md5: md5Of(path) })
  }),
  startTransferTimer: on('GET {path}', (api, { from, body: { process, path, downloadMs } }) => {
    api.startTimer(`transfer ${process}`, downloadMs, { type: 'transfer', to: from, process, path })
  }),
  answerPackage: (api, event) => {
    const { to, process, path } = event as unknown as { to: string; process: string; path: string } // -- set just above
    api.send(to, '200', { process, of: 'package', md5: md5Of(path) })
  },
} satisfies Effects<RegistryApi>

export const REGISTRY: Definition = defineComponent<RegistryApi>({
  kind: 'registry',
  machine: registryMachine,
  data: () => ({}),
  effects: EFFECTS,
})
