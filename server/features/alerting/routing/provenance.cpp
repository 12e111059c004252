#include "features/alerting/routing/provenance.h"

#include "platform/http/request.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString provenanceOf(ChangedBy changedBy)
{
    return changedBy == ChangedBy::Api ? u"api"_s : changedBy == ChangedBy::File ? u"file"_s : QString();
}

ChangedBy changeSourceOf(const Request &request)
{
    return request.hasHeader("x-disable-provenance") ? ChangedBy::ApiUnmarked : ChangedBy::Api;
}

Result<void> checkProvenance(const QString &stored, ChangedBy changedBy, const UserText &what)
{
    const bool isAllowed = stored.isEmpty() || changedBy == ChangedBy::File || (stored == "api"_L1 && changedBy != ChangedBy::User);
    if (isAllowed)
        return {};
    if (stored == dashboardProvenance)
        return fail(ErrorCode::Conflict,
                    userText("routing.managedByPanel",
                             u"%1 is managed by a panel alert: change it in the dashboard, or import it as a separate rule"_s, what),
                    u"alerting.provenanceMismatch"_s);
    return fail(ErrorCode::Conflict,
                stored == "api"_L1
                    ? userText("routing.provisionedByApi", u"%1 was provisioned through the API and can only be changed there"_s, what)
                    : userText("routing.provisionedByFile", u"%1 was provisioned from a file and can only be changed there"_s, what),
                u"alerting.provenanceMismatch"_s);
}

} // namespace mdash
