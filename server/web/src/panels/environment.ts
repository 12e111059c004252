// What panels share: colours of the theme, the zone, the cursor that stands in all charts, and what a reader can do from within one.
import { createContext, type ComponentChildren } from 'preact'
import { useContext } from 'preact/hooks'
import type { ReadonlySignal, Signal } from '@preact/signals'
import type { Annotation, Link, PanelView, TableFilter } from '../api/panelview'
import type { Palette } from './palette'

/** `fitsPanel` limits it to some clones of its `panels`. */
export type PanelAnnotation = Annotation & { fitsPanel?: (key: string) => boolean }

export const annotationsOf = (all: PanelAnnotation[], panelKey: string): PanelAnnotation[] =>
  all.filter((one) => !one.panels || (one.panels.includes(parseInt(panelKey)) && one.fitsPanel?.(panelKey) !== false))

export const annotationsWithin = (all: Annotation[], from: number, to: number): Annotation[] =>
  all.filter((one) => one.time <= to && Math.max(one.time, one.timeEnd ?? 0) >= from)

/** A moment pointed at in one panel, shown in all. */
export type Hover = { at: number; key: string }

export type TipRow = { name: string; text: string; colour: string; dash: number[] | null; strong: boolean }
export type Tip = {
  key: string
  title: string
  rows: TipRow[]
  /** Rows there would be */
  total: number
  /** Place that must stay free, CSS px in the window */
  x: number
  y: number
  pinned: boolean
  /** Hides all other tips while it is shown */
  exclusive?: boolean
  links: Link[]
  notes: string[]
  annotations?: Annotation[]
  maxWidth?: number | undefined
  /** Drawn below the rows */
  figure?: ComponentChildren
}

export type PanelEnvironment = {
  palette: ReadonlySignal<Palette>
  /** Contrast theme or print: series also have dashes */
  dashes: ReadonlySignal<number[][] | null>
  zone: ReadonlySignal<string>
  annotations: ReadonlySignal<PanelAnnotation[]>
  hover: Signal<Hover | null>
  /** 0: each chart for itself, 1: shared crosshair, 2: shared tooltip */
  sharing: Signal<number>
  tips: Signal<Tip[]>
  /** `key` names the panel whose times these are */
  select(from: number, to: number, key?: string): void
  zoomOut(): void
  zoomIn(at: number): void
  /** Shows another frame in a table */
  chooseFrame?(key: string, frame: number): void
  /** Replaces the first rows of a table with all of them */
  loadAllRows?(key: string): void
  /** Recalculates the footer of a table */
  filterFooter?(key: string, filters: TableFilter[]): void
  /** Starts an annotation at a moment or over a region */
  annotate?(key: string, from: number, to: number): void
}

export type TableEdits = { sortBy(by?: { displayName: string; desc: boolean }): void; resize(column: string, width?: number): void }
export type PanelEdits = {
  colourSeries(name: string, colour: string | undefined, isDragged: boolean): void
  sortLegend(title: string, desc: boolean): void
  table?: TableEdits
}

/** Set in the editor. Elsewhere, the same actions change only the page. */
export const EditsContext = createContext<PanelEdits | undefined>(undefined)

/** The series colours that a viewer chose. `apply` comes with the colour picker, to keep it out of the page's first script. */
export type OwnColours = { byName: Map<string, string | undefined>; apply(view: PanelView): PanelView }
export const ColoursContext = createContext<Signal<OwnColours | undefined> | undefined>(undefined)

export const PanelContext = createContext<PanelEnvironment | null>(null)

export function usePanels(): PanelEnvironment {
  const environment = useContext(PanelContext)
  if (!environment) throw new Error('a panel stands outside a dashboard')
  return environment
}

/** Shows, changes or (null) takes away the tip of one panel. */
export function setTip(environment: PanelEnvironment, key: string, tip: Tip | null) {
  const others = environment.tips.peek().filter((one) => one.key !== key)
  if (tip || others.length !== environment.tips.peek().length) environment.tips.value = tip ? [...others, tip] : others
}
