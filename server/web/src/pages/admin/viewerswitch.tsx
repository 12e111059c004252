import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { getViewerAccess, setViewerAccess } from '../../api/permissions'
import type { ApiError } from '../../api/result'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { FormError } from '../../ui/saving'
import { toast } from '../../ui/toast'
import { useData } from '../../ui/usedata'

/** Allows or forbids the viewers of this organisation to run their own queries. */
export function ViewerSwitch(): JSX.Element {
  const stored = useData('access', getViewerAccess)
  const [chosen, setChosen] = useState<boolean>()
  const [error, setError] = useState<ApiError>()
  const choose = async (isOn: boolean): Promise<void> => {
    setChosen(isOn)
    const response = await setViewerAccess({ viewersMayQuery: !isOn })
    setError(response.ok ? undefined : response.error)
    if (response.ok) toast(t('admin.saved'))
    else setChosen(!isOn)
  }
  return (
    <Loaded data={stored}>
      {({ viewersMayQuery }) => (
        <div class="card-body field viewer-switch">
          <div>
            <label class="check strong">
              <input
                type="checkbox"
                role="switch"
                aria-checked={chosen ?? !viewersMayQuery}
                aria-describedby="viewer-switch"
                checked={chosen ?? !viewersMayQuery}
                onChange={(event) => void choose(event.currentTarget.checked)}
              />
              {t('admin.viewersSwitch')}
            </label>
          </div>
          <p id="viewer-switch" class="soft">
            {t('admin.viewersHelp')}
          </p>
          <FormError error={error} />
        </div>
      )}
    </Loaded>
  )
}
