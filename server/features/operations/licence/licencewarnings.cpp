#include "features/operations/licence/licencewarnings.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Finding licenceWarning(const QString &kind, const UserText &text, const UserText &advice)
{
    return {kind, FindingLevel::Yellow, {}, {}, text, advice};
}

} // namespace

void setLicenceWarnings(OwnFindings &warnings, const LicenceStatus &status, const std::vector<LicenceNodeStatus> &nodeStatuses)
{
    const UserText renew =
        userText("licence.renewAdvice",
                 u"Send a request file to the vendor, and install the licence that you receive. Dashboards and alerts are not affected."_s);
    const bool isRenamed = status.graceUntil > 0;
    warnings.set(licenceWarning(u"licence-ends"_s, status.message, renew), status.expiresSoon() && !isRenamed);
    warnings.set(licenceWarning(u"licence-renamed"_s, status.message, renew), status.isValid() && isRenamed);
    warnings.set(licenceWarning(u"licence-invalid"_s, status.message,
                                userText("licence.replaceAdvice",
                                         u"Install another licence, or remove this one. Dashboards and alerts are not affected."_s)),
                 status.isInstalled && !status.isValid());
    warnings.set(
        licenceWarning(
            u"licence-differs"_s, userText("licence.nodesDisagree", u"The licence status differs between nodes."_s),
            userText(
                "licence.nodesDisagreeAdvice",
                u"The console's Licence page shows the status of each node. Give all nodes the same root_url and [enterprise] license_public_keys."_s)),
        std::ranges::any_of(nodeStatuses, [](const LicenceNodeStatus &each) { return each.agreement == "differs"_L1; }));
}

Finding rejectedLicence(const QString &setting, const UserText &reason)
{
    Finding warning = licenceWarning(
        u"licence-refused"_s, userText("licence.configuredIgnored", u"The licence in [enterprise] %1 is ignored: %2"_s, setting, reason),
        userText(
            "licence.configuredIgnoredAdvice",
            u"Set it to the licence that the vendor issued for this URL, or remove the setting. The installed licence is not affected."_s));
    warning.key = setting;
    return warning;
}

} // namespace mdash
