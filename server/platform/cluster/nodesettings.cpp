#include "platform/cluster/nodesettings.h"

#include "base/json.h"
#include "base/try.h"
#include "platform/config/comparedsettings.h"

#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString settingsFingerprint(const QString &published, const Fingerprints &fingerprints)
{
    ComparedSettings settings = comparedSettings(published);
    settings.remove(secretKeyName());
    QStringList parts;
    for (auto setting = settings.cbegin(); setting != settings.cend(); ++setting)
        parts << setting.key() << setting->value;
    return fingerprints.print(u"settings"_s, parts.join(QChar::Null));
}

Result<ClusterState> withSettingsToCompare(ClusterState state, NodesStore &store)
{
    QSet<QString> prints;
    for (const ClusterNode &node : state.nodes) {
        if (const auto detail = JsonDocument::parse(node.detail.toStdString()); detail && node.isLive())
            prints.insert(detail->root()["settings"].text(node.id));
    }
    if (prints.size() <= 1)
        return state;
    const auto configs = TRY(store.configsOfLiveNodes());
    for (const NodesStore::Config &config : configs)
        state.settings.insert(config.nodeId, config.settings);
    return state;
}

} // namespace mdash
