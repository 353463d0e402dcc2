/** Types that check an allowlist (a tree of redaction rules, see `rules.ts`) against the type of its document. */
import type { Rule, RuleSelector, TextRule } from './rules.ts'

/** It can name only keys that `T` has: for `{ ports: { name: string }[] }`, it may be `{ ports: [{ name: KEEP }] }`. */
export type Allowlist<T> = TextRule | RuleSelector | (T extends object ? NestedRules<T> : never)

type NestedRules<T> = T extends readonly (infer Item)[]
  ? readonly [Allowlist<Item>]
  : { readonly [K in keyof T as TypedKey<T, K>]?: Allowlist<T[K]> }

/** The key, unless its value is `unknown`, as in an index signature that would allow any misspelt key. */
type TypedKey<T, K extends keyof T> = unknown extends T[K] ? never : K

/** Like `Allowlist`, but every key of `T` that holds text needs a rule, so that a new field is not replaced unnoticed. */
export type CompleteAllowlist<T> = {
  readonly [K in keyof T as true extends HasText<T[K]> ? K : never]-?: Allowlist<T[K]>
}

/** `true` if `T` has a string at any depth, else `never`. */
type HasText<T> = T extends string ? true : T extends object ? HasText<MembersOf<T>> : never
type MembersOf<T> = T extends readonly (infer Item)[] ? Item : T[keyof T]

/** Lets an allowlist use a rule whose keys are not checked against a type, such as that for an embedded document. */
export function untyped(rule: Rule): RuleSelector {
  return () => rule
}
