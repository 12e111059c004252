#include "features/licence/licencefindings.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Finding licenceFinding(const QString &kind, const QString &text, const QString &advice)
{
    return {kind, FindingLevel::Yellow, {}, {}, text, advice};
}

} // namespace

void setLicenceFindings(OwnFindings &findings, const LicenceStatus &status, const std::vector<LicenceBelief> &beliefs)
{
    const QString renew = u"Send the vendor a request file, and install the answer. Dashboards and alerts go on either way."_s;
    const bool isRenamed = status.graceUntil > 0;
    findings.set(licenceFinding(u"licence-ends"_s, status.sentence, renew), status.endsSoon() && !isRenamed);
    findings.set(licenceFinding(u"licence-renamed"_s, status.sentence, renew), status.isValid() && isRenamed);
    findings.set(licenceFinding(u"licence-invalid"_s, status.sentence,
                                u"Install another licence, or remove this one. Dashboards and alerts go on either way."_s),
                 status.isInstalled && !status.isValid());
    findings.set(
        licenceFinding(
            u"licence-differs"_s, u"The nodes do not agree about the licence."_s,
            u"The console's Licence page shows the status of each node. Give all nodes the same root_url and [enterprise] license_public_keys."_s),
        std::ranges::any_of(beliefs, [](const LicenceBelief &each) { return each.agreement == "differs"_L1; }));
}

Finding refusedLicence(const QString &setting, const QString &reason)
{
    Finding finding =
        licenceFinding(u"licence-refused"_s, u"The licence of [enterprise] %1 is not used: %2"_s.arg(setting, reason),
                       u"Put the licence there that the vendor sent for this address, or take the setting away; what holds goes on."_s);
    finding.key = setting;
    return finding;
}

} // namespace mdash
