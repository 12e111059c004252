// Renders a panel preview outside a dashboard.
import { signal, useSignal, type ReadonlySignal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks'
import type { Annotation, PanelView } from '../api/panelview'
import { timeZone } from '../app/session'
import { createEnvironment } from '../dashboards/environment'
import { PanelError } from '../dashboards/panelerror'
import { absoluteText, zoomOut, type RangeText } from '../dashboards/time/range'
import { zoneName } from '../dashboards/time/zone'
import { PanelBody } from '../panels/body'
import { PanelContext } from '../panels/environment'
import { Tips } from '../panels/tips'
import { t } from '../ui/i18n'
import { Blank } from '../ui/states'
import type { Preview } from './preview'
import chartIcon from 'icon:chart-line'
import '../panels/panels.css'

/** Provides the time zone, tooltips and drag-to-zoom for the panels inside it. */
export function DrawingArea({
  preview,
  annotations = signal([]),
  onRange,
  children,
}: {
  preview: Preview
  annotations?: ReadonlySignal<Annotation[]> | undefined
  onRange: (range: RangeText) => void
  children: ComponentChildren
}): JSX.Element {
  const newest = useRef({ preview, onRange })
  newest.current = { preview, onRange }
  const named = preview.zone && preview.zone !== 'browser' ? zoneName(preview.zone) : timeZone.value
  const zone = useSignal(named)
  useLayoutEffect(() => {
    zone.value = named
  }, [named])
  const environment = useMemo(() => {
    const zoom = (factor: number): void => {
      const { range } = newest.current.preview
      if (range) newest.current.onRange(absoluteText(zoomOut(range, factor, Date.now())))
    }
    return createEnvironment(zone, annotations, {
      select: (from, to) => newest.current.onRange(absoluteText({ from, to })),
      zoomIn: () => zoom(0.5),
      zoomOut: () => zoom(2),
      chooseFrame: (_, frame) => newest.current.preview.chooseFrame?.(frame),
      loadAllRows: () => newest.current.preview.loadAllRows?.(),
      filterFooter: (_, filters) => newest.current.preview.filterFooter?.(filters),
    })
  }, [])
  return (
    <PanelContext.Provider value={environment}>
      {children}
      <Tips />
    </PanelContext.Provider>
  )
}

export function Drawing({
  view,
  title,
  tabular = false,
  onRetry,
}: {
  view: PanelView
  title: string
  tabular?: boolean
  onRetry: () => void
}): JSX.Element {
  if (view.state === 'error') return <PanelError view={view} onRetry={onRetry} />
  const notices = [...(view.notices ?? []), ...(view.error ? [{ severity: 'warning', text: view.error.message }] : [])]
  return (
    <>
      {notices.map((notice) => (
        <p key={notice.text} class={`caption ${notice.severity === 'info' ? 'muted' : 'warning'}`}>
          {notice.text}
        </p>
      ))}
      {view.state === 'nodata' && !view.stats ? (
        <Blank state="unknown" icon={chartIcon} title={view.noValue || t('explore.nothing')} />
      ) : (
        <PanelBody view={view} title={title} panelKey="preview" tabular={tabular} />
      )}
    </>
  )
}
