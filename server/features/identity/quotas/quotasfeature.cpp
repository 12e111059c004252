#include "features/identity/quotas/quotasfeature.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QuotaSettings readQuotaSettings(const Settings &settings)
{
    QuotaSettings quotas;
    quotas.isEnabled = settings.boolean(u"quota"_s, u"enabled"_s);
    quotas.ofOrganisation = {{u"org_user"_s, settings.integer(u"quota"_s, u"org_user"_s)},
                             {u"dashboard"_s, settings.integer(u"quota"_s, u"org_dashboard"_s)},
                             {u"data_source"_s, settings.integer(u"quota"_s, u"org_data_source"_s)},
                             {u"api_key"_s, settings.integer(u"quota"_s, u"org_api_key"_s)},
                             {u"alert_rule"_s, settings.integer(u"quota"_s, u"org_alert_rule"_s)}};
    quotas.ofUser = {{u"org_user"_s, settings.integer(u"quota"_s, u"user_org"_s)}};
    quotas.ofServer = {{u"user"_s, settings.integer(u"quota"_s, u"global_user"_s)},
                       {u"org"_s, settings.integer(u"quota"_s, u"global_org"_s)},
                       {u"dashboard"_s, settings.integer(u"quota"_s, u"global_dashboard"_s)},
                       {u"api_key"_s, settings.integer(u"quota"_s, u"global_api_key"_s)}};
    return quotas;
}

} // namespace

QuotasNode::QuotasNode(const NodeBase &node) : settings(readQuotaSettings(*node.settings)) {}

} // namespace mdash
