#include "models/auditrows.h"

#include "base/json.h"
#include "client/servertext.h"
#include "models/texts.h"

#include <QCoreApplication>
#include <QDateTime>

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct AuditRows
{
    Q_DECLARE_TR_FUNCTIONS(AuditRows)
};

using ValuesByPath = std::map<QString, QString>;

void collectValues(const JsonValue &value, const QString &path, ValuesByPath &into)
{
    if (value.isObject() && (value.size() > 0 || path.isEmpty())) {
        for (const auto &[key, inner] : value.members()) {
            const QString name = QString::fromUtf8(key.data(), static_cast<qsizetype>(key.size()));
            collectValues(inner, path.isEmpty() ? name : path + u'.' + name, into);
        }
    } else if (value.isArray() && value.size() > 0) {
        for (int index = 0; const JsonValue &inner : value.elements())
            collectValues(inner, path + u"[%1]"_s.arg(index++), into);
    } else {
        into[path] = QString::fromStdString(value.json());
    }
}

ValuesByPath valuesOf(const std::optional<RawJson> &json)
{
    ValuesByPath values;
    if (const auto document = JsonDocument::parse(json ? json->text : "{}"))
        collectValues(document->root(), {}, values);
    return values;
}

Cell tippedCell(const QString &text)
{
    return {text.left(300), {}, State::None, text.left(2'000)};
}

constexpr std::size_t auditObjectColumn = 3;

/// Empty where something was made or deleted: that is all of its values.
QString alterationText(const AuditEvent &event)
{
    QStringList values;
    for (const Row &row : event.before &&event.after ? changeRows(event) : std::vector<Row>()) {
        const QString member = row.cells[0].text.section(u'.', -1);
        if (member != "updatedAt"_L1 && member != "avatarUrl"_L1)
            values.append(u"%1: %2 → %3"_s.arg(member, row.cells[1].text, row.cells[2].text));
    }
    return values.join(u"; "_s);
}

} // namespace

QString auditResultText(const QString &result)
{
    return result == "ok"_L1        ? AuditRows::tr("Done")
           : result == "failed"_L1  ? AuditRows::tr("Failed")
           : result == "unknown"_L1 ? AuditRows::tr("Unknown")
                                    : result;
}

std::vector<Column> auditColumns()
{
    return {{u"when"_s, AuditRows::tr("When")},     {u"who"_s, AuditRows::tr("Who")},     {u"what"_s, AuditRows::tr("What")},
            {u"object"_s, AuditRows::tr("Object")}, {u"where"_s, AuditRows::tr("Where")}, {u"result"_s, AuditRows::tr("Result")},
            {u"reason"_s, AuditRows::tr("Reason")}};
}

std::vector<Row> auditRows(const std::vector<AuditEvent> &events)
{
    const auto cut = [](const QString &text, qsizetype most) {
        return Cell{text.size() > most ? text.left(most - 1) + u'…' : text, {}, State::None, text};
    };
    std::vector<Row> rows;
    for (const AuditEvent &event : events) {
        const State state = event.result == "ok"_L1 ? State::Ok : event.result == "failed"_L1 ? State::Down : State::Unknown;
        rows.push_back({QString::number(event.id),
                        {{timeText(event.time), event.id},
                         cut(event.actor.isEmpty() ? event.actorKind : event.actor, 30),
                         cut(event.action, 48),
                         cut((event.kind + u' ' + event.object).trimmed(), 36),
                         {event.address.isEmpty() ? event.node : AuditRows::tr("%1, from %2").arg(event.node, event.address), {}},
                         {auditResultText(event.result), {}, state, serverText(event.message)},
                         tippedCell(event.reason)}});
    }
    return rows;
}

std::vector<Column> objectHistoryColumns()
{
    std::vector<Column> columns = auditColumns();
    columns[auditObjectColumn] = {u"change"_s, AuditRows::tr("Change")};
    return columns;
}

std::vector<Row> objectHistoryRows(const AuditPage &page)
{
    std::vector<Row> rows = auditRows(page.events);
    for (std::size_t i = 0; i < rows.size(); ++i)
        rows[i].cells[auditObjectColumn] = tippedCell(alterationText(page.events[i]));
    return rows;
}

QString auditFacts(const AuditEvent &event)
{
    const QString result =
        event.status > 0 ? u"%1 (%2)"_s.arg(auditResultText(event.result)).arg(event.status) : auditResultText(event.result);
    const std::pair<QString, QString> facts[] = {
        {AuditRows::tr("What"), event.action},
        {AuditRows::tr("Object"), (event.kind + u' ' + event.object).trimmed()},
        {AuditRows::tr("Who"), u"%1 (%2)"_s.arg(event.actor, event.actorKind).trimmed()},
        {AuditRows::tr("When"), QDateTime::fromMSecsSinceEpoch(event.time).toString(u"yyyy-MM-dd HH:mm:ss.zzz t"_s)},
        {AuditRows::tr("Result"), (result + u' ' + serverText(event.message)).trimmed()},
        {AuditRows::tr("Reason"), event.reason},
        {AuditRows::tr("Trace"), event.traceId}};
    QStringList lines;
    for (const auto &[title, value] : facts) {
        if (!value.isEmpty())
            lines.append(AuditRows::tr("%1: %2").arg(title, value.simplified()));
    }
    return lines.join(u'\n');
}

std::vector<Column> changeColumns()
{
    return {{u"member"_s, AuditRows::tr("Member")}, {u"before"_s, AuditRows::tr("Before")}, {u"after"_s, AuditRows::tr("After")}};
}

std::vector<Row> changeRows(const AuditEvent &event)
{
    std::map<QString, std::pair<QString, QString>> both;
    for (const auto &[path, value] : valuesOf(event.before))
        both[path].first = value;
    for (const auto &[path, value] : valuesOf(event.after))
        both[path].second = value;
    const auto cell = [](const QString &value) { return tippedCell(value.isEmpty() ? u"–"_s : value); };
    std::vector<Row> rows;
    for (const auto &[path, values] : both) {
        if (values.first != values.second)
            rows.push_back({u"%1 %2"_s.arg(event.id).arg(path), {tippedCell(path), cell(values.first), cell(values.second)}});
    }
    return rows;
}

} // namespace mdash::console
