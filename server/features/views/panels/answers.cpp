#include "features/views/panels/answers.h"

#include "platform/crypto/digest.h"

#include <numeric>

namespace mdash {
namespace {

std::size_t pointsInRow(const Frame &frame)
{
    return frame.fields.size() > 1 ? frame.fields.size() - 1 : 1;
}

} // namespace

bool isFailure(const QueryResult &answer)
{
    return answer.error.has_value();
}

bool isFailure(const VariableAnswer &answer)
{
    return !answer.has_value();
}

void setFailure(QueryResult &answer, const Error &error)
{
    answer.error = error;
}

void setFailure(VariableAnswer &answer, const Error &error)
{
    answer = tl::unexpected(error);
}

std::size_t sizeOf(const VariableAnswer &answer)
{
    std::size_t bytes = 200;
    if (answer) {
        for (const std::string &value : *answer)
            bytes += sizeof(std::string) + value.size();
    }
    return bytes;
}

std::size_t pointsOf(const Frames &frames)
{
    std::size_t points = 0;
    for (const Frame &frame : frames)
        points += frame.rows() * pointsInRow(frame);
    return points;
}

void keepFirstRows(Frame &frame, std::size_t most)
{
    if (frame.rows() <= most)
        return;
    std::vector<std::size_t> rows(most);
    std::iota(rows.begin(), rows.end(), std::size_t{0});
    for (Field &field : frame.fields)
        field.values = field.values.selected(rows);
}

void keepFirstPoints(Frames &frames, std::size_t most)
{
    auto frame = frames.begin();
    for (; frame != frames.end() && most >= pointsInRow(*frame); ++frame) {
        keepFirstRows(*frame, most / pointsInRow(*frame));
        most -= frame->rows() * pointsInRow(*frame);
    }
    frames.erase(frame, frames.end());
}

std::string flightKey(OrgId orgId, const DataSourceSettings &source, const DataQuery &query)
{
    std::string key;
    for (const qint64 number :
         {orgId.value, source.id.value, source.version, source.session.value,
          static_cast<qint64>(query.range.from.time_since_epoch().count()), static_cast<qint64>(query.range.to.time_since_epoch().count()),
          static_cast<qint64>(query.interval.count()), query.maxDataPoints, query.panelId})
        key += std::to_string(number) + '|';
    key += query.feedsExpression ? 'x' : '|';
    constexpr std::size_t longModel = 4'096; // a flight has several copies of its key
    const std::string model = query.model.size() < longModel ? query.model : sha256Hex(query.model).toStdString();
    return key + query.refId + '|' + query.datasourceUid + '|' + query.queryType + '|' + model;
}

} // namespace mdash
