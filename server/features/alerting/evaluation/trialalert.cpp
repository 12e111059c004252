#include "features/alerting/evaluation/trialalert.h"

#include "base/try.h"
#include "platform/crypto/random.h"
#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

NotificationConfigPtr trialConfigOf(OrgId orgId, const std::string &name)
{
    const auto config = std::make_shared<NotificationConfig>();
    config->orgId = orgId;
    config->root.uid = name;
    config->root.receiver = QString::fromStdString(name);
    config->root.groupWait = {};
    config->contactPoints = {{config->root.receiver, {{.uid = config->root.receiver}}}};
    return config;
}

/// @p record names the rule and the time.
Result<void> storeTrialAlert(Database &database, AlertRecord record, const WhileTrialFires &whileFiring)
{
    const std::string name = randomAlphanumeric(16);
    const NotificationConfigPtr config = trialConfigOf(record.orgId, name);
    const Labels labels{{"alertname", name}};
    AlertInstance alert{.orgId = record.orgId,
                        .ruleUid = record.ruleUid,
                        .labelsHash = labelsHashOf(labels),
                        .labels = labels,
                        .annotations = {{"text", randomAlphanumeric(4'000)}}, // a database keeps long values elsewhere, which can fail too
                        .startsAt = record.tick,
                        .since = record.tick,
                        .lastTick = record.tick};
    AlertRecorder recorder(database, {});
    record.instances = {&alert};
    for (const AlertState state : {AlertState::Alerting, AlertState::Normal}) {
        StateWrite ofNeighbour{.record = record};
        ofNeighbour.record.ruleUid = record.ruleUid.left(24) + QString::fromStdString(name);
        TRY(recorder.writeRuleRows({&ofNeighbour}));
        record.transitions = {{.labelsHash = alert.labelsHash, .from = std::exchange(alert.state, state), .to = state}};
        TRY(recorder.write(record, *config));
        if (whileFiring && alert.isFiring())
            TRY(whileFiring(config, groupsOf(*config, labels, {}, record.ruleUid).front().groupId));
        ++record.version;
        alert.resolvedAt = record.tick += Millis(1);
    }
    return {};
}

} // namespace

Result<void> tryStoringAlert(Database &database, const QString &suspect, const WhileTrialFires &whileFiring)
{
    const auto recordOf = [](const Row &row) {
        return AlertRecord{.orgId = row.id<OrgId>(0), .ruleUid = row.text(1), .tick = fromEpochMillis(row.integer(2)), .health = "ok"};
    };
    auto rules = TRY(database.select(u"SELECT org_id, uid, SCANNOW FROM alert_rule LIMIT 256"_s, {}, recordOf));
    if (rules.size() < 2) // the only rule may be the one at fault
        rules = TRY(database.select(u"SELECT id, '(trial)', SCANNOW FROM org LIMIT 1"_s, {}, recordOf));
    std::erase_if(rules, [&](const AlertRecord &each) { return each.ruleUid == suspect; });
    const std::size_t tries = std::min<std::size_t>(rules.size(), 4); // the database may refuse the chosen rule too
    Result<void> tried;
    for (std::size_t i = 0; i < tries; ++i) {
        const auto chosen = static_cast<std::size_t>(epochMillisOf(rules.front().tick)) + i * rules.size() / tries;
        tried = database.dryRun([&] { return storeTrialAlert(database, rules[chosen % rules.size()], whileFiring); });
        if (tried || tried.error().code == ErrorCode::Unavailable)
            break;
    }
    return tried || isDatabaseError(tried.error()) ? tried : Result<void>();
}

} // namespace mdash
