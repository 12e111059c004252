#include "simulator/team.h"

#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/routing/alertchange.h"
#include "features/alerting/states/alertstatesstore.h"
#include "simulator/simulatednode.h"
#include "simulator/teamcheck.h"
#include "unit/alerting/evaluation/alertrules.h"

namespace mdash::simulator {
namespace {

StoredIntegration teamIntegration(const QString &uid, const std::string &more = {})
{
    return {.uid = uid, .type = "webhook", .settings = R"({"url":"http://team/")" + more + '}'};
}

std::string settingsNaming(const QString &receiver)
{
    return R"({"notification_settings":{"repeat_interval":"1m","receiver":")" + receiver.toStdString() + "\"}}";
}

/// Call in a transaction.
Result<void> editTeamRule(Services &services, const QString &uid, const std::function<void(AlertRule &)> &edit)
{
    const qint64 change = TRY(incrementAlertChange(services.database, AlertChange::Rules));
    auto rule = TRY(services.rules.find(mainOrg, uid));
    edit(rule.value());
    return services.rules.update(rule.value(), change, u"team"_s);
}

} // namespace

void Team::define(NotificationDocument &document)
{
    const std::string fallback = R"(,"fallbackAfter":"20s","fallbackTo":"spare")";
    document.contactPoints.push_back({u"team"_s, {teamIntegration(u"chat"_s, fallback), teamIntegration(u"hook"_s, fallback)}});
    document.contactPoints.push_back({u"spare"_s, {teamIntegration(u"spare"_s)}});
    document.contactPoints.push_back({u"ops"_s, {teamIntegration(u"ops"_s)}});
    document.policies.routes.push_back({.receiver = u"team"_s, .matchers = {{.label = "team", .value = "db"}}, .repeatInterval = 1min});
}

AlertRule Team::ruleOf(const Signal &signal)
{
    AlertRule rule = loadRule();
    rule.uid = rule.title = rule.group = signal.name;
    rule.pendingFor = std::chrono::duration_cast<std::chrono::seconds>(signal.pendingFor);
    rule.labels = {{"team", "db"}, {"place", "first"}};
    rule.data[0].datasourceUid = signal.source.toStdString();
    rule.data[0].model = R"({"expr":")" + signal.name.toStdString() + "\"}";
    rule.data[2].model = R"({"type":"math","expression":"$B % 2 == 1"})";
    if (signal.name == u"direct")
        rule.otherSettings = settingsNaming(u"ops"_s);
    return rule;
}

Result<void> Team::acknowledge(const QString &rule, Services &services)
{
    SilencesStore silences(services.database);
    const TimePoint now = TRY(silences.now());
    const auto firing = TRY(AlertStatesStore(services.database).firing(mainOrg));
    for (const AlertInstance &alert : firing) {
        if (alert.ruleUid != rule || alert.state != AlertState::Alerting)
            continue;
        Silence silence{.id = u"%1 %2"_s.arg(QString::fromStdString(alert.labelsHash)).arg(m_world.now().count()),
                        .startsAt = now,
                        .endsAt = now + 1h,
                        .acknowledgement = Acknowledgement{.ruleUid = rule, .labelsHash = alert.labelsHash}};
        for (const auto &[name, value] : alert.labels)
            silence.matchers.push_back({.label = name, .value = value});
        TRY(silences.put(mainOrg, silence));
        m_world.team->noteAcknowledged(rule, QString::fromStdString(alert.labels.at("place")), alert.startsAt - startOfTime);
    }
    return {};
}

Result<void> Team::perform(const TeamEvent &event, Services &services)
{
    using enum TeamEvent::Kind;
    const std::string unique = std::to_string(m_world.now().count());
    const auto editRule = [&](const std::function<void(AlertRule &)> &edit) {
        return services.database.transact([&](Transaction &) { return editTeamRule(services, event.rule, edit); });
    };
    switch (event.kind) {
    case EditPolicy:
        return services.context.configs.change(mainOrg, {}, [&](NotificationDocument &document) {
            document.policies.routes.front().matchers = {createMatcher("team", LabelMatcher::Operator::Matches, "db|" + unique)};
            return Result<void>();
        });
    case Rename:
        return services.context.configs.change(mainOrg, {}, [&](NotificationDocument &document) {
            const QString name = document.integration(u"ops"_s).first->name = QString::fromStdString(unique);
            return editTeamRule(services, u"direct"_s, [&](AlertRule &rule) { rule.otherSettings = settingsNaming(name); });
        });
    case EditRule: return editRule([&](AlertRule &rule) { rule.annotations["note"] = unique; });
    case MoveRule: return editRule([&](AlertRule &rule) { rule.labels["place"] = unique; });
    case PauseRule: return editRule([&](AlertRule &rule) { rule.isPaused = event.duration > 0ms; });
    case Acknowledge: return acknowledge(event.rule, services);
    default: return {}; // the replicas and the receivers look it up
    }
}

void Team::step()
{
    const auto node = std::ranges::find_if(m_world.nodes, [](const auto &each) { return each->isReady() && each->hasDatabase(); });
    std::vector<TeamEvent> resumptions;
    std::erase_if(m_waiting, [&](const TeamEvent &event) {
        if (event.from > m_world.now() || node == m_world.nodes.end() || !perform(event, (*node)->process->member->features.requests()))
            return false;
        m_world.note(u"TEAM "_s + event.text());
        m_world.teamEvents.emplace_back(event).from = m_world.now();
        if (event.kind == TeamEvent::Kind::PauseRule && event.duration > 0ms)
            resumptions.push_back({.kind = event.kind, .from = m_world.now() + event.duration, .rule = event.rule});
        return true;
    });
    std::ranges::copy(resumptions, std::back_inserter(m_waiting));
    for (const Signal &signal : m_world.schedule.teamSeries) {
        if (const int value = signal.valueAt(m_world.now()); value > signal.valueAt(m_world.now() - 1s))
            m_world.note(u"%1 has the value %2"_s.arg(signal.name).arg(value));
    }
}

} // namespace mdash::simulator
