#include "features/alerting/integrationtypes/integrationtypes.h"

namespace mdash {

// The function in each file of this directory, in the order of the type names.
#define MDASH_INTEGRATIONS(X)                                                                                                              \
    X(dingDingIntegration)                                                                                                                 \
    X(discordIntegration)                                                                                                                  \
    X(emailIntegration)                                                                                                                    \
    X(googleChatIntegration)                                                                                                               \
    X(incidentIoIntegration)                                                                                                               \
    X(jiraIntegration)                                                                                                                     \
    X(kafkaIntegration)                                                                                                                    \
    X(lineIntegration)                                                                                                                     \
    X(mattermostIntegration)                                                                                                               \
    X(mqttIntegration)                                                                                                                     \
    X(onCallIntegration)                                                                                                                   \
    X(opsgenieIntegration)                                                                                                                 \
    X(pagerDutyIntegration)                                                                                                                \
    X(alertmanagerIntegration)                                                                                                             \
    X(pushoverIntegration)                                                                                                                 \
    X(rocketChatIntegration)                                                                                                               \
    X(sensuGoIntegration)                                                                                                                  \
    X(slackIntegration)                                                                                                                    \
    X(snsIntegration)                                                                                                                      \
    X(teamsIntegration)                                                                                                                    \
    X(telegramIntegration)                                                                                                                 \
    X(threemaIntegration)                                                                                                                  \
    X(victorOpsIntegration)                                                                                                                \
    X(webexIntegration)                                                                                                                    \
    X(webhookIntegration)                                                                                                                  \
    X(weChatIntegration)                                                                                                                   \
    X(weComIntegration)

#define MDASH_DECLARE_INTEGRATION(describe) IntegrationType describe();
MDASH_INTEGRATIONS(MDASH_DECLARE_INTEGRATION)

const std::vector<IntegrationType> &integrationTypes()
{
#define MDASH_DESCRIBE_INTEGRATION(describe) completedType(describe()),
    static const std::vector<IntegrationType> types{MDASH_INTEGRATIONS(MDASH_DESCRIBE_INTEGRATION)};
    return types;
}

} // namespace mdash
