#include "pages/datasources/sourcerows.h"

#include "languages/servertexts.h"
#include "models/dependants.h"
#include "models/texts.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString sourceAddressText(QString url)
{
    static const QRegularExpression credentials(u"[^/]*@|[?#].*"_s);
    return url.remove(credentials);
}

struct SourceTexts
{
    Q_DECLARE_TR_FUNCTIONS(DataSources)
};

template<class Entry>
Cell unknownReportCell(const Entry &entry)
{
    if (!entry.report)
        return {SourceTexts::tr("Checking…"), -1, State::Unknown};
    const Error &error = entry.report->error();
    return {error.code == ErrorCode::Forbidden ? SourceTexts::tr("Not permitted") : SourceTexts::tr("Unknown"), -1, State::Unknown,
            error.detail};
}

/// A successful test is shown as Ok only while it is recent.
Cell connectedCell(const SourceHealthEntry &health)
{
    constexpr qint64 recent = 120'000;
    const qint64 age = QDateTime::currentMSecsSinceEpoch() - health.at;
    return age < recent ? Cell{SourceTexts::tr("Connected"), 0, State::Ok}
                        : Cell{SourceTexts::tr("Connected %1 ago").arg(durationText(age)), 0, State::Unknown};
}

Cell sourceHealthCell(const SourceHealthEntry &health)
{
    if (!health.report || !*health.report)
        return unknownReportCell(health);
    const auto &nodes = (*health.report)->nodes;
    QStringList failing, silent;
    for (const SourceHealthAtNode &node : nodes) {
        if (node.status != "OK"_L1)
            (node.status == "ERROR"_L1 ? failing : silent).append(node.name);
    }
    Cell cell = connectedCell(health);
    if (!failing.isEmpty() && std::ranges::count(nodes, true, &SourceHealthAtNode::isPartial) == failing.size())
        cell = {SourceTexts::tr("Partly working"), 2, State::Degraded};
    else if (!failing.isEmpty() && failing.size() == std::ssize(nodes))
        cell = {SourceTexts::tr("Unreachable"), 3, State::Down};
    else if (!failing.isEmpty())
        cell = {SourceTexts::tr("Unreachable from %1").arg(failing.join(u", "_s)), 2, State::Degraded};
    else if (!silent.isEmpty())
        cell = {SourceTexts::tr("No result from %1").arg(silent.join(u", "_s)), 1, State::Unknown};
    cell.tip = SourceTexts::tr("Tested at %1").arg(timeText(health.at));
    return cell;
}

Cell latencyCell(const SourceHealthAtNode &load, const QString &tip = {})
{
    return load.queries > 0 ? Cell{SourceTexts::tr("%1 ms").arg(numberText(load.p95Ms)), load.p95Ms, State::None, tip} : Cell{u"–"_s, -1};
}

Cell queryErrorsCell(const SourceHealthAtNode &load, const QString &text, const QString &tip = {})
{
    return load.queries > 0 ? Cell{text, load.errors, load.errors > 0 ? State::Warning : State::None, tip} : Cell{u"–"_s, -1};
}

/// Sums the counts of all nodes. The name and the p95 are those of the slowest node.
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
    return {{u"name"_s, SourceTexts::tr("Name")},
            {u"url"_s, SourceTexts::tr("Address")},
            {u"health"_s, SourceTexts::tr("Connectivity")},
            {.id = u"type"_s, .title = SourceTexts::tr("Type"), .isOptional = true},
            {.id = u"used"_s, .title = SourceTexts::tr("Used by"), .isOptional = true},
            {.id = u"p95"_s, .title = SourceTexts::tr("p95"), .isNumber = true, .isOptional = true},
            {.id = u"errors"_s, .title = SourceTexts::tr("Errors"), .isNumber = true, .isOptional = true}};
}

Row sourceRow(const ListedSource &source, const SourceUsageEntry &usage, const SourceHealthEntry &health)
{
    const QString url = sourceAddressText(source.url);
    const SourceHealthAtNode load = wholeLoadOf(health);
    const QString span = SourceTexts::tr("Queries in the 15 minutes before %1.").arg(timeText(health.at));
    return {source.uid,
            {{source.isDefault ? SourceTexts::tr("%1 (default)").arg(source.name) : source.name, {}},
             {url, {}, State::None, url},
             sourceHealthCell(health),
             {source.typeName.isEmpty() ? source.type : source.typeName, {}},
             sourceUsageCell(usage),
             latencyCell(load, span + u' ' + SourceTexts::tr("Slowest node: %1.").arg(load.name)),
             queryErrorsCell(load, SourceTexts::tr("%1 of %2").arg(numberText(load.errors), numberText(load.queries)), span)}};
}

State sourceState(const SourceHealthEntry &health)
{
    return sourceHealthCell(health).state;
}

std::vector<Fact> sourceHealthFacts(const ListedSource &source, const SourceHealthEntry &health)
{
    if (!health.report)
        return {{SourceTexts::tr("All nodes"), {SourceTexts::tr("Testing the connection. This takes up to 12 s."), {}, State::Unknown}}};
    if (!*health.report)
        return {{SourceTexts::tr("All nodes"), {health.report->error().detail, {}, State::Unknown}}};
    std::vector<Fact> facts;
    for (const SourceHealthAtNode &node : (*health.report)->nodes) {
        Cell result = node.status == "OK"_L1      ? connectedCell(health)
                      : node.isPartial            ? Cell{serverText(node.message), {}, State::Degraded}
                      : node.status == "ERROR"_L1 ? Cell{SourceTexts::tr("Failed: %1").arg(serverText(node.message)), {}, State::Down}
                                                  : Cell{SourceTexts::tr("The node did not respond."), {}, State::Unknown};
        if (node.queries > 0)
            result.text += u'\n' + SourceTexts::tr("Queries in 15 min: %1, errors: %2, p95: %3")
                                       .arg(numberText(node.queries), numberText(node.errors), latencyCell(node).text);
        facts.push_back({node.name, result});
    }
    const auto settings = JsonDocument::parse(source.jsonData.text);
    for (const JsonValue &replica : settings ? settings->root()["replicas"].elements() : std::vector<JsonValue>())
        facts.push_back({SourceTexts::tr("Replica"), {sourceAddressText(replica.text()), {}}});
    facts.push_back({SourceTexts::tr("Last test"), {timeText(health.at), {}}});
    return facts;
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
    for (const Dependants &each : (*usage.report)->uses) {
        for (const QString &name : dependantNames(each))
            rows.push_back({QString::number(rows.size()), {{dependantsLabel(each), {}}, {name, {}}}});
    }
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
    for (const Dependants &each : usage.uses)
        parts.append(SourceTexts::tr("%1: %2").arg(dependantsLabel(each), QString::number(each.count)));
    if (usage.more)
        parts.append(SourceTexts::tr("possibly more"));
    return parts.join(u", "_s);
}

} // namespace mdash::console
