#include "features/datasources/queries/cloudwatch/cloudwatch.h"

#include "base/timeformat.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/cloudwatch/cloudwatchlists.h"
#include "features/datasources/queries/cloudwatch/metrictarget.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/queryzone.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sql/sqlrows.h"

#include <cmath>

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

Frame emptyAwsSeries(const std::string &label, const MetricTarget &target)
{
    const QStringList parts = fromUtf8(label).split(fromUtf8(awsLabelSeparator));
    Frame frame = emptyTable({{"Time", FieldType::Time}, {"Value", FieldType::Number}});
    Labels &labels = frame.fields.back().labels.emplace(Labels{{"Series", parts.front().toStdString()}});
    for (qsizetype part = 0; const auto &[name, values] : target.dimensions)
        labels[name] = isSingleAwsValue(values) ? values.front() : parts.value(++part).toStdString();
    for (const std::string &name : target.groupedBy) // as in Grafana, also if there are several
        labels[name] = label;
    const bool isFixed = !target.label.empty() && target.label.find("${") == std::string::npos;
    frame.name = frame.fields.back().config.displayNameFromDS = isFixed ? target.label : parts.front().toStdString();
    return frame;
}

Result<void> appendAwsPoints(Frame &frame, const AwsElement &result)
{
    const std::vector<AwsElement> &times = result["Timestamps"].children, &values = result["Values"].children;
    for (std::size_t row = 0; row < times.size(); ++row) {
        const auto time = parseSqlTime(times[row].text);
        if (!time || times.size() != values.size())
            return upstreamFailure(u"CloudWatch"_s, 200);
        appendRow(frame, *time, numberInText(values[row].text).value_or(NAN));
    }
    return {};
}

/// In seconds. 0 for an expression, unless it has a search that names a period.
qint64 namedAwsPeriod(const MetricTarget &target)
{
    static const QRegularExpression searchPeriod(uR"re(SEARCH\s*\(.*['"]\s*,\s*(\d{1,6})\s*\))re"_s);
    return target.kind == MetricTarget::Kind::Math ? searchPeriod.match(fromUtf8(target.expression)).captured(1).toLongLong()
                                                   : target.period;
}

/// CloudWatch omits the periods without data, and a line must not be drawn through them. An expression has the period of its inputs.
/// If @p inputPeriod is 0, that shows only in its points.
void setAwsInterval(Frame &frame, const MetricTarget &target, qint64 inputPeriod)
{
    Field &time = frame.fields.front();
    std::int64_t closest = inputPeriod * 1'000;
    for (std::size_t row = 1; row < frame.rows() && inputPeriod == 0; ++row) {
        const std::int64_t distance = time.values.times()[row] - time.values.times()[row - 1];
        closest = row == 1 ? distance : std::min(closest, distance);
    }
    time.config.intervalMs = static_cast<double>(std::max<std::int64_t>(target.period * 1'000, closest));
}

QString awsMessageText(const AwsElement &message)
{
    return fromUtf8(message["Code"].text + ": " + message["Value"].text).left(500);
}

/// A series with the status PartialData continues on the next page, under the same label.
Result<QueryStep> awsMetricFrames(const MetricTarget &target, qint64 inputPeriod, const AwsPages &pages)
{
    Frames frames;
    std::multimap<std::string, std::size_t> unfinished;
    std::vector<const AwsElement *> messages = awsMembers(pages, "Messages");
    for (const AwsElement &page : pages) {
        std::multimap<std::string, std::size_t> continuing;
        for (const AwsElement &result : page["MetricDataResults"].children) {
            const std::string &label = result["Label"].text, &status = result["StatusCode"].text;
            if (result["Id"].text != target.id)
                continue;
            const AwsElement &message = result["Messages"]["member"];
            if (message["Code"].text == "ArithmeticError" || status == "Forbidden" || status == "InternalError")
                return upstreamFailure(u"CloudWatch"_s, status == "InternalError" ? 500 : 400,
                                       message.name.empty() ? status : awsMessageText(message).toStdString());
            if (!message.name.empty())
                messages.push_back(&message);
            const std::size_t index =
                unfinished.contains(label) ? unfinished.extract(unfinished.lower_bound(label)).mapped() : frames.size();
            TRY(appendAwsPoints(index < frames.size() ? frames[index] : frames.emplace_back(emptyAwsSeries(label, target)), result));
            if (status == "PartialData")
                continuing.emplace(label, index);
        }
        unfinished.merge(continuing);
    }
    for (Frame &frame : frames)
        setAwsInterval(frame, target, inputPeriod);
    if (!messages.empty() || !unfinished.empty())
        addWarning(frames, missingDataNotice(messages.empty() ? u"PartialData"_s : awsMessageText(*messages.front())));
    signFrames(frames, {}, target.expression);
    return frames;
}

Result<QueryStep> cloudWatchQuery(const SourceQuery &asked)
{
    using enum MetricTarget::Kind;
    const auto &[source, query, settings, model] = asked;
    ModelReader reader(query.refId);
    if (reader.choice("queryMode", model["queryMode"], {"Metrics", "Annotations"}) == "Annotations" || query.queryType == "annotations")
        return cloudWatchAlarmHistory(asked);
    MetricTarget target = readMetricTarget(model, query, reader);
    while (std::ranges::count(textsIn(model["referencedQueries"].elements(), "id"), target.id) > 0)
        target.id += '_'; // panels send each query as A
    FormText form;
    form.add("StartTime", formatIsoTime(query.range.from))
        .add("EndTime", formatIsoTime(std::chrono::floor<std::chrono::minutes>(query.range.to) + std::chrono::minutes(1))) // exclusive
        .add("ScanBy", "TimestampAscending");
    const QTimeZone zone = TRY(zoneOfQuery(model));
    const QString offset = QDateTime::fromMSecsSinceEpoch(epochMillisOf(query.range.to), zone).toString(Qt::ISODate).right(6).remove(u':');
    target.addTo(form.addIfSet("LabelOptions.Timezone",
                               zone == QTimeZone::utc() ? std::string(model["timezoneUTCOffset"].string()) : offset.toStdString()),
                 1);
    const auto regionOf = [&asked](const JsonValue &owner) {
        const std::string_view region = owner["region"].string();
        return region.empty() || region == "default" ? asked.settings["defaultRegion"].string() : region;
    };
    qint64 inputPeriod = namedAwsPeriod(target);
    for (int number = 1; const JsonValue &other : model["referencedQueries"].elements()) {
        if (regionOf(other) != regionOf(model)) // AWS reports it as unknown
            continue;
        const MetricTarget input = readMetricTarget(other, query, reader);
        input.addTo(form, ++number);
        inputPeriod = std::max(inputPeriod, namedAwsPeriod(input));
    }
    TRY(reader.done());
    if (target.kind == Math || target.kind == Insights ? target.expression.empty() : target.space.empty() || target.name.empty())
        return Frames(); // as an editor leaves it
    const CloudWatchClient client = TRY(CloudWatchClient::of(asked, model["region"].string()));
    return client.call("GetMetricData", form, std::bind_front(awsMetricFrames, target, inputPeriod));
}

Result<QueryStep> cloudWatchHealth(const SourceQuery &asked)
{
    const CloudWatchClient client = TRY(CloudWatchClient::of(asked, {}));
    return client.call("ListMetrics", FormText().add("Namespace", "AWS/Billing"), [](const AwsPages &) { return Frames(); }, 1);
}

} // namespace

SourceProtocol cloudWatchProtocol()
{
    return {cloudWatchQuery, cloudWatchHealth, cloudWatchVariable};
}

} // namespace mdash
