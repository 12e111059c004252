#include "pages/datasources/sourcerows.h"

#include "client/servertext.h"
#include "models/texts.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct SourceTexts
{
    Q_DECLARE_TR_FUNCTIONS(DataSources)
};

template<class Entry>
Cell unknownReportCell(const Entry &entry)
{
    return {u"–"_s, -1, State::None, entry.report && !*entry.report ? entry.report->error().detail : QString()};
}

Cell sourceHealthCell(const SourceHealthEntry &health)
{
    if (!health.report || !*health.report)
        return unknownReportCell(health);
    const auto &nodes = (*health.report)->nodes;
    QStringList others;
    for (const SourceHealthAtNode &node : nodes) {
        if (node.status != "OK"_L1)
            others.append(node.name);
    }
    const QString tip = SourceTexts::tr("Tested at %1").arg(timeText(health.at));
    if (others.isEmpty())
        return {SourceTexts::tr("Works from all nodes"), 0, State::Ok, tip};
    if (others.size() == std::ssize(nodes))
        return {SourceTexts::tr("Works from no node"), 2, State::Down, tip};
    return {SourceTexts::tr("Not from %1").arg(others.join(u", "_s)), 1, State::Degraded, tip};
}

Cell latencyCell(const SourceHealthAtNode &load, const QString &tip = {})
{
    return load.queries > 0 ? Cell{SourceTexts::tr("%1 ms").arg(numberText(load.p95Ms)), load.p95Ms, State::None, tip} : Cell{u"–"_s, -1};
}

Cell queryErrorsCell(const SourceHealthAtNode &load, const QString &text, const QString &tip = {})
{
    return load.queries > 0 ? Cell{text, load.errors, load.errors > 0 ? State::Warning : State::None, tip} : Cell{u"–"_s, -1};
}

/// The sums of all nodes, with the name and percentile of the slowest.
SourceHealthAtNode wholeLoadOf(const SourceHealthEntry &health)
{
    SourceHealthAtNode whole;
    for (const SourceHealthAtNode &node :
         health.report ? health.report->value_or(SourceHealthReport()).nodes : std::vector<SourceHealthAtNode>()) {
        whole.queries += node.queries;
        whole.errors += node.errors;
        if (node.queries > 0 && node.p95Ms >= whole.p95Ms) {
            whole.p95Ms = node.p95Ms;
            whole.name = node.name;
        }
    }
    return whole;
}

Cell sourceUsageCell(const SourceUsageEntry &usage)
{
    if (!usage.report || !*usage.report)
        return unknownReportCell(usage);
    const SourceUsage &found = **usage.report;
    const QString text = sourceUsageText(found);
    return {text.isEmpty() ? SourceTexts::tr("Nothing") : text,
            static_cast<int>(found.dashboards.size() + found.libraryPanels.size() + found.rules.size())};
}

} // namespace

std::vector<Column> sourceColumns()
{
    return {{u"name"_s, SourceTexts::tr("Name")},     {u"type"_s, SourceTexts::tr("Type")},
            {u"url"_s, SourceTexts::tr("Address")},   {u"default"_s, SourceTexts::tr("Default")},
            {u"used"_s, SourceTexts::tr("Used by")},  {u"health"_s, SourceTexts::tr("Health")},
            {u"p95"_s, SourceTexts::tr("p95"), true}, {u"errors"_s, SourceTexts::tr("Errors"), true}};
}

Row sourceRow(const ListedSource &source, const SourceUsageEntry &usage, const SourceHealthEntry &health)
{
    static const QRegularExpression credentials(u"[^/]*@|[?#].*"_s);
    const QString url = QString(source.url).remove(credentials);
    const SourceHealthAtNode load = wholeLoadOf(health);
    const QString span = SourceTexts::tr("Of the queries in the 15 minutes before %1.").arg(timeText(health.at));
    return {source.uid,
            {{source.readOnly ? SourceTexts::tr("%1 (provisioned)").arg(source.name) : source.name, {}},
             {source.typeName.isEmpty() ? source.type : source.typeName, {}},
             {url, {}, State::None, url},
             {source.isDefault ? SourceTexts::tr("Yes") : QString(), {}},
             sourceUsageCell(usage),
             sourceHealthCell(health),
             latencyCell(load, span + u' ' + SourceTexts::tr("At the slowest node, %1.").arg(load.name)),
             queryErrorsCell(load, SourceTexts::tr("%1 of %2").arg(numberText(load.errors), numberText(load.queries)), span)}};
}

State sourceState(const SourceHealthEntry &health)
{
    return sourceHealthCell(health).state;
}

std::vector<Column> sourceHealthColumns()
{
    return {{u"node"_s, SourceTexts::tr("Node")},      {u"health"_s, SourceTexts::tr("Health")},
            {u"time"_s, SourceTexts::tr("Time")},      {u"queries"_s, SourceTexts::tr("Queries in 15 min"), true},
            {u"p95"_s, SourceTexts::tr("p95"), true},  {u"errors"_s, SourceTexts::tr("Errors"), true},
            {u"message"_s, SourceTexts::tr("Message")}};
}

std::vector<Row> sourceHealthRows(const SourceHealthEntry &health)
{
    std::vector<Row> rows;
    if (!health.report || !*health.report)
        return rows;
    for (const SourceHealthAtNode &node : (*health.report)->nodes) {
        const Cell state = node.status == "OK"_L1      ? Cell{SourceTexts::tr("Works"), {}, State::Ok}
                           : node.status == "ERROR"_L1 ? Cell{SourceTexts::tr("Fails"), {}, State::Down}
                                                       : Cell{SourceTexts::tr("No answer"), {}, State::Unknown};
        const QString message = serverText(node.message);
        rows.push_back({QString::number(rows.size()),
                        {{node.name, {}},
                         state,
                         {timeText(health.at), {}},
                         {node.status == "SILENT"_L1 ? u"–"_s : numberText(node.queries), node.queries},
                         latencyCell(node),
                         queryErrorsCell(node, numberText(node.errors)),
                         {message, {}, State::None, message}}});
    }
    return rows;
}

std::vector<Column> sourceUsageColumns()
{
    return {{u"kind"_s, SourceTexts::tr("Kind")}, {u"name"_s, SourceTexts::tr("Name")}};
}

std::vector<Row> sourceUsageRows(const SourceUsageEntry &usage)
{
    std::vector<Row> rows;
    if (!usage.report || !*usage.report)
        return rows;
    const auto add = [&rows](const std::vector<SourceUser> &users, const QString &kind, const QString &page) {
        for (const SourceUser &user : users)
            rows.push_back({page + u'/' + user.uid, {{kind, {}}, {user.title, {}}}, {}, QStringList{page, user.uid}});
    };
    add((*usage.report)->dashboards, SourceTexts::tr("Dashboard"), u"dashboards"_s);
    add((*usage.report)->libraryPanels, SourceTexts::tr("Library panel"), {});
    add((*usage.report)->rules, SourceTexts::tr("Alert rule"), u"alerting/rules"_s);
    return rows;
}

QString sourceUsageText(const SourceUsage &usage)
{
    QStringList parts;
    if (!usage.dashboards.empty())
        parts.append(SourceTexts::tr("Dashboards: %1").arg(usage.dashboards.size()));
    if (!usage.libraryPanels.empty())
        parts.append(SourceTexts::tr("Library panels: %1").arg(usage.libraryPanels.size()));
    if (!usage.rules.empty())
        parts.append(SourceTexts::tr("Alert rules: %1").arg(usage.rules.size()));
    if (usage.more)
        parts.append(SourceTexts::tr("perhaps more"));
    return parts.join(u", "_s);
}

} // namespace mdash::console
