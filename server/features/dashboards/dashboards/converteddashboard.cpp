#include "features/dashboards/converteddashboard.h"

#include "api/dashboardconversion.h"
#include "api/describedjson.h"
#include "base/badrequest.h"
#include "panels/schemav2/conversions.h"
#include "panels/upgrade/dashboardforms.h"
#include "panels/upgrade/upgrade.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<DashboardBodies::Body> storedDashboardAs(DashboardBodies::Body stored, const QString &version)
{
    if (version == "stored"_L1 || (version.isEmpty() && !isStoredAsV2(*stored)))
        return stored;
    const auto document = JsonDocument::parse(*stored);
    if (!document)
        return tl::unexpected(document.error());
    const auto spec = dashboardSpecAs(document->root(), version.isEmpty() ? "v1" : version.toStdString());
    if (!spec)
        return tl::unexpected(spec.error());
    return std::make_shared<const std::string>(withIdentityOf(document->root(), *spec));
}

Result<std::string> conversionAnswer(const std::string &flat, const QString &to)
{
    if (!QStringList{u"classic"_s, u"upgraded"_s, u"v2"_s, u"stored"_s}.contains(to))
        return badRequestData(u"to: expected classic, upgraded, v2 or stored, got \"%1\""_s.arg(to.left(80)));
    const auto document = JsonDocument::parse(flat);
    if (!document)
        return tl::unexpected(document.error());
    const JsonValue root = document->root();
    const bool isV2 = isStoredAsV2(flat);
    DashboardConversion answer{{flat}, {}, {}};
    if (to == "stored"_L1 || (to == "classic"_L1 && !isV2))
        return jsonOf(answer);
    v2::Converted converted{isV2 ? v2::readSpec(root) : upgradedClassic(JsonTree(root)), {}, {}};
    if (isV2 && to != "v2"_L1) {
        for (const auto &[label, source] : v2::exportedSources(converted.dashboard))
            answer.inputs.push_back({label, source.formerName, source.type});
        converted = v2::toClassic(converted.dashboard, v2::Reader::File);
        if (to == "upgraded"_L1)
            converted.dashboard = upgradedClassic(std::move(converted.dashboard));
    } else if (!isV2 && to == "v2"_L1) {
        converted = v2::fromClassic(converted.dashboard);
    }
    answer.dashboard = {withIdentityOf(root, converted.dashboard.json())};
    answer.lost = std::move(converted.lost);
    return jsonOf(answer);
}

} // namespace mdash
