export type Question = {
  title: string
  /** What the action does and does not do. */
  effect: string
  /** The affected items, one per line. */
  facts?: string[]
  /** The label of the confirm button. */
  act: string
  danger?: boolean
  /** The action is not possible, and `effect` says why. */
  refused?: boolean
  /** Text that the user must type to enable the action. */
  typed?: string
}
