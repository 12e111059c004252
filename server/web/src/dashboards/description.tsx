import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { TextNode } from '../api/panelview'
import { textElements } from '../panels/text'
import { Button } from '../ui/button'
import { t } from '../ui/i18n'
import { Icon } from '../ui/icon'
import { Popover } from '../ui/popover'
import infoIcon from 'icon:info'

/** Long enough for the pointer to cross the gap between the button and the text. */
const HOVER_DELAY_MS = 250

/** A panel description with Markdown. It opens on hover, and a click keeps it open. */
export default function Description({ nodes }: { nodes: TextNode[] }): JSX.Element {
  const anchor = useRef<HTMLButtonElement>(null)
  const [isHovered, setHovered] = useState(false)
  const [openedBy, setOpenedBy] = useState<'hover' | 'click' | null>(null)
  useEffect(() => {
    const timer = setTimeout(() => setOpenedBy((before) => (before === 'click' ? before : isHovered ? 'hover' : null)), HOVER_DELAY_MS)
    return () => clearTimeout(timer)
  }, [isHovered])
  return (
    <span class="row" onPointerEnter={() => setHovered(true)} onPointerLeave={() => setHovered(false)}>
      <Button
        ref={anchor}
        kind="ghost"
        small
        class="icon notice"
        label={<Icon of={infoIcon} />}
        name={t('panel.description')}
        aria-expanded={openedBy !== null}
        onClick={() => setOpenedBy(openedBy === 'click' ? null : 'click')}
      />
      {openedBy && (
        <Popover anchor={anchor.current} label={t('panel.description')} class="panel-description" onClose={() => setOpenedBy(null)}>
          <div class="md" tabIndex={0}>
            {textElements(nodes)}
          </div>
        </Popover>
      )}
    </span>
  )
}
