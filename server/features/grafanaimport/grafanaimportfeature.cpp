#include "features/grafanaimport/grafanaimportfeature.h"

#include "base/try.h"
#include "features/grafanaimport/grafanaimportstore.h"
#include "platform/cluster/eventbus.h"
#include "platform/storage/foreigndatabase.h"

#include <QDebug>
#include <QDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const Finding grafanaNotImported{.kind = u"grafana-not-imported"_s};

} // namespace

QString grafanaFileOf(const Settings &settings)
{
    const DatabaseOptions file{.path = QDir(settings.path(u"paths"_s, u"data"_s)).filePath(u"grafana.db"_s), .isProbe = true};
    if (!QFile::exists(file.path))
        return {};
    const auto database = ForeignDatabase::open(file);
    return !database || (*database)->has("migration_log") ? file.path : QString(); // the node's own file can have that name
}

Result<void> GrafanaImportNode::onSchema(Database &database)
{
    if (m_file.isEmpty())
        return {};
    const bool isImported = TRY(GrafanaImportStore(database).hasCompletedImport());
    if (isImported)
        return {};
    const Finding warning{.kind = grafanaNotImported.kind,
                          .text = userText("cluster.grafanaNotImported", u"Grafana's database %1 has not been imported."_s, m_file),
                          .advice = userText("cluster.grafanaNotImportedAdvice",
                                             u"Run metrics-dashboard-server import-database --from %1 --apply, or move the file away."_s,
                                             m_file)};
    qWarning().noquote() << warning.text << warning.advice;
    m_node.warnings.raise(warning);
    return {};
}

void GrafanaImportNode::follow(EventBus &bus)
{
    bus.subscribe(grafanaImportTopic, [this](const ReceivedEvent &) { m_node.warnings.clear(grafanaNotImported.id()); });
}

void GrafanaImportNode::tick()
{
    if (!m_file.isEmpty() && !QFile::exists(m_file))
        m_node.warnings.clear(grafanaNotImported.id());
}

} // namespace mdash
