// oxlint-disable no-unused-private-class-members -- the rule misses reads on other nodes than `this`
/** A prefix tree (trie) over character codes. Most nodes have one child, so children are a linked list, not a map. */
export class PrefixTree<Value> {
  /** The values of the texts that end at this node. */
  values: readonly Value[] | null = null
  private code = 0
  private firstChild: PrefixTree<Value> | null = null
  private nextSibling: PrefixTree<Value> | null = null

  child(code: number): PrefixTree<Value> | null {
    let node = this.firstChild
    while (node && node.code !== code) node = node.nextSibling
    return node
  }

  add([code, ...rest]: readonly number[], value: Value): void {
    if (code === undefined) this.values = [...new Set(this.values).add(value)]
    else (this.child(code) ?? this.addChild(code)).add(rest, value)
  }

  private addChild(code: number): PrefixTree<Value> {
    const child = new PrefixTree<Value>()
    child.code = code
    child.nextSibling = this.firstChild
    this.firstChild = child
    return child
  }
}
