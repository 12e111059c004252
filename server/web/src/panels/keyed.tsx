import type { ComponentChildren, JSX } from 'preact'
import { useRef } from 'preact/hooks'
import type { StatsBody } from '../api/panelview'
import { usePanels } from './environment'
import { Legend } from './legend'
import { useSize } from './size'

const MIN_WIDTH_FOR_SIDE = 420
const ignore = (): void => {}

type Props = { legend: StatsBody['legend']; items: StatsBody['legendItems']; title: string; children: ComponentChildren }

/** A drawing with a legend that only explains it. */
export function WithKey({ legend, items = [], title, children }: Props): JSX.Element {
  const palette = usePanels().palette.value
  const box = useRef<HTMLDivElement>(null)
  const beside = (useSize(box)?.width ?? 0) >= MIN_WIDTH_FOR_SIDE && legend?.placement === 'right'
  const entries = items.map(({ name, colour, texts = [], numbers = [] }) => ({
    name,
    colour: palette.fill(colour),
    dash: null,
    texts,
    numbers,
    off: false,
    axisRight: false,
  }))
  return (
    <div class={beside ? 'ts ts-beside' : 'ts'} ref={box}>
      {children}
      {legend?.shown && (
        <Legend isKey legend={legend} items={entries} title={title} beside={beside} solo={null} onSolo={ignore} onToggle={ignore} />
      )}
    </div>
  )
}
