#include "features/datasources/correlations/correlationsfeature.h"
#include "features/identity/references/references.h"

using namespace Qt::StringLiterals;

namespace mdash {

void CorrelationsWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"correlation.source_id", "correlation.target_id"});
    const DependantKind kind{u"correlations"_s, userText("references.correlations", u"Correlations"_s)};
    const QString sql = u"SELECT %1 AS target, COALESCE(NULLIF(label, ''), uid) AS title FROM correlation WHERE org_id = ?"_s;
    references.addDependants(kind, Referent::DataSource, sql.arg(u"source_id"_s));
    references.addDependants(kind, Referent::DataSource, QString(sql.arg(u"target_id"_s) + u" AND target_id <> source_id"_s));
}

} // namespace mdash
