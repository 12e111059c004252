#include "features/datasources/queries/infinity/chosenrequest.h"

#include "base/asciitext.h"
#include "base/duration.h"
#include "base/epochtime.h"
#include "base/textfile.h"
#include "base/timeformat.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "panels/queries/formvariables.h"
#include "panels/queries/querytext.h"
#include "platform/net/urlscope.h"

#include <QRegularExpression>
#include <QUrlQuery>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// The plugin stores a placeholder for no URL.
std::string baseUrlOf(const DataSourceSettings &source)
{
    const std::string url(source.url == "__IGNORE_URL__" ? "" : trimmed(source.url));
    return url.empty() || isAbsoluteUrl(url) ? url : "https://" + url;
}

RequestPairs requestPairsIn(const JsonValue &list, RequestPairs pairs)
{
    const auto isOfPage = [ofPage = pairs](std::string_view name) {
        return std::ranges::count(ofPage, name, &RequestPairs::value_type::first) > 0;
    };
    for (const JsonValue &entry : list.elements()) {
        std::vector<JsonValue> pair = entry.isArray() ? entry.elements() : std::vector{entry["key"], entry["value"]};
        pair.resize(2);
        if (!pair[0].string().empty() && !isOfPage(pair[0].string()))
            pairs.emplace_back(pair[0].string(), textSetting(pair[1]));
    }
    return pairs;
}

std::string wholeChosenUrl(const std::string &base, std::string_view chosen)
{
    chosen = trimmed(chosen.substr(0, chosen.find('#')));
    std::string url(chosen);
    if (base.find('?') != std::string::npos && base.ends_with('=') && !chosen.starts_with('/') && !isAbsoluteUrl(chosen)) {
        url = base + url; // the value of its last parameter
    } else if (!isAbsoluteUrl(chosen)) {
        const std::size_t query = std::min(base.find('?'), base.size());
        const bool hasPath = !chosen.empty() && !chosen.starts_with('?');
        url = hasPath ? std::string(trimmed(base.substr(0, query), "/")) + (chosen.starts_with('/') ? "" : "/") + url
                      : base.substr(0, query) + url;
        if (query < base.size())
            url += (url.find('?') == std::string::npos ? '?' : '&') + base.substr(query + 1);
    }
    // The web page of a file in a repository stands for its content.
    static const QRegularExpression onGitHub(uR"(^https://github\.com/([^/]+/[^/]+)/blob/)"_s),
        onGitLab(uR"(^https://gitlab\.com/[^?]*?/-/\Kblob/)"_s);
    return FormText()
        .addEncoded(
            fromUtf8(url).replace(onGitHub, uR"(https://raw.githubusercontent.com/\1/)"_s).replace(onGitLab, u"raw/"_s).toStdString())
        .text();
}

/// Adds the headers to @p request, and returns the parameters.
Result<RequestPairs> addChosenCredentials(EgressRequest &request, const SourceQuery &asked)
{
    const JsonValue &settings = asked.settings;
    const auto secret = [&asked](const std::string &name) { return secretOf(asked.source, name).reveal().trimmed().toStdString(); };
    ModelReader reader(asked.query.refId);
    const std::string_view method =
        reader.choice("jsonData.auth_method", settings["auth_method"], {"none", "basicAuth", "bearerToken", "apiKey", "oauthPassThru"});
    reader.choice("jsonData.proxy_type", settings["proxy_type"], {"env"});
    TRY(reader.done());
    for (const auto &[key, name] : settings.members()) {
        const std::string value = QByteArray(key.data(), std::ssize(key)).replace("Name", "Value").toStdString();
        if (value != key && secret(value).find("${__") != std::string::npos)
            return fail(ErrorCode::InvalidInput, userText("queries.unsupportedMember", u"Query %1: %2 is not supported"_s,
                                                          asked.query.refId, "${__…} in secureJsonData." + value));
    }
    RequestPairs parameters;
    if (method == "basicAuth") {
        request.basicUser = asked.source.basicAuthUser;
        request.basicPassword = secretOf(asked.source, "basicAuthPassword");
    } else if (method == "bearerToken") {
        request.headers.emplace_back("Authorization", "Bearer " + secret("bearerToken"));
    } else if (method == "apiKey") {
        (settings["apiKeyType"].string() == "query" ? parameters : request.headers)
            .emplace_back(settings["apiKeyKey"].string(), secret("apiKeyValue"));
    }
    for (constexpr std::string_view prefix = "secureQueryName"; const auto &[key, name] : settings.members()) {
        if (key.starts_with(prefix) && !name.string().empty())
            parameters.emplace_back(name.string(), secret("secureQueryValue" + std::string(key.substr(prefix.size()))));
    }
    return parameters;
}

tl::unexpected<Error> reservedInRequest(const std::string &name)
{
    return fail(ErrorCode::Forbidden,
                userText("infinity.reservedName", u"A query must not set the header or parameter \"%1\""_s, name.substr(0, 100)));
}

/// Allowing both schemes would let a query send the credentials in clear text.
UserText onlyHttpsHint()
{
    return userText("infinity.onlyHttps", u"A host without http:// before it is allowed only with https."_s);
}

/// The data source's own headers win.
Result<void> addChosenHeaders(EgressRequest &request, const ChosenRequest &chosen)
{
    static const QRegularExpression reserved(
        uR"([^\w.-]|^(host|connection|upgrade|expect|content-length|transfer-encoding|forwarded|proxy-.*|x-forwarded-.*|x-(original|rewrite)-ur[il]|x-(http-)?method(-override)?)$)"_s,
        QRegularExpression::CaseInsensitiveOption);
    RequestPairs headers = requestPairsIn(chosen.headers, chosen.pageHeaders);
    headers.insert(headers.end(), {{"Accept", chosen.accept}, {"Content-Type", chosen.isPost ? chosen.contentType : ""}});
    for (const auto &[name, value] : headers) {
        if (fromUtf8(name).replace(u'_', u'-').contains(reserved))
            return reservedInRequest(name);
        if (!value.empty() && !hasHeader(request, name) && (request.basicUser.empty() || lowered(name) != "authorization"))
            request.headers.emplace_back(name, value);
    }
    request.publicHeaders = {"Accept", "Content-Type"};
    return {};
}

/// A query must not repeat one of @p stored, because a server may prefer either.
Result<std::string> withChosenParameters(const std::string &url, const ChosenRequest &chosen, const RequestPairs &stored,
                                         std::string_view encoded)
{
    const std::size_t query = std::min(url.find('?'), url.size());
    FormText form;
    form.addEncoded(url.substr(query));
    for (const auto &[name, value] : requestPairsIn(chosen.parameters, chosen.pageParameters))
        form.add(name, value);
    const QUrlQuery own(fromUtf8(form.text()));
    FormText added;
    for (const auto &[name, value] : stored)
        added.add(name, value);
    for (const auto &[name, value] : QUrlQuery(fromUtf8(added.addEncoded(encoded).text() + "&_method")).queryItems()) {
        if (!name.isEmpty() && own.hasQueryItem(name))
            return reservedInRequest(name.toStdString());
    }
    form.addEncoded(added.text());
    return url.substr(0, query) + (form.text().empty() ? "" : "?") + form.text();
}

} // namespace

JsonValue httpMethodOf(const JsonValue &model)
{
    if (const JsonValue method = model["url_options"]["method"]; !method.string().empty())
        return method;
    return model["fields"].isArray() || model["columns"].isArray() || model["url_options"].isObject() ? model["method"] : JsonValue();
}

bool readIsPost(const JsonValue &model, ModelReader &reader)
{
    if (!httpMethodOf(model).exists())
        reader.choice("method", model["method"], {"GET"});
    return reader.choice("method", httpMethodOf(model), {"GET", "POST"}) == "POST";
}

Result<std::vector<std::string>> allowedUrlsOf(const SourceQuery &asked)
{
    std::vector<std::string> urls{baseUrlOf(asked.source)};
    for (const JsonValue &host : asked.settings["allowedHosts"].elements())
        urls.push_back(baseUrlOf({.url = std::string(host.string())}));
    std::erase(urls, "");
    if (urls.empty())
        return fail(ErrorCode::InvalidInput,
                    userText("infinity.noHosts",
                             u"The data source may not request any address: set its URL or \"Allowed hosts\" (allowedHosts)"_s));
    return urls;
}

Result<EgressRequest> checkedRequest(const SourceQuery &asked, const ChosenRequest &chosen)
{
    const std::vector<std::string> allowed = TRY(allowedUrlsOf(asked));
    DataSourceSettings source = asked.source;
    source.url = wholeChosenUrl(baseUrlOf(asked.source), chosen.url);
    if (!isAbsoluteUrl(source.url) || !isWithinUrls(source.url, allowed)) {
        UserText problem =
            userText("infinity.notAllowed", u"\"%1\" is not within the data source's URL or \"Allowed hosts\" (allowedHosts)"_s,
                     fromUtf8(chosen.url).section(u'?', 0, 0).left(200));
        if (source.url.starts_with("http://") && isWithinUrls("https" + source.url.substr(4), allowed))
            problem += u". "_s + onlyHttpsHint();
        return fail(ErrorCode::Forbidden, problem);
    }
    EgressRequest request = TRY(requestTo(source, {}));
    const RequestPairs secrets = TRY(addChosenCredentials(request, asked));
    TRY(addChosenHeaders(request, chosen));
    request.url = TRY(withChosenParameters(source.url, chosen, secrets, asked.settings["queryParams"].string()));
    request.method = chosen.isPost ? "POST" : "GET";
    request.body = chosen.isPost ? chosen.body : "";
    request.redirects = EgressRequest::Redirects::AnyOrigin;
    request.redirectBases = allowed;
    request.maxBody = JsonLimits().bytes;
    if (const qint64 seconds = integerSetting(asked.settings["timeoutInSeconds"]); seconds > 0)
        request.timeout = std::chrono::seconds(std::min<qint64>(seconds, 300));
    return request;
}

Result<std::string> textOfResponse(const EgressResponse &response, std::string_view encoding)
{
    if (response.status / 100 == 3)
        return fail(ErrorCode::Forbidden,
                    userText("infinity.redirect",
                             u"The server redirects too often, or outside the data source's URL and \"Allowed hosts\" (allowedHosts)"_s));
    if (response.status / 100 != 2 || response.status == 206) // only a part
        return fail(response.status >= 500 ? ErrorCode::BadGateway : ErrorCode::InvalidInput,
                    userText("infinity.status", u"The server returned HTTP status %1"_s, response.status));
    const auto type = std::ranges::find_if(response.headers, [](const auto &header) { return header.first == "content-type"; });
    const std::string declared = type == response.headers.end() ? "" : charsetOf(type->second);
    return decodeText(response.body, encoding.empty() ? declared : encoding).map_error([](Error error) {
        error.detail = userText("infinity.encoding", u"%1, or choose the encoding in the query"_s, error.detail);
        return error;
    });
}

Result<QueryStep> checkChosenServer(const SourceQuery &asked)
{
    const std::string custom(isSettingOn(asked.settings["customHealthCheckEnabled"]) ? asked.settings["customHealthCheckUrl"].string()
                                                                                     : "");
    const std::vector<std::string> allowed = TRY(allowedUrlsOf(asked));
    const bool hasUrl = !custom.empty() || !baseUrlOf(asked.source).empty();
    EgressRequest request = TRY(checkedRequest(asked, {hasUrl ? custom : allowed.front()}));
    const auto lacksScheme = [](const JsonValue &host) { return !host.string().empty() && !isAbsoluteUrl(trimmed(host.string())); };
    const bool needsHint = std::ranges::any_of(asked.settings["allowedHosts"].elements(), lacksScheme);
    const auto passed = [needsHint](const UserText &text) {
        return Frames{Frame{.meta = {.notices = {{"info", needsHint ? onlyHttpsHint() + u' ' + text : text}}}}};
    };
    if (!hasUrl) // one host that is down says nothing about the others
        return passed(userText("infinity.notTested", u"The settings are valid. No server was tested: set a health check URL for that."_s));
    return QueryStep(std::move(request), [isCustom = !custom.empty(), passed](const EgressResponse &response) -> Result<Frames> {
        const bool isRefused = response.status == 401 || response.status == 403 || response.status >= 500;
        if (response.status / 100 != 2 && (isCustom || isRefused)) // the root of an API often has nothing to show
            return tl::unexpected(textOfResponse(response).error());
        return passed(userText("infinity.status", u"The server returned HTTP status %1"_s, response.status));
    });
}

Result<JsonDocument> withTimeMacros(const JsonValue &model, const DataQuery &query)
{
    QByteArray text = QByteArray::fromStdString(model.json());
    for (const char *macro : {"$__customInterval", "$__combineValues", "${__qs.", "${__ds.", "${__plugin."}) {
        if (text.contains(macro))
            return fail(ErrorCode::InvalidInput,
                        userText("queries.unsupportedMember", u"Query %1: %2 is not supported"_s, query.refId, std::string_view(macro)));
    }
    Scope scope;
    for (const auto &[end, time] : {std::pair<std::string, TimePoint>{"From", query.range.from}, {"To", query.range.to}}) {
        text.replace("$__unixEpoch" + end + "()", epochSecondsText(time)).replace("$__iso" + end + "()", formatIsoTime(time));
        for (const std::string &name : {"__" + lowered(end), "__time" + end})
            scope.set(name, ScopeValue::single(std::to_string(epochMillisOf(time))));
    }
    scope.set("__interval", ScopeValue::single(formatInterval(query.interval)));
    scope.set("__interval_ms", ScopeValue::single(std::to_string(query.interval.count())));
    const std::string replaced = TRY(interpolateJson(text.toStdString(), scope, QueryLanguage::HttpRequest));
    return JsonDocument::parse(replaced);
}

bool hasPostingQuery(const JsonValue &json)
{
    return lowered(trimmed(httpMethodOf(json).string())) == "post" || std::ranges::any_of(json.elements(), hasPostingQuery) ||
           std::ranges::any_of(json.members(), hasPostingQuery, &JsonMember::value);
}

tl::unexpected<Error> refusePostingQuery()
{
    return fail(
        ErrorCode::Forbidden,
        userText(
            "queries.postNeedsEditor",
            u"A query with the method POST runs only in a saved panel or rule, or when an Editor previews it or sends it to /api/ds/query"_s));
}

} // namespace mdash
