#include "features/datasources/datasources/datasourcesfeature.h"
#include "features/identity/references/references.h"

using namespace Qt::StringLiterals;

namespace mdash {

void DataSourcesWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"data_source.json_data"});
    references.addColumns(References::Handling::Internal, {"data_source_secret.data_source_id", "prunable_source.data_source_id"});
    references.addColumns(References::Handling::History, {"query_history.user_id", "query_history.data_source_uid"});
    references.addDependants({u"datasources"_s, userText("references.dataSources", u"Data sources"_s)}, Referent::Organisation,
                             u"SELECT org_id AS target, name FROM data_source"_s);
    // Derived fields, exemplars and links from traces all use this member.
    references.addDependants({u"linkingDatasources"_s, userText("references.linkingDataSources", u"Data sources that link to it"_s)},
                             Referent::DataSource,
                             jsonMentionsOfSource(references.database(), u"SELECT uid, name, json_data FROM data_source WHERE org_id = ?"_s,
                                                  u"datasourceUid"_s));
}

} // namespace mdash
