/** Small lessons for the tests of their redaction. */
import type { Lesson } from '#model/lesson/document.ts'

export const submit = (app: object) => ({ do: 'submitApp', framework: 'marathon', app })

export function lessonOf(actions: readonly object[], ...parts: readonly object[]): Lesson {
  const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }]
  const scenario = { version: 1, agents, frameworks: [{ id: 'marathon', kind: 'marathon' }], actions }
  return { version: 1, kind: 'lesson', title: 'Mine', scenario, parts } as unknown as Lesson
}
