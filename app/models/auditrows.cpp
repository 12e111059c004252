#include "models/auditrows.h"

#include "base/json.h"
#include "models/auditmessages.h"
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
        const bool isTheOnlyOne = path.isEmpty() && value.size() == 1;
        for (int index = 0; const JsonValue &inner : value.elements())
            collectValues(inner, isTheOnlyOne ? path : path + u"[%1]"_s.arg(index++), into);
    } else if (!path.isEmpty()) {
        into[path] = value.string().empty() ? QString::fromStdString(value.json()) : value.text();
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

Cell auditResultCell(const AuditEvent &event)
{
    const State state = event.result == "ok"_L1 ? State::Ok : event.result == "failed"_L1 ? State::Down : State::Unknown;
    return {auditResultText(event.result), {}, state, event.message};
}

QString auditActorKindText(const QString &kind)
{
    return kind == "command-line"_L1 ? AuditRows::tr("Command line")
           : kind == "anonymous"_L1  ? AuditRows::tr("Anonymous")
                                     : auditKindText(kind);
}

/// The server lists the objects that match the search first.
Cell affectedCell(const AuditEvent &event)
{
    QStringList lines;
    for (const AffectedObject &each : event.affected) {
        const QString text = each.change == "created"_L1    ? AuditRows::tr("Created: %1")
                             : each.change == "deleted"_L1  ? AuditRows::tr("Deleted: %1")
                             : each.change == "restored"_L1 ? AuditRows::tr("Restored: %1")
                                                            : AuditRows::tr("Changed: %1");
        const QString kind = auditKindText(each.kind);
        lines.append(text.arg(each.name.isEmpty() ? kind : u"%1 (%2)"_s.arg(each.name.simplified(), kind)));
    }
    const auto first = [&](qsizetype count) {
        QStringList shown = lines.mid(0, count);
        if (event.affectedCount > shown.size())
            shown.append(AuditRows::tr("%1 in total. The export lists them all.").arg(event.affectedCount));
        return shown.join(u'\n');
    };
    return {first(6), {}, State::None, first(40)};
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
    return {{u"when"_s, AuditRows::tr("Time")},
            {u"what"_s, AuditRows::tr("Event")},
            {u"result"_s, AuditRows::tr("Result")},
            {u"reason"_s, AuditRows::tr("Reason"), false, true}};
}

std::vector<Row> auditRows(const std::vector<AuditEvent> &events)
{
    std::vector<Row> rows;
    for (const AuditEvent &event : events) {
        rows.push_back(
            {QString::number(event.id),
             {{timeText(event.time), event.id}, tippedCell(auditMessage(event)), auditResultCell(event), tippedCell(event.reason)}});
    }
    return rows;
}

std::vector<Column> objectHistoryColumns()
{
    std::vector<Column> columns = auditColumns();
    columns.resize(2);
    return columns;
}

std::vector<Row> objectHistoryRows(const AuditPage &page)
{
    std::vector<Row> rows = auditRows(page.events);
    for (Row &row : rows)
        row.cells.resize(2);
    return rows;
}

std::vector<std::pair<QString, Cell>> auditFacts(const AuditEvent &event)
{
    const auto plain = [](const QString &text) { return Cell{text.simplified(), {}}; };
    const auto named = [&](const QString &name, const QString &kind) {
        return plain(name.isEmpty() ? kind : u"%1 (%2)"_s.arg(name, kind));
    };
    const QString request = event.status > 0 ? u"%1 → %2"_s.arg(event.action, QString::number(event.status)) : event.action;
    const QString callersOrganisation = event.orgName.isEmpty() && event.orgId ? QString::number(event.orgId) : event.orgName;
    const QString organisation = !event.action.contains(" /api/orgs"_L1) ? callersOrganisation
                                 : event.kind == "user"_L1               ? event.relatedName
                                                                         : QString();
    return {
        {AuditRows::tr("Result"), auditResultCell(event)},
        {AuditRows::tr("Error"), plain(event.message)},
        {AuditRows::tr("Time"), plain(exactTimeText(event.time))},
        {AuditRows::tr("By"), named(event.actor, auditActorKindText(event.actorKind))},
        {AuditRows::tr("Object"), named(auditObjectName(event), auditKindText(event.kind))},
        {AuditRows::tr("Affected"), affectedCell(event)},
        {AuditRows::tr("Organisation"), plain(organisation)},
        {AuditRows::tr("Reason"), plain(event.reason)},
        {AuditRows::tr("Node"), plain(event.address.isEmpty() ? event.node : AuditRows::tr("%1, from %2").arg(event.node, event.address))},
        {AuditRows::tr("Request"), plain(request)},
        {AuditRows::tr("Trace ID"), plain(event.traceId)}};
}

std::vector<Column> changeColumns()
{
    return {{u"member"_s, AuditRows::tr("Field")}, {u"before"_s, AuditRows::tr("Before")}, {u"after"_s, AuditRows::tr("After")}};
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
