import type { JSX } from 'preact'
import { connectionsOf, type LibraryPanel } from '../../api/collections'
import { url } from '../../app/router'
import { Card } from '../../ui/card'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { useData } from '../../ui/usedata'

export const unusedText = ({ deletedDashboards: count }: LibraryPanel['meta']): string =>
  count ? t('collections.usedInTrash', count) : t('collections.unused')

/** The dashboards that use a library panel. */
export function Connections({ panel: { uid, meta } }: { panel: LibraryPanel }): JSX.Element {
  const connections = useData(uid, () => connectionsOf(uid))
  return (
    <Card title={t('collections.usedBy')} class="items">
      <Loaded data={connections}>
        {(seen) => (
          <>
            {seen.map(({ connectionUid, title }) => (
              <a key={connectionUid} class="item" href={url(`d/${connectionUid}`)}>
                <span class="clip">{title || connectionUid}</span>
              </a>
            ))}
            {meta.connectedDashboards > seen.length && (
              <p class="item">{t('collections.hidden', meta.connectedDashboards - seen.length)}</p>
            )}
            {meta.connectedDashboards + seen.length === 0 && <p class="item">{unusedText(meta)}</p>}
          </>
        )}
      </Loaded>
    </Card>
  )
}
