#include "features/datasources/queries/clickhouse/clickhouseclient.h"

#include "api/codec/bodyreader.h"
#include "base/asciitext.h"
#include "base/commontexts.h"
#include "base/percentencoding.h"
#include "base/timezone.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/queryzone.h"
#include "features/datasources/queries/sql/sqlrows.h"

#include <QRegularExpression>
#include <ranges>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr auto clickHouse = "ClickHouse"_L1;

tl::unexpected<Error> invalidClickHouseSetting(const char *name, const UserText &expected, const JsonValue &value)
{
    return fail(ErrorCode::InvalidInput,
                withLabel("jsonData." + std::string(name),
                          userText("validation.expectedGot", u"expected %1, got %2"_s, expected, shownValue(name, value))));
}

/// Without the names that are no settings, could allow writes, or change how the result is written.
Result<FormText> customClickHouseSettings(const JsonValue &settings)
{
    static const QRegularExpression reserved(
        uR"(^(readonly|allow_ddl|profile|query|dialect|user|password|default_format|(de)?compress|session_id|date_time_output_format)$|\W)"_s,
        QRegularExpression::CaseInsensitiveOption);
    FormText form;
    for (const JsonValue &custom : settings["customSettings"].elements()) {
        const std::string name(custom["setting"].string()), value = textSetting(custom["value"]);
        if (name.empty() || (name == "readonly" && (value == "1" || value == "2")))
            continue;
        if (fromUtf8(name).contains(reserved))
            return fail(ErrorCode::InvalidInput,
                        userText("clickhouse.reservedSetting",
                                 u"jsonData.customSettings: %1 cannot be set, because queries are read-only and have a fixed format"_s,
                                 name.substr(0, 100)));
        form.add(name, value);
    }
    return form;
}

/// Without the statement and `readonly`.
Result<EgressRequest> clickHouseRequest(const SourceQuery &asked)
{
    static const QRegularExpression hostName(uR"(^([\w.-]+|\[[\da-fA-F:.]+\])\z)"_s);
    const JsonValue &settings = asked.settings, host = settings[settings["host"].string().empty() ? "server" : "host"];
    if (!host.text().trimmed().contains(hostName))
        return invalidClickHouseSetting("host", userText("expected.plainHost", u"a host name without scheme and port"_s), host);
    const qint64 port = TRY(clickHouseHttpPort(settings));
    FormText form = TRY(customClickHouseSettings(settings));
    form.addIfSet("database", settings["defaultDatabase"].string()).add("default_format", "JSONCompact").add("wait_end_of_query", "1");
    DataSourceSettings source = asked.source;
    source.url =
        (isSettingOn(settings["secure"]) ? "https://" : "http://") + std::string(trimmed(host.string())) + ':' + std::to_string(port);
    source.basicAuth = true;
    source.basicAuthUser = settings["username"].string().empty() ? "default" : settings["username"].string();
    source.secureJsonData["basicAuthPassword"] = secretOf(source, "password");
    EgressRequest request = TRY(requestTo(source, percentEncode(settings["path"].string(), "/"), form.text()));
    for (const JsonValue &header : settings["httpHeaders"].elements()) {
        if (const std::string name(header["name"].string()); !name.empty())
            request.headers.emplace_back(name, header["secure"].boolean()
                                                   ? secretOf(source, "secureHttpHeaders." + name).reveal().toStdString()
                                                   : textSetting(header["value"]));
    }
    const qint64 seconds = integerSetting(settings["queryTimeout"]);
    request.timeout = std::chrono::seconds(seconds > 0 ? std::min<qint64>(seconds, 300) : 60);
    if (port != integerSetting(settings["port"]))
        request.server += u" (HTTP, %1)"_s.arg(port);
    request.keepsBeginning = true;
    return request;
}

struct ClickHouseColumn
{
    FieldType type;
    std::optional<QTimeZone> zone; // of times that come without an offset
    bool holdsOnlyNumbers = false; // a list, tuple or map, whose integers of 64 bits come in quotes

    [[nodiscard]] std::string cell(const JsonValue &value) const
    {
        if (type == FieldType::Boolean)
            return isSettingOn(value) ? "t" : "f";
        static const QRegularExpression quotedInteger(uR"re("(-?\d+)"(?!:))re"_s);
        if (holdsOnlyNumbers)
            return fromUtf8(textSetting(value)).replace(quotedInteger, u"\\1"_s).toStdString();
        const auto wallClock = zone && !value.string().ends_with('Z') ? parseSqlTime(value.string()) : std::nullopt;
        if (!wallClock)
            return textSetting(value);
        return QDateTime::fromMSecsSinceEpoch(fromWallClock(*wallClock, *zone), Qt::UTC).toString(Qt::ISODateWithMs).toStdString();
    }
};

Result<ClickHouseColumn> clickHouseColumn(QString type, const std::string &serverZone, const QTimeZone &zoneOfDays)
{
    static const QRegularExpression wrappers(uR"(^((Nullable|LowCardinality)\(|SimpleAggregateFunction\(\w+, )+)"_s),
        ofNumbers(uR"(^(Array|Tuple|Map)\((String,)?(Array|Tuple|Nullable|U?Int\d+|Float\d+|[(), ])+$)"_s),
        number(uR"(^(U?Int\d|B?Float|Decimal))"_s);
    type.remove(wrappers);
    if (type.startsWith("DateTime"_L1) && !serverZone.empty()) {
        const QTimeZone zone = TRY(parseTimeZone(type.contains(u'\'') ? type.section(u'\'', 1, 1).toStdString() : serverZone));
        return ClickHouseColumn{FieldType::Time, zone};
    }
    using enum FieldType;
    if ((type.startsWith("Date"_L1) && !type.startsWith("DateTime"_L1)) && zoneOfDays != QTimeZone::utc())
        return ClickHouseColumn{Time, zoneOfDays};
    return ClickHouseColumn{type.startsWith("Date"_L1)   ? Time
                            : type.startsWith("Bool"_L1) ? Boolean
                            : type.contains(number)      ? Number
                                                         : String,
                            {},
                            type.contains(ofNumbers) && (type.startsWith("Map"_L1) || !type.contains("String"_L1))};
}

Result<JsonDocument> clickHouseResult(const EgressResponse &response)
{
    const auto document = JsonDocument::parse(response.body, {.bytes = response.body.size()});
    if (response.status == 200 && document && document->root()["meta"].isArray() && !document->root()["exception"].exists())
        return document;
    const std::string_view text = document ? document->root()["exception"].string() : std::string_view(response.body);
    const std::size_t at = response.status == 200 && !document ? text.rfind("Code: ") : text.find("Code: ");
    if (at != std::string_view::npos) // many faults of a query come with status 500
        return upstreamFailure(clickHouse, response.status == 401 || response.status > 501 ? response.status : 400,
                               trimmed(text.substr(at)));
    if (response.status == 200 && !text.starts_with('<'))
        return fail(ErrorCode::InvalidInput,
                    userText("clickhouse.format", u"ClickHouse did not return JSONCompact: remove any FORMAT clause"_s));
    return responseFailure(clickHouse, response);
}

Result<Frame> clickHouseTable(const EgressResponse &response, bool keepsText, const std::string &serverZone, const QTimeZone &zoneOfDays,
                              std::vector<QString> *types = nullptr)
{
    constexpr std::size_t maxRows = 1'000'000;
    const JsonDocument result = TRY(clickHouseResult(response));
    SqlRows rows(maxRows, keepsText);
    std::vector<ClickHouseColumn> columns;
    for (const JsonValue &column : result.root()["meta"].elements()) {
        const ClickHouseColumn read = TRY(clickHouseColumn(column["type"].text(), serverZone, zoneOfDays));
        columns.push_back(read);
        if (types)
            types->push_back(column["type"].text());
        rows.addColumn(column["name"].string(), columns.back().type);
    }
    for (const JsonValue &row : result.root()["data"].elements()) {
        const std::vector<JsonValue> cells = row.elements();
        if (cells.size() != columns.size() && !response.isCut)
            return upstreamFailure(clickHouse, response.status);
        if (cells.size() != columns.size() || !rows.beginRow())
            break;
        for (std::size_t i = 0; i < cells.size(); ++i) {
            const std::string text = columns[i].cell(cells[i]);
            rows.addCell(i, cells[i].isNull() ? nullptr : text.data(), text.size());
        }
    }
    return rows.takeTable();
}

bool hasRepeatedHour(const Column &times, const QTimeZone &zone)
{
    constexpr qint64 hour = 3'600'000;
    const auto offsetAt = [&zone](qint64 time) { return zone.offsetFromUtc(QDateTime::fromMSecsSinceEpoch(time, Qt::UTC)); };
    std::set<qint64> hours;
    for (std::size_t row = 0; row < times.size(); ++row) {
        if (!times.isNull(row))
            hours.insert(times.times()[row] / hour * hour);
    }
    return std::ranges::any_of(hours, [&](qint64 start) { return offsetAt(start - hour) > offsetAt(start + hour); });
}

/// What a result that was written without the node's settings may have lost.
std::vector<Notice> doubtsOfClickHouseTable(const Frame &table, const std::vector<QString> &types, const std::string &serverZone)
{
    std::vector<Notice> notices;
    for (std::size_t i = 0; i < std::min(types.size(), table.fields.size()); ++i) {
        const Field &field = table.fields[i];
        const auto isNull = [&field](std::size_t row) { return field.values.isNull(row); };
        if (types[i].contains("Float"_L1) && std::ranges::any_of(std::views::iota(std::size_t(0), table.rows()), isNull))
            notices.push_back(
                {"info", userText("clickhouse.nullMayBeNaN",
                                  u"%1: an empty value may be NaN or infinite, which this server returns as null."_s, field.name)});
        const auto column = clickHouseColumn(types[i], serverZone, QTimeZone::utc());
        if (column && column->zone && field.type() == FieldType::Time && hasRepeatedHour(field.values, *column->zone))
            notices.push_back(
                {"info", userText("clickhouse.repeatedHour",
                                  u"%1: times at the end of summer time may be an hour off. Convert them to UTC with toTimeZone()."_s,
                                  field.name)});
    }
    return notices;
}

struct ClickHouseCall
{
    EgressRequest request;
    std::string sql;
    bool keepsText;
    std::function<Result<Frames>(Frame)> finish;
    QTimeZone zoneOfDays;

    [[nodiscard]] QueryStep withOwnSettings() const
    {
        static const QRegularExpression refusal(
            uR"((Cannot (modify|override)|cannot be overrid|[Uu]nknown setting|Setting '?\w+'? (is neither|should)))"_s);
        EgressRequest post = request;
        post.method = "POST";
        post.headers.emplace_back("Content-Type", "text/plain; charset=utf-8");
        post.body = sql;
        post.url += "&date_time_output_format=iso&output_format_json_quote_denormals=1&output_format_json_quote_64bit_integers=1"
                    "&cancel_http_readonly_queries_on_client_close=1&readonly=2";
        if (post.url.find("max_execution_time=") == std::string::npos)
            post.url += "&max_execution_time=" + std::to_string(request.timeout.value_or(Millis(0)).count() / 1'000);
        return {std::move(post), [*this](const EgressResponse &response) -> Result<QueryStep> {
                    auto table = clickHouseTable(response, keepsText, {}, zoneOfDays);
                    if (!table && table.error().detail.contains(refusal))
                        return withoutOwnSettings();
                    return QueryStep::from(std::move(table).and_then(finish));
                }};
    }

    /// For read-only accounts and old servers. The server treats every GET as read-only, and writes times in its own zone.
    [[nodiscard]] QueryStep withoutOwnSettings() const
    {
        return {get("SELECT timezone()"), [*this](const EgressResponse &response) -> Result<QueryStep> {
                    const Frame zone = TRY(clickHouseTable(response, true, {}, zoneOfDays));
                    if (zone.rows() != 1 || zone.fields.front().type() != FieldType::String)
                        return upstreamFailure(clickHouse, response.status);
                    return QueryStep(get(sql), [*this, name = zone.fields.front().values.strings().front()](const EgressResponse &result) {
                        return framesWithDoubts(result, name);
                    });
                }};
    }

    [[nodiscard]] Result<Frames> framesWithDoubts(const EgressResponse &response, const std::string &serverZone) const
    {
        std::vector<QString> types;
        Frame table = TRY(clickHouseTable(response, keepsText, serverZone, zoneOfDays, &types));
        const std::vector<Notice> doubts = doubtsOfClickHouseTable(table, types, serverZone);
        Frames frames = TRY(finish(std::move(table))); // it takes a notice of the table for a cut
        if (!frames.empty())
            std::ranges::copy(doubts, std::back_inserter(frames.front().meta.notices));
        return frames;
    }

    [[nodiscard]] EgressRequest get(const std::string &statement) const
    {
        EgressRequest own = request;
        own.url += "&query=" + percentEncode(statement);
        return own;
    }
};

} // namespace

Result<qint64> clickHouseHttpPort(const JsonValue &settings)
{
    const qint64 port = integerSetting(settings["port"]);
    const bool isNative = lowered(settings["protocol"].string()) != "http";
    if (textSetting(settings["port"]).empty())
        return isSettingOn(settings["secure"]) ? 8443 : 8123;
    if (isNative && (port == 9000 || port == 9440))
        return port == 9000 ? 8123 : 8443;
    if (port < 1 || port > 65'535 || (isNative && !settings["protocol"].string().empty()))
        return invalidClickHouseSetting("port", userText("expected.httpPort", u"the port of the HTTP interface, with the protocol http"_s),
                                        settings["port"]);
    return port;
}

Result<QueryStep> askClickHouse(const SourceQuery &asked, std::string sql, bool keepsText, std::function<Result<Frames>(Frame)> finish)
{
    EgressRequest request = TRY(clickHouseRequest(asked));
    const QTimeZone zone = TRY(zoneOfQuery(asked.model, !keepsText));
    return ClickHouseCall{std::move(request), std::move(sql), keepsText, std::move(finish), zone}.withOwnSettings();
}

} // namespace mdash
