#include "client/viewlines.h"

#include <cmath>

namespace mdash::console {
namespace {

std::string bytesOf(const JsonValue &value)
{
    return std::string(value.string());
}

view::Numbers numbersIn(const JsonValue &list)
{
    view::Numbers numbers;
    for (const JsonValue &value : list.elements())
        numbers.push_back(value.number(std::nan("")));
    return numbers;
}

std::vector<std::string> textsIn(const JsonValue &list)
{
    std::vector<std::string> texts;
    for (const JsonValue &value : list.elements())
        texts.push_back(bytesOf(value));
    return texts;
}

std::optional<double> numberIn(const JsonValue &value)
{
    return value.isNumber() ? std::optional(value.number()) : std::nullopt;
}

view::TimeSeriesBody readTimeSeries(const JsonValue &json)
{
    view::TimeSeriesBody body;
    if (const JsonValue x = json["x"]; x["t"].isArray()) {
        std::vector<std::int64_t> times;
        for (const JsonValue &time : x["t"].elements())
            times.push_back(time.integer());
        body.x = std::move(times);
    } else {
        body.x = view::EvenTimes{x["start"].integer(), x["step"].integer(1),
                                 static_cast<std::size_t>(std::max<qint64>(0, x["count"].integer()))};
    }
    body.range = {json["range"]["from"].integer(), json["range"]["to"].integer()};
    for (const JsonValue &each : json["series"].elements()) {
        view::Series series;
        series.name = bytesOf(each["name"]);
        series.colour = bytesOf(each["colour"]);
        series.values = numbersIn(each["values"]);
        series.width = each["width"].number(1);
        series.fill = each["fill"].number();
        series.hidden.viz = each["hidden"]["viz"].boolean();
        body.series.push_back(std::move(series));
    }
    for (const JsonValue &each : json["axes"].elements()) {
        view::Axis axis;
        axis.unit.id = bytesOf(each["unit"]["id"]);
        if (each["unit"]["decimals"].isNumber())
            axis.unit.decimals = static_cast<int>(each["unit"]["decimals"].integer());
        axis.min = numberIn(each["min"]);
        axis.max = numberIn(each["max"]);
        body.axes.push_back(std::move(axis));
    }
    return body;
}

view::StatsBody readStats(const JsonValue &json)
{
    view::StatsBody body;
    for (const JsonValue &each : json["items"].elements()) {
        view::StatItem item;
        item.name = bytesOf(each["name"]);
        item.text = bytesOf(each["text"]);
        item.prefix = bytesOf(each["prefix"]);
        item.suffix = bytesOf(each["suffix"]);
        item.colour = bytesOf(each["colour"]);
        body.items.push_back(std::move(item));
    }
    return body;
}

view::TableBody readTable(const JsonValue &json)
{
    view::TableBody body;
    for (const JsonValue &each : json["columns"].elements())
        body.columns.push_back({.name = bytesOf(each["name"])});
    for (const JsonValue &row : json["rows"].elements()) {
        std::vector<view::Cell> cells;
        for (const JsonValue &cell : row.elements())
            cells.push_back({.text = bytesOf(cell["t"])});
        body.rows.push_back(std::move(cells));
    }
    return body;
}

view::Body readBody(const JsonValue &json)
{
    if (json["timeseries"].isObject())
        return readTimeSeries(json["timeseries"]);
    if (json["stats"].isObject())
        return readStats(json["stats"]);
    if (json["table"].isObject())
        return readTable(json["table"]);
    if (json["text"].isObject())
        return view::TextBody{{}, bytesOf(json["text"]["plain"])};
    if (const JsonValue slices = json["slices"]; slices.isObject()) {
        view::SlicesBody body;
        for (const JsonValue &each : slices["items"].elements())
            body.items.push_back({.name = bytesOf(each["name"]), .text = bytesOf(each["text"])});
        return body;
    }
    if (const JsonValue bars = json["bars"]; bars.isObject()) {
        view::BarsBody body;
        body.categories = textsIn(bars["categories"]);
        for (const JsonValue &each : bars["series"].elements())
            body.series.push_back({.name = bytesOf(each["name"]), .texts = textsIn(each["texts"])});
        return body;
    }
    if (const JsonValue spans = json["spans"]; spans.isObject()) {
        view::SpansBody body;
        for (const JsonValue &row : spans["rows"].elements()) {
            const auto all = row["spans"].elements();
            body.rows.push_back({bytesOf(row["name"]),
                                 all.empty() ? std::vector<view::Span>() : std::vector<view::Span>{{.text = bytesOf(all.back()["text"])}}});
        }
        return body;
    }
    if (const JsonValue logs = json["logs"]; logs.isObject()) {
        view::LogsBody body;
        for (const JsonValue &line : logs["lines"].elements())
            body.lines.push_back({.time = line["time"].integer(), .level = bytesOf(line["level"]), .text = bytesOf(line["text"])});
        return body;
    }
    return {};
}

PanelView readView(const JsonValue &json)
{
    PanelView view;
    const std::string_view state = json["state"].string();
    view.type = bytesOf(json["type"]);
    view.state = state == "done"     ? view::PanelState::Done
                 : state == "nodata" ? view::PanelState::NoData
                 : state == "error"  ? view::PanelState::Error
                                     : view::PanelState::Unsupported;
    view.title = bytesOf(json["title"]);
    view.noValue = bytesOf(json["noValue"]);
    if (json["error"].isObject())
        view.error = view::PanelError{.message = bytesOf(json["error"]["message"])};
    view.body = readBody(json);
    return view;
}

void readLayout(const JsonValue &line, DashboardContent &content)
{
    content.title = line["title"].text();
    content.panels.clear(); // the newest counts
    for (const JsonValue &each : line["layout"].elements()) {
        const auto number = [&](std::string_view name) { return static_cast<int>(std::clamp<qint64>(each[name].integer(), 0, 100'000)); };
        content.panels.push_back({each["id"].integer(), static_cast<int>(each["repeatIndex"].integer(-1)), each["type"].text(),
                                  each["title"].text(), number("x"), number("y"), number("w"), number("h")});
    }
}

} // namespace

Result<DashboardContent> readDashboardContent(const QByteArray &lines)
{
    DashboardContent content;
    for (const QByteArray &line : lines.split('\n')) {
        if (line.isEmpty())
            continue;
        const auto document = JsonDocument::parse(std::string_view(line.constData(), static_cast<std::size_t>(line.size())));
        if (!document)
            return fail(ErrorCode::BadGateway, document.error().detail);
        const JsonValue root = document->root();
        const std::string_view kind = root["kind"].string();
        if (kind == "dashboard")
            readLayout(root, content);
        else if (kind == "panel" && root["view"].isObject())
            content.views[{root["id"].integer(), static_cast<int>(root["repeatIndex"].integer(-1))}] = readView(root["view"]);
        else if (kind == "error")
            content.problem = root["message"].text();
    }
    return content;
}

} // namespace mdash::console
