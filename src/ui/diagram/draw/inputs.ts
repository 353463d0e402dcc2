/** The values from which a node was drawn last. Most nodes stay the same while a run plays, and need no new paths. */
export class Inputs {
  private last: readonly unknown[] = []

  /** Whether the values equal those of the last call. */
  areSame(...values: readonly unknown[]): boolean {
    const { last } = this
    if (values.length === last.length && values.every((value, i) => value === last[i])) return true
    this.last = values
    return false
  }
}
