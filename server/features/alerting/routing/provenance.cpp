#include "features/alerting/routing/provenance.h"

#include "platform/http/request.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString provenanceOf(ChangedBy way)
{
    return way == ChangedBy::Api ? u"api"_s : way == ChangedBy::File ? u"file"_s : QString();
}

ChangedBy provisioningWay(const Request &request)
{
    return request.hasHeader("x-disable-provenance") ? ChangedBy::ApiUnmarked : ChangedBy::Api;
}

Result<void> checkProvenance(const QString &stored, ChangedBy way, const QString &what)
{
    const bool isAllowed = stored.isEmpty() || way == ChangedBy::File || (stored == "api"_L1 && way != ChangedBy::People);
    if (isAllowed)
        return {};
    if (stored == dashboardProvenance)
        return fail(ErrorCode::Conflict,
                    u"%1 follows a panel's alert: change it in the dashboard, or import it as a rule of its own"_s.arg(what),
                    u"alerting.provenanceMismatch"_s);
    return fail(ErrorCode::Conflict,
                u"%1 was provisioned by %2 and can only be changed there"_s.arg(what, stored == "api"_L1 ? u"the API"_s : u"a file"_s),
                u"alerting.provenanceMismatch"_s);
}

} // namespace mdash
