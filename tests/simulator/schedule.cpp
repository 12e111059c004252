#include "simulator/schedule.h"

namespace mdash::simulator {

const QStringList faultNames =
    u"down read-only stalled slow no-connections locked-table locked-rows hanging failing-writes older empty foreign late-rows partition "
    "crash data-loss restart freeze join source-unreachable clock-step slow-receiver failing-receiver authorise"_s.split(u' ');
const QStringList teamEventNames =
    u"replica-down replica-fails replica-stumbles replica-drops replica-slow replica-lags replica-empty replica-disagrees edit-policy "
    "rename edit-rule move-rule pause-rule acknowledge integration-fails"_s.split(u' ');
const QStringList phaseNames = u"Starting Normal Waiting OnCopy StoringStates AwaitingSender WritingBack AwaitingPeers"_s.split(u' ');
const QStringList purposeNames = u"heartbeat shards states flushes attempts requests copy"_s.split(u' ');

namespace {

QString secondsText(Millis time)
{
    return QString::number(std::chrono::duration<double>(time).count(), 'g', 10);
}

Millis secondsIn(const QString &text)
{
    bool isNumber = false;
    const double seconds = text.toDouble(&isNumber);
    if (!isNumber)
        qFatal("schedule: expected a number of seconds, got \"%s\"", qPrintable(text));
    return Millis(qRound64(seconds * 1'000));
}

QString nodesText(const std::set<int> &nodes)
{
    QString text;
    for (const int node : nodes)
        text += QChar(u'a' + node);
    return text;
}

std::set<int> nodesIn(const QString &text)
{
    std::set<int> nodes;
    for (const QChar name : text)
        nodes.insert(name.unicode() - u'a');
    return nodes;
}

qsizetype indexIn(const QStringList &names, const QString &name)
{
    if (!names.contains(name))
        qFatal("schedule: expected one of %s, got \"%s\"", qPrintable(names.join(u' ')), qPrintable(name));
    return names.indexOf(name);
}

QHash<QString, QString> fieldsIn(const QStringList &words, const QString &names)
{
    QHash<QString, QString> fields;
    for (const QString &word : words.mid(2)) {
        indexIn(names.split(u' '), word.section(u'=', 0, 0));
        fields[word.section(u'=', 0, 0)] = word.section(u'=', 1);
    }
    return fields;
}

TeamEvent teamEventIn(const QStringList &words)
{
    const auto fields = fieldsIn(words, u"for server rule"_s);
    return {static_cast<TeamEvent::Kind>(indexIn(teamEventNames, words.value(1))), secondsIn(words.front()),
            secondsIn(fields.value(u"for"_s, u"0"_s)), fields.value(u"server"_s).toInt(), fields.value(u"rule"_s)};
}

Fault faultIn(const QStringList &words)
{
    const auto fields = fieldsIn(words, u"for nodes to table how names delay when"_s);
    Fault fault{.kind = static_cast<Fault::Kind>(indexIn(faultNames, words.value(1))),
                .from = secondsIn(words.front()),
                .duration = secondsIn(fields.value(u"for"_s, u"0"_s)),
                .nodes = nodesIn(fields.value(u"nodes"_s)),
                .others = nodesIn(fields.value(u"to"_s)),
                .table = fields.value(u"table"_s),
                .how = fields.value(u"how"_s),
                .names = fields.value(u"names"_s).split(u',', Qt::SkipEmptyParts),
                .delay = secondsIn(fields.value(u"delay"_s, u"0"_s))};
    if (fields.contains(u"when"_s))
        fault.when = static_cast<OutagePhase>(indexIn(phaseNames, fields.value(u"when"_s)));
    return fault;
}

void readLine(Schedule &schedule, const QString &line)
{
    const QStringList words = line.split(u' '), values = words.mid(1);
    const QString &key = words.front();
    const auto evaluates = [](const QString &role) { return indexIn({u"evaluates"_s, u"serves"_s}, role) == 0; };
    if (key == u"seed")
        schedule.seed = values.value(0).toUInt();
    else if (key == u"seconds")
        schedule.duration = secondsIn(values.value(0));
    else if (key == u"nodes")
        std::ranges::transform(values, std::back_inserter(schedule.evaluates), evaluates);
    else if (key == u"load-balancer" || key == u"sharded")
        (key == u"sharded" ? schedule.isSharded : schedule.hasLoadBalancer) = true;
    else if (key == u"expect" || key == u"never")
        (key == u"expect" ? schedule.expected : schedule.forbidden).append(values.join(u' '));
    else if (key == u"without")
        std::tie(schedule.safeguard, schedule.violationWithout) = std::pair(values.value(0), values.mid(1).join(u' '));
    else if (key == schedule.problem.name)
        std::ranges::transform(values, std::back_inserter(schedule.problem.changes), secondsIn);
    else if (const auto signal = std::ranges::find(schedule.series, key, &Signal::name); signal != schedule.series.end())
        std::ranges::transform(values, std::back_inserter(signal->changes), secondsIn);
    else if (const auto ofTeam = std::ranges::find(schedule.teamSeries, key, &Signal::name); ofTeam != schedule.teamSeries.end())
        std::ranges::transform(values, std::back_inserter(ofTeam->changes), secondsIn);
    else if (teamEventNames.contains(values.value(0)))
        schedule.teamEvents.push_back(teamEventIn(words));
    else
        schedule.faults.push_back(faultIn(words));
}

} // namespace

bool Fault::blocks(int caller, int target) const
{
    const auto leads = [this](int one, int other) { return nodes.contains(one) && others.contains(other); };
    return kind == Kind::Partition && (leads(caller, target) || (how == u"both-ways" && leads(target, caller)));
}

bool Fault::refuses(int node, Purpose purpose) const
{
    return kind == Kind::NoConnections && concerns(node) && names.contains(purposeNames.at(static_cast<int>(purpose)));
}

QString Fault::text() const
{
    QString line = secondsText(from) + u' ' + faultNames.at(static_cast<int>(kind));
    const auto add = [&](QStringView name, const QString &value) {
        if (!value.isEmpty() && value != u"0")
            line += u" %1=%2"_s.arg(name, value);
    };
    add(u"for", secondsText(duration));
    add(u"nodes", nodesText(nodes));
    add(u"to", nodesText(others));
    add(u"table", table);
    add(u"how", how);
    add(u"names", names.join(u','));
    add(u"delay", secondsText(delay));
    add(u"when", when ? phaseNames.at(static_cast<int>(*when)) : QString());
    return line;
}

QString TeamEvent::text() const
{
    return u"%1 %2 for=%3"_s.arg(secondsText(from), teamEventNames.at(static_cast<int>(kind)), secondsText(duration)) +
           (server > 0 ? u" server=%1"_s.arg(server) : QString()) + (rule.isEmpty() ? QString() : u" rule="_s + rule);
}

Schedule Schedule::parse(const QString &text)
{
    Schedule schedule;
    for (const QString &line : text.split(u'\n', Qt::SkipEmptyParts)) {
        if (!line.startsWith(u'#'))
            readLine(schedule, line);
    }
    return schedule;
}

QString Schedule::text() const
{
    QStringList lines{u"seed %1"_s.arg(seed), u"seconds "_s + secondsText(duration), u"nodes"_s};
    for (const bool each : evaluates)
        lines.back() += each ? u" evaluates"_s : u" serves"_s;
    if (hasLoadBalancer)
        lines.append(u"load-balancer"_s);
    if (isSharded)
        lines.append(u"sharded"_s);
    std::vector<Signal> all = series;
    std::ranges::copy_if(teamSeries, std::back_inserter(all), [this](const Signal &) { return hasTeam(); });
    if (!problem.changes.empty())
        all.push_back(problem);
    for (const Signal &signal : all) {
        lines.append(signal.name);
        for (const Millis change : signal.changes)
            lines.back() += u' ' + secondsText(change);
    }
    std::ranges::transform(faults, std::back_inserter(lines), &Fault::text);
    std::ranges::transform(teamEvents, std::back_inserter(lines), &TeamEvent::text);
    return lines.join(u'\n') + u'\n';
}

} // namespace mdash::simulator
