#include "features/alerting/alerts/silencesroutes.h"

#include "api/codec/bodyreader.h"
#include "api/warnings.h"
#include "base/regexbudget.h"
#include "base/try.h"
#include "base/usertextjson.h"
#include "features/alerting/routing/alertmanagerconfigjson.h"
#include "features/alerting/routing/matchertext.h"

#include <QDateTime>

#include <QTimeZone>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void writeSilenceDetails(JsonWriter &json, const QString &id, const SilencesService::Details &details)
{
    json.key("accessControl").beginObject().member("read", true).member("write", details.writable.contains(id)).endObject();
    if (const auto found = details.rules.find(id); found != details.rules.end()) {
        const AlertRule &rule = found->second;
        json.key("metadata").beginObject().member("rule_uid", rule.uid).member("rule_title", rule.title);
        json.member("folder_uid", rule.folderUid).endObject();
    }
}

/// Always with milliseconds, as Alertmanager writes it. Ansible finds a silence by this text.
QString silenceTimeText(TimePoint time)
{
    return QDateTime::fromMSecsSinceEpoch(epochMillisOf(time), QTimeZone::utc()).toUTC().toString(Qt::ISODateWithMs);
}

void writeSilence(JsonWriter &json, const Silence &silence, TimePoint now, const std::optional<SilencesService::Details> &details = {})
{
    const std::string_view state = silence.isExpiredAt(now) ? "expired" : silence.isActiveAt(now) ? "active" : "pending";
    json.beginObject().member("id", silence.id).key("status").beginObject().member("state", state).endObject();
    json.member("updatedAt", silenceTimeText(silence.updatedAt)).member("comment", silence.comment).member("createdBy", silence.createdBy);
    json.member("startsAt", silenceTimeText(silence.startsAt)).member("endsAt", silenceTimeText(silence.endsAt));
    if (silence.acknowledgement)
        json.member("acknowledgement", true);
    if (const UserText problem = silence.problem(); !problem.isEmpty())
        writeUserText(json, "error", problem);
    if (details)
        writeSilenceDetails(json, silence.id, *details);
    writeWarnings(json, matcherWarnings(silence.matchers));
    json.rawMember("matchers", matchersJson(silence.matchers)).endObject();
}

TimePoint readTime(BodyReader &body, std::string_view name)
{
    const QDateTime time = QDateTime::fromString(body.text(name), Qt::ISODateWithMs);
    if (!time.isValid())
        body.refuse(name, userText("expected.futureTimestamp", u"a time such as 2030-01-31T12:00:00Z"_s));
    return fromEpochMillis(time.toMSecsSinceEpoch());
}

Result<Silence> readSilence(const JsonValue &object)
{
    BodyReader body(object);
    Silence silence;
    silence.id = body.text("id");
    silence.comment = body.text("comment");
    silence.createdBy = body.text("createdBy");
    silence.startsAt = readTime(body, "startsAt");
    silence.endsAt = readTime(body, "endsAt");
    if (silence.createdBy.size() > 190)
        body.refuse("createdBy", userText("expected.max190Characters", u"at most 190 characters"_s));
    auto matchers = readMatchers(body.value("matchers"));
    if (const UserText problem = matchers ? body.problem() : matchers.error().detail; !problem.isEmpty())
        return fail(ErrorCode::InvalidInput, userText("silences.invalid", u"silence failed validation: %1"_s, problem));
    silence.matchers = *std::move(matchers);
    return silence;
}

/// Grafana returns 202. Programs that use Alertmanager's client library, such as amtool, treat anything but 200 as a failure.
int statusOfNewSilence(const Request &request)
{
    const std::string_view agent = request.header("user-agent");
    return agent.starts_with("Go-http-client") || agent.starts_with("Alertmanager") || agent.starts_with("amtool") ? 200 : 202;
}

/// As in Alertmanager, a filter lists matchers that the silence must have. It is not evaluated.
bool isRequested(const Silence &silence, const std::vector<LabelMatcher> &filter)
{
    return std::ranges::all_of(filter, [&](const LabelMatcher &wanted) { return std::ranges::count(silence.matchers, wanted) > 0; });
}

} // namespace

Result<std::vector<LabelMatcher>> filterOf(const Request &request)
{
    std::vector<LabelMatcher> filter;
    for (const QString &text : request.queryAll("filter")) {
        const auto matchers = TRY(parseFilterMatchers(text.toStdString()));
        filter.insert(filter.end(), matchers.begin(), matchers.end());
    }
    return filter;
}

void SilencesRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.instances:read"), write = Access::to("alert.instances:write|alert.rules:write");
    const std::string base = "/api/alertmanager/grafana/api/v2";
    const Effect changes = Effect::writes({"silence", "id silenceID", base + "/silence/:id"});
    router.add({Method::Get, base + "/silences", read, 1_KiB, handler(this, &SilencesRoutes::list)}, OnCopy::Silences);
    router.add({Method::Post, base + "/silences", write, changes.worded(userText("auditAction.saved", u"{actor} saved {object}"_s)),
                256_KiB, handler(this, &SilencesRoutes::put)},
               OnCopy::Silences);
    router.add({Method::Get, base + "/silence/:id", read, 1_KiB, handler(this, &SilencesRoutes::get)}, OnCopy::Silences);
    router.add({Method::Delete, base + "/silence/:id", write,
                changes.worded(userText("auditAction.expired", u"{actor} expired {object}"_s)), 1_KiB,
                handler(this, &SilencesRoutes::expire)},
               OnCopy::Silences);
}

Result<Response> SilencesRoutes::list(const Request &request, const Principal &caller)
{
    const auto filter = TRY(filterOf(request));
    RegexBudget watch;
    const auto listed = m_silences.list(caller);
    std::optional<SilencesService::Details> details;
    if (listed && (request.queryBoolean("ruleMetadata") || request.queryBoolean("accesscontrol"))) {
        details = TRY(m_silences.details(caller, listed->silences));
    }
    const auto response = listed.map([&](const SilencesService::Known &known) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const Silence &silence : known.silences) {
                if (isRequested(silence, filter))
                    writeSilence(json, silence, known.now, details);
            }
            json.endArray();
        }));
    });
    TRY(watch.result());
    return response;
}

Result<Response> SilencesRoutes::put(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    Silence silence = TRY(readSilence(body.root()));
    const auto warnings = matcherWarnings(silence.matchers);
    const QString id = TRY(m_silences.put(caller, std::move(silence)));
    const auto write = [&](JsonWriter &json) {
        writeWarnings(json.beginObject().member("silenceID", id), warnings);
        json.endObject();
    };
    return Response::json(jsonBody(write), statusOfNewSilence(request));
}

Result<Response> SilencesRoutes::get(const Request &request, const Principal &caller)
{
    return m_silences.find(caller, request.param("id")).map([](const SilencesService::Known &known) {
        return Response::json(jsonBody([&](JsonWriter &json) { writeSilence(json, known.silences.front(), known.now); }));
    });
}

Result<Response> SilencesRoutes::expire(const Request &request, const Principal &caller)
{
    return m_silences.expire(caller, request.param("id")).map([] { return Response::message("silence deleted"); });
}

} // namespace mdash
