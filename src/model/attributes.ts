/** Mesos reads the value of an agent's attribute as a number if it looks like one, and otherwise as text. */
export function isScalarAttribute(value: string): boolean {
  return /^[+-]?(?:\d+\.?\d*|\.\d+)$/.test(value)
}
