#include "features/alerting/integrations/typesupport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// The service has ended.
IntegrationType lineIntegration()
{
    using enum IntegrationOption::Kind;
    return {
        .type = "LINE",
        .name = "LINE",
        .description = userText("integrationTypes.unsupported", u"Can be stored and exported, but sends no notifications"_s),
        .transport = IntegrationType::Transport::None,
        .options = {requiredOption(secretOption({"token", Text, userText("integrationOptions.token", u"Token"_s)})),
                    {"title", Text, userText("integrationOptions.title", u"Title"_s)},
                    {"description", Text, userText("integrationOptions.description", u"Description"_s)}},
    };
}

} // namespace mdash
