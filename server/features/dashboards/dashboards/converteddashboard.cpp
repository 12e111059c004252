#include "features/dashboards/dashboards/converteddashboard.h"

#include "api/codec/describedjson.h"
#include "api/dashboardconversion.h"
#include "base/badrequest.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "panels/schemav2/conversions.h"
#include "panels/upgrade/dashboardforms.h"
#include "panels/upgrade/upgrade.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<DashboardBodies::Body> storedDashboardAs(DashboardBodies::Body stored, const QString &version)
{
    if (version == "stored"_L1 || (version.isEmpty() && !isStoredAsV2(*stored)))
        return stored;
    const auto document = TRY(JsonDocument::parse(*stored));
    const auto spec = TRY(dashboardSpecAs(document.root(), version.isEmpty() ? "v1" : version.toStdString()));
    return std::make_shared<const std::string>(withIdentityOf(document.root(), spec));
}

Result<std::string> conversionResponse(const std::string &flat, const QString &to)
{
    if (!QStringList{u"classic"_s, u"upgraded"_s, u"v2"_s, u"stored"_s}.contains(to))
        return badRequestData(withLabel(
            u"to"_s, userText("dashboards.invalidFormat", u"expected classic, upgraded, v2 or stored, got \"%1\""_s, to.left(80))));
    const auto document = TRY(JsonDocument::parse(flat));
    const JsonValue root = document.root();
    const bool isV2 = isStoredAsV2(flat);
    DashboardConversion result{{flat}, {}, {}};
    if (to == "stored"_L1 || (to == "classic"_L1 && !isV2))
        return jsonOf(result);
    v2::Converted converted{isV2 ? v2::readSpec(root) : upgradedClassic(JsonTree(root)), {}, {}};
    if (isV2 && to != "v2"_L1) {
        for (const auto &[label, source] : v2::exportedSources(converted.dashboard))
            result.inputs.push_back({label, source.previousName, source.type});
        converted = v2::toClassic(converted.dashboard, v2::Reader::File);
        if (to == "upgraded"_L1)
            converted.dashboard = upgradedClassic(std::move(converted.dashboard));
    } else if (!isV2 && to == "v2"_L1) {
        converted = v2::fromClassic(converted.dashboard);
    }
    result.dashboard = {withIdentityOf(root, converted.dashboard.json())};
    result.lost = std::move(converted.lost);
    return jsonOf(result);
}

} // namespace mdash
