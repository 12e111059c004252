import { signal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import { Button } from './button'
import { t } from './i18n'
import { Failed, Loading } from './states'
import type { Data } from './usedata'

/** The number of page parts that are waiting for their first response. */
export const pendingLoads = signal(0)

function PendingLoad(): JSX.Element {
  useLayoutEffect(() => {
    pendingLoads.value += 1
    return () => {
      pendingLoads.value -= 1
    }
  }, [])
  return <Loading />
}

/** Renders the loaded data, a loading state or the error. */
export function Loaded<T>({ data, children }: { data: Data<T>; children: (value: T) => ComponentChildren }): JSX.Element {
  if (data.error) return <Failed error={data.error} acts={<Button label={t('states.retry')} onClick={data.again} />} />
  return data.value === undefined ? <PendingLoad /> : <>{children(data.value)}</>
}
