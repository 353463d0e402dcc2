/** Plants faults into the model: one effect of a definition is replaced, everything else is the shipped cluster. */
import { CLUSTER } from '#sim/components/index.ts'
import type { Api, ClusterDefinition, Definition, SimEvent } from '#sim/kernel/definition.ts'

type AnyEffect = (api: Api<never>, event: SimEvent, params: unknown) => void

/**
 * Replaces an effect. `change` gets the shipped effect. Throws if there is no effect with that name, because a fault
 * without effect would prove nothing.
 */
export function planted(kind: string, effect: string, change: (shipped: AnyEffect) => AnyEffect): ClusterDefinition {
  const definition = CLUSTER.definitions.get(kind)
  const shipped = definition?.effects[effect] as AnyEffect | undefined
  if (!definition || !shipped) throw new Error(`${kind} has no effect '${effect}'`)
  const changed = { ...definition, effects: { ...definition.effects, [effect]: change(shipped) } } as Definition
  return { ...CLUSTER, definitions: new Map([...CLUSTER.definitions, [kind, changed]]) }
}

export const forgotten = (): AnyEffect => () => undefined

/** Changes the body of the event. */
export function withBody(change: (body: Record<string, unknown>) => Record<string, unknown>) {
  return (shipped: AnyEffect): AnyEffect =>
    (api, event, params) =>
      shipped(api, { ...event, body: change(event.body as Record<string, unknown>) }, params)
}

/** Changes how messages are sent: `sent` is called with the real function in its place. */
export function withSend(
  sent: (really: () => void, name: string, data: Record<string, number>) => void,
): (shipped: AnyEffect) => AnyEffect {
  return (shipped) => (api, event, params) => {
    const send = (to: string, name: string, body: unknown): void =>
      sent(() => api.send(to, name, body), name, api.data as Record<string, number>)
    const wrapped = new Proxy(api, {
      get: (target, key) => {
        if (key === 'send') return send
        const value: unknown = Reflect.get(target, key, target)
        return typeof value === 'function' ? (value.bind(target) as unknown) : value
      },
    })
    shipped(wrapped, event, params)
  }
}
