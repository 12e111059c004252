#include "features/datasources/queries/influx/influxproxy.h"

#include "base/asciitext.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/influx/influxreadonly.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> refuseUncheckedInfluxPart(std::string_view part)
{
    return fail(ErrorCode::Forbidden,
                userText("influxdb.uncheckedRequest",
                         u"A request with %1 cannot be checked for writes, so it needs the data source's allowWrites"_s,
                         fromUtf8(part).left(80)),
                u"query.readOnly"_s);
}

/// Servers that were built before Go 1.17 also separate parameters at semicolons.
Result<void> checkInfluxQlParameters(std::string form)
{
    QStringList texts = Request{.rawQuery = form}.queryAll("q");
    if (form.find(';') != std::string::npos) {
        std::ranges::replace(form, ';', '&');
        texts += Request{.rawQuery = form}.queryAll("q");
    }
    for (const QString &text : texts)
        TRY(checkInfluxQlOnlyReads(text.toStdString()));
    return {};
}

Result<void> checkInfluxQlBody(const std::string &body, std::string_view contentType)
{
    if (contentType.empty() || contentType.starts_with("application/x-www-form-urlencoded"))
        return checkInfluxQlParameters(body);
    if (contentType.starts_with("application/vnd.influxql"))
        return checkInfluxQlOnlyReads(body);
    return refuseUncheckedInfluxPart("Content-Type: " + std::string(contentType));
}

/// Client libraries pass parameters as a syntax tree, which could hold any code. Without imports, it has to name a function to write.
bool fluxTreeCanWrite(const JsonValue &tree)
{
    const auto canWrite = [](const JsonMember &member) {
        const bool isImports = fromUtf8(member.key).compare("imports"_L1, Qt::CaseInsensitive) == 0;
        return (isImports && member.value.size() > 0) || fluxTreeCanWrite(member.value);
    };
    return isFluxWriteFunction(tree.string()) || std::ranges::any_of(tree.elements(), fluxTreeCanWrite) ||
           std::ranges::any_of(tree.members(), canWrite);
}

/// The server ignores the case of keys, so the check cannot look them up.
Result<void> checkFluxJson(const std::string &body)
{
    static const std::set<std::string> withoutCode{"dialect", "now", "params"};
    const JsonDocument document = TRY(JsonDocument::parse(body));
    for (const auto &[key, value] : document.root().members()) {
        const std::string name = lowered(key);
        if (name == "query") {
            TRY(checkFluxOnlyReads(value.string()));
            continue;
        }
        const bool isHarmless = value.isNull() || withoutCode.contains(name) || (name == "type" && value.string() == "flux") ||
                                (name == "extern" && !fluxTreeCanWrite(value));
        if (!isHarmless)
            return refuseUncheckedInfluxPart('"' + std::string(key) + "\": " + value.json());
    }
    return {};
}

Result<void> checkFluxBody(const std::string &body, std::string_view contentType)
{
    const bool isObject = trimmed(body).starts_with('{');
    if (isObject)
        TRY(checkFluxJson(body));
    if (!isObject || contentType.find("flux") != std::string_view::npos) // a JSON object is valid Flux too
        TRY(checkFluxOnlyReads(body));
    return {};
}

} // namespace

Result<void> checkInfluxRequestOnlyReads(const Request &request, std::string_view path)
{
    TRY(checkInfluxQlParameters(request.rawQuery));
    if (request.body.empty())
        return {};
    const std::string contentType = lowered(request.headerList("content-type"));
    return path == "api/v2/query" ? checkFluxBody(request.body, contentType) : checkInfluxQlBody(request.body, contentType);
}

} // namespace mdash
