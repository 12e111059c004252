/** Moves the focus between the buttons of a grid with the arrow keys, Home and End, based on their rendered positions. */
export function moveByArrows(event: KeyboardEvent, selector: string): void {
  const cells = [...(event.currentTarget as Element).querySelectorAll<HTMLElement>(selector)]
  const at = cells.indexOf(event.target as HTMLElement)
  const here = cells[at]?.getBoundingClientRect()
  if (!here) return
  const isInColumn = (cell: HTMLElement): boolean => Math.abs(cell.getBoundingClientRect().left - here.left) < here.width / 2
  const targets: Record<string, HTMLElement | undefined> = {
    ArrowLeft: cells[at - 1],
    ArrowRight: cells[at + 1],
    ArrowUp: cells.slice(0, at).findLast(isInColumn),
    ArrowDown: cells.slice(at + 1).find(isInColumn),
    Home: cells[0],
    End: cells.at(-1),
  }
  if (!Object.hasOwn(targets, event.key)) return
  event.preventDefault()
  targets[event.key]?.focus()
}
