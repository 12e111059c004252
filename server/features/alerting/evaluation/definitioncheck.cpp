#include "features/alerting/evaluation/definitioncheck.h"

#include "base/try.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_DECLARE_LOGGING_CATEGORY(lcEvaluation)

namespace {

QString definitionTotalsSql(const Dialect &dialect)
{
    const auto total = [](const QString &table, const QString &hash, const QString &counter) {
        return u"SELECT '%1', %2, (%3) FROM %1 t %4"_s.arg(table, Dialect::sumOfHashes(hash), counter, declarationOf(table).rows);
    };
    const QString events = u"SELECT last_id FROM cluster_event_seq"_s;
    const QString changes = u"SELECT SUM(last_no) + (%1) FROM alert_change"_s.arg(events);
    return QStringList{total(u"alert_rule"_s, ruleHashSql(dialect), changes),
                       total(u"alert_config"_s, dialect.hashOf({u"t.org_id"_s, u"t.version"_s, u"t.config"_s}), changes),
                       total(u"folder"_s, dialect.hashOf({u"t.uid"_s, u"t.parent_uid"_s, u"t.title"_s}), events),
                       total(u"data_source"_s, dialect.hashOf({u"t.id"_s, u"t.version"_s, u"t.url"_s, u"t.json_data"_s}), events)}
        .join(" UNION ALL "_L1);
}

} // namespace

Result<bool> DefinitionCheck::run(Database &database, Millis now)
{
    if (now < m_dueAt)
        return false;
    m_dueAt = now + interval;
    std::map<QString, Total> totals;
    TRY(database.forEach(definitionTotalsSql(database.dialect()), {},
                         [&](const Row &row) { totals[row.text(0)] = {row.integer(1), row.integer(2)}; }));
    bool hasChanged = m_hasLoaded;
    for (const auto &[table, before] : m_totals) {
        if (totals[table].hash == before.hash)
            continue;
        hasChanged = true;
        if (totals[table].counter != before.counter)
            continue;
        qCWarning(lcEvaluation).noquote() << "reloading a table that was changed outside the nodes, as by a restore" << "table" << table;
        m_shared.hasForeignChanges = true;
    }
    if (hasChanged) {
        TRY(m_rules.markDiffering(database));
        m_shared.configs.forget();
        m_shared.sources.forget();
    }
    m_totals = std::move(totals);
    m_hasLoaded = false;
    return hasChanged;
}

} // namespace mdash
