/** Creates the command that submits an app or a pod of the scenario to a real Marathon. */
import { podOfAction } from '#model/marathon/podDocument.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'

/** Quotes a text as one word for a POSIX shell. */
export function shellWord(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`
}

/** Address of Marathon in the DNS of DC/OS. */
const MARATHON = 'http://marathon.mesos:8080'

/**
 * Quotes a text as one argument for the Windows command prompt. The program reads `\\"` as a quote; the prompt itself
 * sees no quotes, since every special character is escaped with `^`.
 */
export function windowsWord(text: string): string {
  const word = `"${text.replace(/(\\*)"/g, '$1$1\\"').replace(/(\\+)$/, '$1$1')}"`
  return word.replace(/[()%!^"<>&|]/g, '^$&')
}

/** `command` is for a POSIX shell (Linux, macOS, WSL); `windows` is for the Windows command prompt, on one line. */
function commandsOf(method: string, path: string, document: unknown) {
  const words = (quoted: (text: string) => string, indent: number): string => {
    const body = quoted(JSON.stringify(document, null, indent))
    return `curl -X ${method} -H ${quoted('Content-Type: application/json')} ${quoted(MARATHON + path)} -d ${body}`
  }
  return { command: words(shellWord, 2), windows: words(windowsWord, 0) }
}

/** Commands for all actions that submit or change an app or a pod, in the document's order. */
export function sharedApps(scenario: ScenarioDocument) {
  return (scenario.actions ?? []).flatMap((action) => {
    const pod = podOfAction(action)
    if (pod && action.do === 'request') {
      const query = new URLSearchParams(action.query ?? {}).toString()
      const id = typeof pod['id'] === 'string' ? pod['id'] : ''
      return [{ id, ...commandsOf(action.method, action.path + (query && `?${query}`), pod) }]
    }
    if (action.do !== 'submitApp' && action.do !== 'updateApp') return []
    const { app } = action
    const flags = [action.force && 'force=true', action['replace'] && 'partialUpdate=false'].filter(Boolean)
    const query = flags.length > 0 ? `?${flags.join('&')}` : ''
    const id = typeof app['id'] === 'string' ? app['id'] : ''
    if (action.do === 'submitApp') return [{ id, ...commandsOf('POST', `/v2/apps${query}`, app) }]
    const path = id.split('/').map(encodeURIComponent).join('/')
    return [{ id, ...commandsOf('PUT', `/v2/apps${path.startsWith('/') ? path : `/${path}`}${query}`, app) }]
  })
}
