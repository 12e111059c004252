#include "features/alerting/routing/provenance.h"

#include "platform/http/request.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString provenanceOf(ChangedBy changedBy)
{
    switch (changedBy) {
    case ChangedBy::Api: return u"api"_s;
    case ChangedBy::Converter: return convertedProvenance;
    case ChangedBy::File: return u"file"_s;
    case ChangedBy::User:
    case ChangedBy::ApiUnmarked: break;
    }
    return {};
}

QString grafanaProvenance(const QString &stored)
{
    return stored == convertedProvenance ? u"converted_prometheus"_s : stored;
}

ChangedBy changeSourceOf(const Request &request)
{
    return request.hasHeader("x-disable-provenance") ? ChangedBy::ApiUnmarked : ChangedBy::Api;
}

Result<void> checkProvenance(const QString &stored, ChangedBy changedBy, const UserText &what)
{
    const bool isReleased = changedBy == ChangedBy::ApiUnmarked && (stored == "api"_L1 || stored == convertedProvenance);
    if (stored.isEmpty() || changedBy == ChangedBy::File || stored == provenanceOf(changedBy) || isReleased)
        return {};
    if (stored == convertedProvenance)
        return fail(ErrorCode::Conflict,
                    userText("routing.provisionedByConverter", u"%1 was posted to /api/convert and can only be changed there"_s, what),
                    u"alerting.provenanceMismatch"_s);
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
