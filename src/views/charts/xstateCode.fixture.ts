import * as xstate from 'xstate'

/** Runs copied code with nothing in scope but the names that it imports from `xstate`. */
export function machineFromCode(code: string): xstate.AnyStateMachine {
  const body = code.replace(/^import (\{.*\}) from 'xstate'$/m, 'const $1 = xstate').replace(/^export /m, '')
  return new Function('xstate', `'use strict'\n${body}\nreturn machine`)(xstate)
}
