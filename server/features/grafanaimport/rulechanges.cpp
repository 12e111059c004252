#include "features/grafanaimport/rulechanges.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/import/alertorigin.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/rules/alertrulesstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// Leaves out whether the rule is paused, which the import's own options change.
ImportComparison RuleChanges::comparisonOf(const QString &uid, Presence presence) const
{
    const auto ours = [this, uid]() -> Result<ComparedValue> {
        const std::optional<AlertRule> rule = TRY(AlertRulesStore(m_run.deps.database).find(m_org.id, uid));
        return rule ? ComparedValue(comparedFields({rule->title, rule->folderUid, rule->group, fromUtf8(definitionOf(*rule))}))
                    : std::nullopt;
    };
    return {.id = {m_org.id, importedRuleKind, uid}, .presence = presence, .ours = ours, .isComparable = false};
}

Result<void> RuleChanges::expect(const ForeignRow &row, const QString &theirs, const std::optional<AlertRule> &present)
{
    const GrafanaImportSubject subject{m_org.name, importedRuleKind, row.text("title")};
    ImportComparison comparison = comparisonOf(row.text("uid"), present ? Presence::Existing : Presence::Added);
    comparison.theirs = theirs;
    if (!present) {
        TRY(m_run.history.checkMayAdd(comparison.id, subject));
        m_written.emplace_back(subject, comparison);
        return {};
    }
    if (present->provenance == "file"_L1)
        comparison.presence = Presence::Foreign;
    comparison.isAlwaysUpdated = true;
    comparison.update = [&] {
        m_written.emplace_back(subject, comparisonOf(row.text("uid"), Presence::Added)).second.theirs = theirs;
        return Result<void>();
    };
    return m_run.history.compare(subject, comparison);
}

/// Shadow mode evaluates a copy of a rule that an earlier import has left paused.
Result<void> RuleChanges::pause(const QString &uid, const QString &origin)
{
    AlertRulesStore store(m_run.deps.database);
    return m_run.deps.database.transact([&](Transaction &transaction) -> Result<void> {
        const qint64 change = TRY(store.nextChange(transaction, m_org.id));
        std::vector<AlertRule> rules = TRY(store.findEach(m_org.id, {uid, ImportOrigin(origin, {}).uidOf({uid, u"0"_s})}));
        for (AlertRule &rule : rules) {
            if (rule.provenance != "file"_L1 && !std::exchange(rule.isPaused, true))
                TRY(store.update(rule, change, m_org.caller().login));
        }
        return {};
    });
}

Result<void> RuleChanges::finish(const QString &origin)
{
    for (const auto &[subject, comparison] : m_written)
        TRY(m_run.history.compare(subject, comparison));
    if (!m_run.source.has("alert_rule"))
        return {};
    for (const ImportRecord &record : m_run.history.deletedInGrafana(m_org.id, importedRuleKind)) {
        ImportComparison comparison = comparisonOf(record.id.key, Presence::Existing);
        comparison.update = [&] { return pause(record.id.key, origin); };
        TRY(m_run.history.compare({m_org.name, importedRuleKind, record.name}, comparison));
    }
    return {};
}

} // namespace mdash
