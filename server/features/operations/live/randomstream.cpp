#include "features/operations/live/randomstream.h"

#include "base/json.h"

#include <QRandomGenerator>

namespace mdash {

RandomStream::RandomStream() : m_value(QRandomGenerator::global()->bounded(100.0)) {}

std::string_view RandomStream::schemaJson()
{
    return R"({"schema":{"name":"testdata","fields":[{"name":"Time","type":"time","typeInfo":{"frame":"time.Time"}},)"
           R"({"name":"Value","type":"number","typeInfo":{"frame":"float64"}},)"
           R"({"name":"Min","type":"number","typeInfo":{"frame":"float64"}},)"
           R"({"name":"Max","type":"number","typeInfo":{"frame":"float64"}}]}})";
}

std::string RandomStream::nextJson(TimePoint now)
{
    QRandomGenerator &random = *QRandomGenerator::global();
    const auto margin = [&] { return 0.01 + random.bounded(50.0); };
    m_value += random.generateDouble() - 0.5;
    std::string text;
    JsonWriter json(text);
    json.beginObject().key("data").beginObject().key("values").beginArray();
    json.beginArray().value(static_cast<qint64>(now.time_since_epoch().count())).endArray();
    for (const double value : {m_value, m_value - margin(), m_value + margin()})
        json.beginArray().value(value).endArray();
    json.endArray().endObject().endObject();
    return text;
}

} // namespace mdash
