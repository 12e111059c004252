#include "features/alerting/integrations/configerror.h"

#include "features/alerting/integrations/alertmail.h"
#include "features/alerting/routing/integrationcheck.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

UserText integrationConfigError(const Integration &integration, bool hasMailServer)
{
    const IntegrationSettings settings(integration);
    if (!settings.type().isDeliverable())
        return userText("integrations.unsupportedType", u"this version cannot send notifications of type \"%1\""_s, integration.type);
    return settings.type().isMail() ? mailConfigError(settings, hasMailServer) : settingsProblem(settings);
}

} // namespace mdash
