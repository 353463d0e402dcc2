/** Compiles the exit, transition and entry actions of one transition to a list of instructions, and performs them. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { ActionArgs, compileAction, type Op } from './actions.ts'
import type { ChartEffect, ChartEvent } from './stepper.ts'
import { type Entries, selfAndAncestors, isRootFinal } from './topology.ts'

/** The instructions of one transition taken from one leaf, in XState's order. */
export interface Program {
  readonly ops: readonly Op[]
  /** Effects of the transition if they are constant and the context is unchanged, else null. Shared by all steps. */
  readonly constantEffects: readonly ChartEffect[] | null
}

/** State of a running macrostep. */
export interface Macrostep {
  context: object
  readonly effects: ChartEffect[]
  readonly queue: ChartEvent[]
}

export interface Plan {
  readonly exits: readonly AnyStateNode[]
  readonly actions: readonly unknown[]
  readonly entries: Entries
  /** The leaf that is active afterwards. */
  readonly leaf: AnyStateNode
}

export function compileProgram(machine: AnyStateMachine, plan: Plan, where: string): Program {
  const compiled = (actions: readonly unknown[], at: string) =>
    actions.map((action) => compileAction(machine, action, at))
  const exit = (node: AnyStateNode) => compiled(node.exit, `at the exit of '${node.id}'`)
  const ops = [...plan.exits.flatMap(exit), ...compiled(plan.actions, where)]
  for (const node of plan.entries.nodes) {
    ops.push(...compiled(node.entry, `at the entry of '${node.id}'`))
    if (plan.entries.byDefault.has(node)) ops.push(...compiled(node.initial.actions, `at the initial of '${node.id}'`))
    if (node.type === 'final' && node.parent !== undefined) ops.push({ kind: 'queue', event: doneEvent(node.parent) })
  }
  // When a top-level final state is entered, the exit actions of the active states run at once.
  const over = isRootFinal(plan.leaf)
  if (over && plan.entries.nodes.includes(plan.leaf)) ops.push(...selfAndAncestors(plan.leaf).flatMap(exit))
  // Events that are queued there are never taken.
  return { ops, constantEffects: fixedEffects(over ? ops.filter(({ kind }) => kind !== 'queue') : ops) }
}

function doneEvent(parent: AnyStateNode): ChartEvent {
  const event = { type: `xstate.done.state.${parent.id}`, output: undefined }
  return Object.freeze(event)
}

const NOTHING: readonly ChartEffect[] = Object.freeze([])

function fixedEffects(ops: readonly Op[]): readonly ChartEffect[] | null {
  if (ops.length === 0) return NOTHING
  const effects = ops.flatMap((op) => (op.kind === 'effect' ? [op.effect] : []))
  return effects.length === ops.length ? Object.freeze(effects) : null
}

/** Runs the instructions. Params and assigners get the context that the previous instructions left. */
export function runProgram(program: Program, run: Macrostep, event: ChartEvent): void {
  for (const op of program.ops) {
    switch (op.kind) {
      case 'effect':
        run.effects.push(op.effect)
        break
      case 'custom':
        run.effects.push({ type: op.type, params: op.params({ context: run.context, event }) })
        break
      case 'assign': {
        const args = new ActionArgs(run.context, event)
        run.context = { ...run.context, ...op.assign(args, op.params === null ? undefined : op.params(args)) }
        break
      }
      case 'queue':
        run.queue.push(op.event)
        break
      default:
        performDynamic(op, run, event)
    }
  }
}

function performDynamic(op: Extract<Op, { kind: 'raise' | 'cancel' }>, run: Macrostep, event: ChartEvent): void {
  const args = new ActionArgs(run.context, event)
  const params = op.params === null ? undefined : op.params(args)
  if (op.kind === 'cancel') {
    run.effects.push({ type: 'chart.cancel', timer: op.timer(args, params) })
    return
  }
  const raised = op.event(args, params)
  const delayMs = op.delay === null ? undefined : op.delay(args, params)
  if (typeof delayMs === 'number')
    run.effects.push({ type: 'chart.arm', timer: op.timer as string, delayMs, event: raised })
  else run.queue.push(raised)
}
