#include "features/datasources/queries/elastic/elasticoptions.h"

#include "base/asciitext.h"
#include "base/percentencoding.h"
#include "base/timeformat.h"
#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"
#include "panels/sourcetypes/sourcetype.h"

#include <QDateTime>

#include <array>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// Returns @p pattern with @p date applied to the parts outside brackets.
std::string indexName(std::string_view pattern, const std::function<std::string(std::string_view)> &date)
{
    std::string name;
    while (!pattern.empty()) {
        if (pattern.starts_with(',')) {
            name += ',';
            pattern.remove_prefix(1);
        } else if (pattern.starts_with('[')) {
            const std::size_t close = std::min(pattern.find(']'), pattern.size());
            name += pattern.substr(1, close - 1);
            pattern.remove_prefix(std::min(close + 1, pattern.size()));
        } else {
            const std::size_t end = std::min(pattern.find_first_of("[,"), pattern.size());
            name += date(pattern.substr(0, end));
            pattern.remove_prefix(end);
        }
    }
    return name;
}

std::string indexDate(std::string_view pattern, const QDateTime &time)
{
    int year = 0;
    const QString week = u"%1"_s.arg(time.date().weekNumber(&year), 2, 10, QChar(u'0'));
    const QString rest =
        fromUtf8(pattern).replace("GGGG"_L1, QString::number(year), Qt::CaseInsensitive).replace("WW"_L1, week, Qt::CaseInsensitive);
    return formatTimePattern(TimePoint(Millis(time.toMSecsSinceEpoch())), QTimeZone::utc(), rest.toStdString());
}

} // namespace

ElasticOptions::ElasticOptions(const DataSourceSettings &source) : product(sourceTypeOf(source.type).name)
{
    const JsonDocument document = jsonOrEmpty(source.jsonData);
    const JsonValue json = document.root();
    const std::array candidates{json["index"].string(), json["database"].string(), std::string_view(source.database),
                                std::string_view("*")};
    for (const std::string_view given : candidates) {
        if (index.empty())
            index = trimmed(given);
    }
    if (const std::string word = lowered(json["interval"].string());
        word.ends_with("ly") && (index.find('[') != std::string::npos || index.find("YY") != std::string::npos))
        period = word;
    timeField = json["timeField"].string().empty() ? "@timestamp" : json["timeField"].string();
    timeInterval = json["timeInterval"].string();
    messageField = json["logMessageField"].string();
    levelField = json["logLevelField"].string();
}

std::string ElasticOptions::indicesIn(const TimeRange &range) const
{
    constexpr qint64 maxIndices = 500;
    const Millis step = std::chrono::hours(period == "hourly" ? 1 : period == "daily" || period == "weekly" ? 24 : 28 * 24);
    if (period.empty() || range.length() / step > maxIndices)
        return allIndices();
    std::string all, last;
    for (TimePoint at = range.from; at < range.to + step; at += step) {
        const QDateTime time = QDateTime::fromMSecsSinceEpoch(epochMillisOf(std::min(at, range.to)), QTimeZone::utc());
        std::string name = indexName(index, [&time](std::string_view part) { return indexDate(part, time); });
        if (name != last)
            all.append(all.empty() ? "" : ",").append(name);
        last = std::move(name);
    }
    return all;
}

std::string ElasticOptions::allIndices() const
{
    return period.empty() ? index : indexName(index, [](std::string_view) { return "*"; });
}

std::string ElasticOptions::pathOf(std::string_view api) const
{
    return percentEncode(allIndices(), "*,:").append("/").append(api);
}

} // namespace mdash
